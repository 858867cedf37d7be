// @ts-check
'use strict'

// Chooses the partitions of a `Producer` or `HighLevelProducer` of node-rdkafka. Its `produce` cannot
// wait, so the user fetches each topic's partition count first.

const native = require('#native')
const { CODES, requestCount } = require('./librdkafka_client.cjs')
const { PartitionCounts } = require('./partition_counts.cjs')

/** How long `fetchCount` retries. */
const FETCH_TIMEOUT_MS = 30_000

/** The partitioners, partition counts and transaction state of one producer. */
class RdkafkaRouter {
  #placementOf
  #config
  /** @type {Set<string>} The topics whose records failed here, unseen by librdkafka's transaction. */
  #failedTopics = new Set()

  /**
   * @param {any} producer
   * @param {ReturnType<typeof import('./librdkafka_placement.cjs').openPlacements>} placements
   */
  constructor(producer, { placementOf, clientLimits, checkConfig }) {
    this.#placementOf = placementOf
    this.counts = new PartitionCounts(
      (topic, timeout) => requestCount(producer, topic, timeout),
      () => clientLimits(producer),
    )

    // Only Confluent's client has this method.
    const isConfluent = producer.setPollInBackground !== undefined
    // Without a topic configuration, Confluent's client uses the global one, and node-rdkafka uses an
    // empty one.
    this.#config = producer.topicConfig ?? (isConfluent ? producer.globalConfig : {})
    checkConfig(this.#config)
  }

  /**
   * Fetches a topic's partition count, keeps it, and resolves to it.
   *
   * @param {string} topic
   */
  async fetchCount(topic) {
    const deadline = performance.now() + FETCH_TIMEOUT_MS
    const count = await this.counts.fetch(topic, () => performance.now() <= deadline)
    if (count === 0) native.countUnknown(topic, 'missing')
    return count
  }

  /**
   * Returns the partition argument for librdkafka. Throws if it needs a count that is not known.
   *
   * @param {string} topic
   * @param {unknown} partition The record's own partition, after the producer's default is applied.
   * @param {unknown} key The serialized key.
   */
  choosePartition(topic, partition, key) {
    const placement = this.#placementOf(topic)
    if (placement.isSetIn(this.#config) || !placement.needsCount(partition, key)) return partition

    const count = this.counts.known(topic)
    if (count === undefined) {
      this.#failedTopics.add(topic)
      native.countUnknown(topic, 'node-rdkafka')
    }
    // The caller has handled any earlier error: it has fetched the count, and sends again.
    this.#failedTopics.delete(topic)
    return placement.partition(topic, key, count)
  }

  /**
   * Begins a transaction with the client's method, and forgets the failures of the previous one.
   *
   * @param {(callback: (error: unknown) => void) => unknown} begin
   * @param {(error: unknown) => void} callback
   */
  beginTransaction(begin, callback) {
    return begin((error) => {
      if (!error) this.#failedTopics.clear()
      callback(error)
    })
  }

  /** Returns why the transaction must not be committed, in the form of a native error, or null. */
  findCommitError() {
    if (this.#failedTopics.size === 0) return null
    const topics = [...this.#failedTopics].join(', ')
    const message = `a record of this transaction was not sent to ${topics}: call abortTransaction()`
    return { code: CODES.INCONSISTENT, message, isTxnRequiresAbort: true }
  }
}

module.exports = { RdkafkaRouter }
