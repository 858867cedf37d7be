'use strict'

// A partitioner for the producers of node-rdkafka, and for those with the same API in
// @confluentinc/kafka-javascript. They are wrapped, and each record gets its partition.

const native = require('#native')
const { CODES, clientError, requestCount } = require('./librdkafka_client.cjs')
const { checkProducer, openPlacements } = require('./librdkafka_placement.cjs')
const { PartitionCounts } = require('./partition_counts.cjs')
const { forwardTo, originalMethod, wrapSubclass } = require('./producer_subclass.cjs')

// How long `fetchPartitionCount` tries, in milliseconds.
const WAIT = 30_000
const WANTED = 'a Producer or HighLevelProducer of node-rdkafka'
const REPLACED_PRODUCE =
  'produce of this HighLevelProducer was replaced before partitioned(). If the replacement is bound to the ' +
  "producer, records get the client's own partitions. Bind or decorate the result of partitioned() instead."
const CLIENT = {
  formatCall: (name) => `partitioned(producer, '${name}')`,
  defaultName: "'node-rdkafka'",
  fetchesCounts: true,
}

function partitioned(producer, partitioner, options) {
  checkProducer(producer, WANTED, ['produce', 'getMetadata'])
  const { placementOf, clientLimits, checkConfig } = openPlacements(CLIENT, partitioner, options)
  const counts = new PartitionCounts(
    (topic, timeout) => requestCount(producer, topic, timeout),
    () => clientLimits(producer),
  )
  producer.prependListener?.('ready', (_, metadata) => counts.resume(metadata))
  // Only Confluent's client has this method.
  const isConfluent = producer.setPollInBackground !== undefined
  // Without a topic configuration, Confluent's client uses the global one, and node-rdkafka uses an
  // empty one. An object with neither is no real client, so its partitioner is unknown.
  const { topicConfig, globalConfig } = producer
  const config = topicConfig ?? (isConfluent ? globalConfig : globalConfig && {})
  checkConfig(config)
  // The topics whose records failed here in this transaction. librdkafka has never seen those.
  const uncounted = new Set()
  // The setting `partition` replaces null. Only in node-rdkafka, it replaces undefined too.
  const defaultsUndefined = !isConfluent
  // A HighLevelProducer first serializes, and then calls its `_oldProduce`.
  const name = producer._oldProduce === undefined ? 'produce' : '_oldProduce'
  if (producer._modifiedProduce && producer.produce !== producer._modifiedProduce) {
    process.emitWarning(REPLACED_PRODUCE, { code: 'replaced_produce' })
  }
  const plain = {
    produce: forwardTo(producer, name),
    beginTransaction: forwardTo(producer, 'beginTransaction'),
    commitTransaction: forwardTo(producer, 'commitTransaction'),
    disconnect: forwardTo(producer, 'disconnect'),
  }

  async function fetchPartitionCount(topic) {
    const until = performance.now() + WAIT
    const count = await counts.fetch(topic, () => performance.now() <= until)
    if (count === 0) native.countUnknown(topic, 'missing')
    // The producer may be another wrapper, for other topics.
    await originalMethod(producer, 'fetchPartitionCount')?.call(producer, topic)
    return count
  }

  function partitionOf(topic, partition, key) {
    const isDefault = partition === null || (partition === undefined && defaultsUndefined)
    const given = isDefault ? producer.defaultPartition : partition
    const placement = placementOf(topic)
    if (placement.isSetIn(config) || !placement.needsCount(given, key)) return given
    const partitions = counts.known(topic)
    if (partitions === undefined) {
      uncounted.add(topic)
      native.countUnknown(topic, 'node-rdkafka')
    }
    // The caller has handled the error: it has fetched the count, and sends again.
    uncounted.delete(topic)
    return placement.partition(topic, key, partitions)
  }

  function beginTransaction(done) {
    return plain.beginTransaction((error) => {
      if (!error) uncounted.clear()
      done(error)
    })
  }

  function commitTransaction(...given) {
    if (uncounted.size === 0) return plain.commitTransaction(...given)
    const topics = [...uncounted].join(', ')
    const message = `a record of this transaction was not sent to ${topics}: call abortTransaction()`
    setImmediate(given.at(-1), clientError(CODES.INCONSISTENT, message, { isTxnRequiresAbort: true }))
  }

  function disconnect(...given) {
    counts.stop()
    return plain.disconnect(...given)
  }

  function produce(topic, partition, message, key, ...others) {
    const placed =
      typeof topic === 'string' && producer.isConnected()
        ? partitionOf(topic, partition, key)
        : partition
    try {
      return plain.produce(topic, placed, message, key, ...others)
    } catch (error) {
      if (error.code === CODES.UNKNOWN_PARTITION) counts.refresh(topic)
      throw error
    }
  }

  const methods = { [name]: produce, fetchPartitionCount, beginTransaction, commitTransaction, disconnect }
  return wrapSubclass(producer, methods)
}

module.exports = { partitioned }
