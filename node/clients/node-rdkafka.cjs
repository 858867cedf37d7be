'use strict'

// A partitioner for the producers of node-rdkafka, and for those with the same API in
// @confluentinc/kafka-javascript. `setPartitioner` changes the producer itself, and `partitioned`
// wraps it.

const { clientError } = require('./librdkafka_client.cjs')
const { forwardTo, originalMethod, wrapSubclass } = require('./producer_subclass.cjs')
const { RdkafkaRouter, checkRdkafkaProducer } = require('./rdkafka_router.cjs')
const { setPartitioner } = require('./rdkafka_set_partitioner.cjs')
const { forwardProduce } = require('./replaced_produce.cjs')

const CLIENT = {
  name: 'partitioned',
  formatCall: (name) => `partitioned(producer, '${name}')`,
  defaultName: "'node-rdkafka'",
  fetchesCounts: true,
}

function partitioned(producer, partitioner, options) {
  checkRdkafkaProducer(producer)
  const router = new RdkafkaRouter(CLIENT, producer, partitioner, options)
  producer.prependListener?.('ready', (_, metadata) => router.counts.resume(metadata))
  // The setting `partition` replaces null. Only in node-rdkafka, it replaces undefined too.
  const defaultsUndefined = !router.isConfluent
  // A HighLevelProducer first serializes, and then calls its `_oldProduce`.
  const name = producer._oldProduce === undefined ? 'produce' : '_oldProduce'
  const plain = {
    produce: forwardProduce(producer, name, produce),
    beginTransaction: forwardTo(producer, 'beginTransaction'),
    commitTransaction: forwardTo(producer, 'commitTransaction'),
    disconnect: forwardTo(producer, 'disconnect'),
  }

  async function fetchPartitionCount(topic) {
    const count = await router.fetchCount(topic)
    // The producer may be another wrapper, for other topics.
    await originalMethod(producer, 'fetchPartitionCount')?.call(producer, topic)
    return count
  }

  function partitionOf(topic, partition, key) {
    const isDefault = partition === null || (partition === undefined && defaultsUndefined)
    return router.choosePartition(topic, isDefault ? producer.defaultPartition : partition, key)
  }

  function beginTransaction(done) {
    return router.beginTransaction(plain.beginTransaction, done)
  }

  function commitTransaction(...given) {
    const error = router.findCommitError()
    if (!error) return plain.commitTransaction(...given)
    setImmediate(given.at(-1), clientError(error.code, error.message, error))
  }

  function disconnect(...given) {
    router.counts.stop()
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
      router.counts.refreshIfStale(topic, error.code)
      throw error
    }
  }

  const methods = { [name]: produce, fetchPartitionCount, beginTransaction, commitTransaction, disconnect }
  return wrapSubclass(producer, methods)
}

module.exports = { partitioned, setPartitioner }
