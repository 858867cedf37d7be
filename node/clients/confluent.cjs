'use strict'

// A partitioner for the KafkaJS-style producer of @confluentinc/kafka-javascript. The client has no
// option for one, so that the producer is wrapped and each record gets its partition.

const native = require('#native')
const { ConfluentAdmin } = require('./confluent_admin.cjs')
const { HeldRecords } = require('./held_records.cjs')
const { CODES, clientError, requestCount } = require('./librdkafka_client.cjs')
const { checkProducer, openPlacements } = require('./librdkafka_placement.cjs')
const { PartitionCounts } = require('./partition_counts.cjs')
const { bindMethods, createWrapper } = require('./producer_wrapper.cjs')
const { Diversion, divert, produce, snapshot } = require('./serialized_records.cjs')

const WANTED = 'a KafkaJS-style producer of @confluentinc/kafka-javascript'
const ITSELF = 'the result of kafka.producer() itself, so that its serialized keys can be seen'
// Methods that affect earlier records: held records must be sent first.
const AFTER_SENDS = ['transaction', 'sendOffsets', 'commit', 'abort', 'flush', 'disconnect']
// The client's own timeouts of these methods, in milliseconds.
const TIMEOUT = { flush: 500, others: 5_000 }
const CLIENT = {
  formatCall: (name) => `partitioned(producer, '${name}')`,
  defaultName: "'confluent-kafka-javascript', or 'confluent-kafka-javascript:kafkajs' with a kafkaJS block",
  fetchesCounts: true,
}

function partitioned(producer, partitioner, options) {
  checkProducer(producer, WANTED, ['send', 'dependentAdmin'])
  // An object with only the public methods gets messages that have their partition. That is right
  // unless a client with serializers is behind it, and those came together with `clusterId`.
  const isStandIn = typeof producer._getInternalClient !== 'function'
  if (isStandIn && producer.dependentAdmin()?.clusterId) {
    native.refuseArgument('producer', ITSELF, producer)
  }
  const inner = () => producer._getInternalClient?.()
  const { placementOf, clientLimits, checkConfig } = openPlacements(CLIENT, partitioner, options)
  const limits = () => clientLimits(inner())
  const counts = new PartitionCounts(request, limits)
  const held = new HeldRecords((topic, isWanted) => counts.fetch(topic, isWanted), limits)
  const admin = new ConfluentAdmin(producer)
  let received = 0
  let serializes = false
  // The error of a held record of this transaction. librdkafka has never seen that record.
  let lostInTransaction

  function connect(...given) {
    // The client makes its inner client after a few awaits, and asks for a token in a later turn of
    // the event loop. This runs between the two.
    queueMicrotask(() => process.nextTick(() => admin.followTokens()))
    return producer.connect(...given)
  }

  async function request(topic, timeout) {
    admin.followTokens()
    const count = isStandIn ? 0 : await requestCount(inner(), topic, timeout)
    return count > 0 ? count : admin.requestCount(topic, timeout)
  }

  const needsCount = (topic, { partition, key }) => placementOf(topic).needsCount(partition, key)
  const partitionOf = (topic, record) =>
    needsCount(topic, record)
      ? placementOf(topic).partition(topic, record.key, counts.known(topic))
      : record.partition
  const mustWait = (topic, needs) => held.has(topic) || (needs && counts.known(topic) === undefined)

  function hold(topic, record, reject) {
    const fail = (error) => {
      if (producer.isActive?.()) lostInTransaction ??= error
      reject(error)
    }
    held.add(topic, { ...record, fail })
  }

  function receive(record) {
    received += 1
    const { topic, value, opaque } = record
    const needs = needsCount(topic, record)
    if (!mustWait(topic, needs)) return produce(inner(), record, partitionOf(topic, record))
    const kept = snapshot(record)
    const handOver = () => produce(inner(), kept, partitionOf(topic, kept))
    hold(topic, { bytes: value?.length ?? 0, needsCount: needs, handOver }, opaque.reject)
  }

  function sendToStandIn(options) {
    const { topic, messages } = options
    const toPlace = messages.filter((message) => needsCount(topic, message))
    return new Promise((resolve, reject) => {
      const handOver = () => {
        for (const message of toPlace) message.partition = partitionOf(topic, message)
        resolve(producer.send(options))
      }
      if (!mustWait(topic, toPlace.length > 0)) handOver()
      else hold(topic, { bytes: 0, needsCount: toPlace.length > 0, handOver }, reject)
    })
  }

  function sendToClient(options) {
    const client = inner()
    // Without an inner client the producer is not connected, and says so.
    if (!client) return producer.send(options)
    checkConfig(client.globalConfig)
    const placement = placementOf(options.topic)
    if (placement.isSetIn(client.globalConfig)) return producer.send(options)
    divert(client)
    for (const message of options.messages) {
      // No serializer changes a null key. If it is refused, nothing of the call is sent.
      if ((message.key ?? null) === null && needsCount(options.topic, message)) placement.checkNullKey()
      // The client replaces null and a missing partition. Its inner client would use its default.
      const given = 'partition' in message && message.partition !== null ? message.partition : -1
      message.partition = new Diversion(given, receive)
    }
    const expected = received + options.messages.length
    const sent = producer.send(options)
    serializes ||= received < expected
    return sent
  }

  async function send(options) {
    if (typeof options?.messages?.length !== 'number') return producer.send(options)
    const { topic } = options
    const copy = { ...options, topic, messages: Array.from(options.messages, copied) }
    try {
      return await (isStandIn ? sendToStandIn(copy) : sendToClient(copy))
    } catch (error) {
      if (error.code === CODES.UNKNOWN_PARTITION) counts.refresh(topic)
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
    // The client awaits each serializer, so records of earlier calls may not have arrived here yet.
    if (serializes) await new Promise(setImmediate)
    if (!held.isEmpty) {
      await held.emptied(name === 'flush' ? (given[0]?.timeout ?? TIMEOUT.flush) : TIMEOUT.others)
    }
    if (name === 'abort' || name === 'disconnect') held.purge()
    if (!held.isEmpty && name !== 'sendOffsets') {
      throw clientError(CODES.TIMED_OUT, 'Local: Timed out', { retriable: true })
    }
    if (name === 'commit' && lostInTransaction) {
      const message = `a record of this transaction failed (${lostInTransaction.message}): call abort()`
      throw clientError(CODES.INCONSISTENT, message, { abortable: true, cause: lostInTransaction })
    }
    if (name === 'disconnect' && inner()?.isConnected()) counts.stop()
    const call = producer[name](...given)
    const done = await (name === 'flush' || name === 'disconnect' ? admin.during(call) : call)
    if (name === 'abort' || name === 'transaction') lostInTransaction = undefined
    return done === producer ? wrapped : done
  }

  function setSaslCredentials(credentials) {
    producer.setSaslCredentials(credentials)
    admin.setSaslCredentials(credentials)
  }

  const methods = { ...bindMethods(producer), send, sendBatch, setSaslCredentials }
  if (!isStandIn) methods.connect = connect
  for (const name of AFTER_SENDS) {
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

module.exports = { partitioned }
