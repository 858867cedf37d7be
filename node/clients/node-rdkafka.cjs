// @ts-check
'use strict'

// A partitioner for the producers of node-rdkafka, and for those with the same API in
// @confluentinc/kafka-javascript. It changes only the native client, so the producer's public
// methods stay free for subclasses and decorators.

const { withArity } = require('../runtime/options.cjs')
const {
  claimProducer,
  defineMethod,
  getNativeClient,
  interceptMethod,
} = require('./interception.cjs')
const { checkProducer, openPlacements } = require('./librdkafka_placement.cjs')
const { RdkafkaRouter } = require('./rdkafka_router.cjs')

const EXPECTED_PRODUCER = 'a Producer or HighLevelProducer of node-rdkafka'

/**
 * Makes the producer use a partitioner, and returns it. `node-rdkafka.d.ts` has the details.
 *
 * @param {import('./interception.cjs').Producer} producer
 * @param {unknown} partitioner
 * @param {unknown} [options]
 */
function setPartitioner(producer, partitioner, options) {
  checkProducer(producer, EXPECTED_PRODUCER, ['produce', 'getMetadata'])
  const nativeClient = getNativeClient(producer)
  const router = new RdkafkaRouter(producer, openPlacements(partitioner, options))
  claimProducer(producer)
  defineMethod(producer, 'fetchPartitionCount', (topic) => router.fetchCount(topic))

  const produce = nativeClient.produce.bind(nativeClient)
  defineMethod(nativeClient, 'produce', (topic, partition, value, key, ...others) => {
    const chosen = router.choosePartition(topic, partition, key)
    const errorCode = produce(topic, chosen, value, key, ...others)
    router.counts.refreshIfStale(topic, errorCode)
    return errorCode
  })

  interceptMethod(nativeClient, 'beginTransaction', (begin, callback) =>
    router.beginTransaction(begin, callback),
  )
  interceptMethod(nativeClient, 'commitTransaction', (commit, timeout, callback) => {
    const error = router.findCommitError()
    if (error) setImmediate(callback, error)
    else commit(timeout, callback)
  })

  /** @type {(info: unknown, metadata: import('./librdkafka_client.cjs').Metadata) => void} */
  const resume = (_, metadata) => router.counts.resume(metadata)
  producer.prependListener('ready', resume)
  interceptMethod(nativeClient, 'connect', (connect, ...args) => {
    // A program may remove all listeners before it reconnects.
    producer.off('ready', resume).prependListener('ready', resume)
    return connect(...args)
  })
  interceptMethod(nativeClient, 'disconnect', (disconnect, ...args) => {
    router.counts.stop()
    return disconnect(...args)
  })
  return producer
}

module.exports = withArity({ setPartitioner })
