// @ts-check
'use strict'

// A partitioner for the KafkaJS-style producer of @confluentinc/kafka-javascript, which has no option
// for one.
//
// The KafkaJS-style producer sends through an internal client, which is a node-rdkafka-style
// `Producer`. Records, flushes and transactions are intercepted there, below any decorator. Each
// attempt to connect creates a new internal client, so `connect` and `send` look for one.

const { withArity } = require('../runtime/options.cjs')
const { ConfluentRouter, ORDERED_METHODS } = require('./confluent_router.cjs')
const { connectBetweenRequests } = require('./dependent_admin.cjs')
const {
  claimProducer,
  defineMethod,
  getNativeClient,
  interceptKeepingSpy,
  interceptMethod,
  missingMemberError,
} = require('./interception.cjs')
const { CODES } = require('./librdkafka_client.cjs')
const { checkProducer, openPlacements } = require('./librdkafka_placement.cjs')

/** @typedef {InstanceType<typeof ConfluentRouter>} Router */
/** @typedef {import('./interception.cjs').Producer} Producer */
/** @typedef {import('./serialized_records.cjs').SerializedRecord} SerializedRecord */

const EXPECTED_PRODUCER = 'a KafkaJS-style producer of @confluentinc/kafka-javascript'
const NO_METADATA = { topics: [] }

/**
 * Makes the producer use a partitioner, and returns it. `confluent.d.ts` has the details.
 *
 * @param {Producer} producer
 * @param {unknown} partitioner
 * @param {unknown} [options]
 */
function setPartitioner(producer, partitioner, options) {
  checkProducer(producer, EXPECTED_PRODUCER, ['send', 'dependentAdmin'])
  // A real producer returns null until it connects.
  if (producer._getInternalClient?.() === undefined) throw missingMemberError('_getInternalClient')
  const placements = openPlacements(partitioner, options)
  // A refused call can be corrected if the producer's configuration is known already.
  placements.checkConfig(producer._getInternalClient()?.globalConfig ?? {})
  claimProducer(producer)

  /** @type {Producer} */
  let client
  /** @type {Router | undefined} */
  let router
  // A dependent admin client updates librdkafka's metadata, so the counts from `connect` can be
  // older than the client's. A spy on that method may already have created such a client.
  let hasAdmin = Object.hasOwn(producer, 'dependentAdmin')
  /** @param {string} topic */
  const isLeftToClient = (topic) => placements.placementOf(topic).isSetIn(client.globalConfig)

  function attach() {
    const current = producer._getInternalClient()
    if (!current || current === client) return

    placements.checkConfig(current.globalConfig)
    router = new ConfluentRouter(producer, placements)
    const { counts } = router
    /** @type {(info: unknown, metadata: import('./librdkafka_client.cjs').Metadata) => void} */
    const onReady = (_, metadata) => counts.setInitialCounts(hasAdmin ? NO_METADATA : metadata)
    current.once('ready', onReady)
    interceptRecords(current, router, isLeftToClient)
    interceptOrderedMethods(current, router)
    shareCredentials(current, router.admin)
    client = current
  }

  function tryAttach() {
    try {
      attach()
    } catch {
      // No caller waits here. `connect` and `send` try again, and reject with the same error.
    }
  }

  attach()
  // The caller may have just started to connect.
  if (!router) afterClientCreation(tryAttach)
  interceptMethod(producer, 'connect', async (connect, ...args) => {
    afterClientCreation(tryAttach)
    const result = await connect(...args)
    attach()
    return result
  })

  interceptKeepingSpy(producer, 'dependentAdmin', (createAdmin, ...args) => {
    hasAdmin = true
    router?.counts.setInitialCounts(NO_METADATA)
    return connectBetweenRequests(producer, createAdmin(...args))
  })

  // A decorator that is already installed runs after this interceptor, and may still add keys.
  const isDecorated = Object.hasOwn(producer, 'send')
  interceptMethod(producer, 'send', async (send, ...args) => {
    attach()
    const { topic, messages } = args[0] ?? {}
    if (!router || !Array.isArray(messages) || isLeftToClient(topic)) return send(...args)

    if (!isDecorated) router.checkNullKeys(topic, messages)
    return router.trackSend(messages.length, () => send(...args))
  })
  return producer
}

/**
 * Calls `callback` when a `connect` that starts now has created its internal client. That takes a
 * few awaits, and the client asks for its first token in a later turn of the event loop.
 *
 * @param {() => void} callback
 */
function afterClientCreation(callback) {
  queueMicrotask(() => process.nextTick(callback))
}

/**
 * Passes each serialized record of an internal client through the router.
 *
 * @param {Producer} client
 * @param {Router} router
 * @param {(topic: string) => boolean} isLeftToClient
 */
function interceptRecords(client, router, isLeftToClient) {
  const nativeClient = getNativeClient(client)
  if (typeof client._errorWrap !== 'function') throw missingMemberError('_errorWrap')
  const nativeProduce = nativeClient.produce.bind(nativeClient)

  /** @type {(record: SerializedRecord, partition: unknown) => void} */
  const produce = ({ topic, value, key, timestamp, opaque, headers }, partition) => {
    const errorCode = nativeProduce(topic, partition, value, key, timestamp, opaque, headers)
    router.counts.refreshIfStale(topic, errorCode)
    // This throws the client's own error for the code, which a held record needs too.
    client._errorWrap(errorCode)
  }
  defineMethod(nativeClient, 'produce', (...args) => {
    const [topic, partition, value, key, timestamp, opaque, headers] = args
    if (isLeftToClient(topic)) return nativeProduce(...args)
    router.route({ topic, partition, value, key, timestamp, opaque, headers }, produce)
    return CODES.NO_ERROR
  })

  /** @type {(error: { code: number } | null, report: { topic: string }) => void} */
  const onDelivery = (error, report) => {
    if (error) router.counts.refreshIfStale(report.topic, error.code)
  }
  client.on('delivery-report', onDelivery)
}

/**
 * Makes an internal client's flushes, transactions and disconnects wait for the held records.
 *
 * @param {Producer} client
 * @param {Router} router
 */
function interceptOrderedMethods(client, router) {
  for (const [name, internalName] of Object.entries(ORDERED_METHODS)) {
    interceptMethod(client, internalName, (callOriginal, ...args) => {
      const callback = typeof args.at(-1) === 'function' ? args.pop() : () => {}
      const callMethod = () =>
        new Promise((resolve, reject) => {
          /** @type {(error: unknown, result: unknown) => void} */
          const settle = (error, result) => (error ? reject(error) : resolve(result))
          callOriginal(...args, settle)
        })

      router
        .runAfterHeldRecords(name, args[0], callMethod)
        .then((result) => callback(null, result), callback)
    })
  }
}

/**
 * Gives the admin client each token and password that an internal client gets from now on.
 *
 * @param {Producer} client
 * @param {Router['admin']} admin
 */
function shareCredentials(client, admin) {
  admin.followTokens()
  interceptMethod(client, 'setSaslCredentials', (setCredentials, username, password) => {
    setCredentials(username, password)
    admin.setSaslCredentials({ username, password })
  })
}

module.exports = withArity({ setPartitioner })
