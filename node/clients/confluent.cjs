'use strict'

// A partitioner for the KafkaJS-style producer of @confluentinc/kafka-javascript, which has no option
// for one. `setPartitioner` changes the producer itself, and `partitioned` wraps it.

const native = require('#native')
const {
  ConfluentRouter,
  DEFAULT_NAME,
  ORDERED_METHODS,
  afterClientCreation,
  checkConfluentProducer,
} = require('./confluent_router.cjs')
const { setPartitioner } = require('./confluent_set_partitioner.cjs')
const { connectBetweenRequests } = require('./dependent_admin.cjs')
const { claimProducer } = require('./interception.cjs')
const { openPlacements } = require('./librdkafka_placement.cjs')
const { bindMethods, createWrapper } = require('./producer_wrapper.cjs')
const { Diversion, divert, produce } = require('./serialized_records.cjs')

const ITSELF = 'the result of kafka.producer() itself, so that its serialized keys can be seen'
const CLIENT = {
  name: 'partitioned',
  formatCall: (name) => `partitioned(producer, '${name}')`,
  defaultName: DEFAULT_NAME,
  fetchesCounts: true,
}

function partitioned(producer, partitioner, options) {
  checkConfluentProducer(producer)
  // An object with only the public methods gets messages that have their partition. That is right
  // unless a client with serializers is behind it, and those came together with `clusterId`.
  const isStandIn = typeof producer._getInternalClient !== 'function'
  if (isStandIn && producer.dependentAdmin()?.clusterId) {
    native.refuseArgument('producer', ITSELF, producer)
  }
  const inner = () => producer._getInternalClient?.()
  const placements = openPlacements(CLIENT, partitioner, options)
  claimProducer(producer, CLIENT.name)
  const router = new ConfluentRouter(producer, placements)
  const produceRecord = (record, partition) => produce(inner(), record, partition)
  const receive = (record) => router.route(record, produceRecord)

  function connect(...given) {
    afterClientCreation(() => router.admin.followTokens())
    return producer.connect(...given)
  }

  function sendToStandIn(options) {
    const { topic, messages } = options
    const toPlace = messages.filter((message) => router.needsCount(topic, message))
    return new Promise((resolve, reject) => {
      const handOver = () => {
        for (const message of toPlace) message.partition = router.choosePartition(topic, message)
        resolve(producer.send(options))
      }
      if (!router.mustWait(topic, toPlace.length > 0)) handOver()
      else router.hold(topic, { bytes: 0, needsCount: toPlace.length > 0, handOver, fail: reject })
    })
  }

  function sendToClient(options) {
    const client = inner()
    // Without an inner client the producer is not connected, and says so.
    if (!client) return producer.send(options)
    placements.checkConfig(client.globalConfig)
    if (placements.placementOf(options.topic).isSetIn(client.globalConfig)) return producer.send(options)
    divert(client)
    router.checkNullKeys(options.topic, options.messages)
    for (const message of options.messages) {
      // The client replaces null and a missing partition. Its inner client would use its default.
      const given = 'partition' in message && message.partition !== null ? message.partition : -1
      message.partition = new Diversion(given, receive)
    }
    return router.trackSend(options.messages.length, () => producer.send(options))
  }

  async function send(options) {
    if (typeof options?.messages?.length !== 'number') return producer.send(options)
    const { topic } = options
    const copy = { ...options, topic, messages: Array.from(options.messages, copied) }
    try {
      return await (isStandIn ? sendToStandIn(copy) : sendToClient(copy))
    } catch (error) {
      router.counts.refreshIfStale(topic, error.code)
      throw error
    }
  }

  async function sendBatch(options) {
    const { topicMessages, ...others } = options ?? {}
    if (!Array.isArray(topicMessages) || topicMessages.length === 0) return producer.sendBatch(options)
    // Like the client, this calls `send` as a method, which a test may have replaced.
    const sends = topicMessages.map((each) =>
      wrapped.send(each && { ...others, ...each, topic: each.topic, messages: each.messages }),
    )
    return (await Promise.all(sends)).flat()
  }

  async function afterSends(name, given) {
    const done = await router.runAfterHeldRecords(name, given[0]?.timeout, () => producer[name](...given))
    return done === producer ? wrapped : done
  }

  function setSaslCredentials(credentials) {
    producer.setSaslCredentials(credentials)
    router.admin.setSaslCredentials(credentials)
  }

  const methods = { ...bindMethods(producer), send, sendBatch, setSaslCredentials }
  if (!isStandIn) {
    methods.connect = connect
    methods.dependentAdmin = (...given) => connectBetweenRequests(producer, producer.dependentAdmin(...given))
  }
  for (const name of Object.keys(ORDERED_METHODS)) {
    if (typeof producer[name] === 'function') methods[name] = (...given) => afterSends(name, given)
  }
  const wrapped = createWrapper(producer, methods)
  return wrapped
}

// The client also reads these three from a prototype.
const copied = (message) => ({
  ...message,
  key: message.key,
  value: message.value,
  headers: message.headers,
})

module.exports = { partitioned, setPartitioner }
