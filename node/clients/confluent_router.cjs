// @ts-check
'use strict'

// Chooses the partitions of a KafkaJS-style producer of @confluentinc/kafka-javascript. A topic's
// records are held until its partition count is known, so flushes and transactions must wait for them.

const { ConfluentAdmin } = require('./confluent_admin.cjs')
const { pendingAdminConnection, runRequest } = require('./dependent_admin.cjs')
const { HeldRecords } = require('./held_records.cjs')
const { CODES, clientError, requestCount } = require('./librdkafka_client.cjs')
const { PartitionCounts } = require('./partition_counts.cjs')
const { snapshot } = require('./serialized_records.cjs')

/** @typedef {import('./serialized_records.cjs').SerializedRecord} SerializedRecord */
/** @typedef {{ partition?: unknown, key?: unknown }} Message */
/** @typedef {ReturnType<typeof import('./librdkafka_placement.cjs').openPlacements>} Placements */

/** The methods that affect earlier records, each with the internal client's method that it calls. */
const ORDERED_METHODS = {
  transaction: 'beginTransaction',
  sendOffsets: 'sendOffsetsToTransaction',
  commit: 'commitTransaction',
  abort: 'abortTransaction',
  flush: 'flush',
  disconnect: 'disconnect',
}
// These are the client's own timeouts for those methods.
const DEFAULT_FLUSH_TIMEOUT_MS = 500
const METHOD_TIMEOUT_MS = 5_000

/** The partition counts, held records and transaction state of one producer. */
class ConfluentRouter {
  #producer
  #placementOf
  #held
  #receivedRecords = 0
  /** Whether records can arrive after `send` has returned, as they do with a serializer. */
  #hasLateRecords = false
  /** @type {Error | undefined} The error of a held record, unseen by librdkafka's transaction. */
  #transactionError

  /**
   * @param {any} producer
   * @param {Placements} placements
   */
  constructor(producer, { placementOf, clientLimits }) {
    this.#producer = producer
    this.#placementOf = placementOf
    const getLimits = () => clientLimits(producer._getInternalClient())
    this.admin = new ConfluentAdmin(producer)
    this.counts = new PartitionCounts((...args) => this.#requestCount(...args), getLimits)
    this.#held = new HeldRecords((...args) => this.counts.fetch(...args), getLimits)
  }

  /**
   * Returns whether the message's partition is chosen here, and not by its sender or librdkafka.
   *
   * @param {string} topic
   * @param {Message} message
   * @returns {boolean}
   */
  #needsCount(topic, { partition, key }) {
    return this.#placementOf(topic).needsCount(partition, key)
  }

  /**
   * Returns the partition argument for librdkafka. If the message needs a count, it must be known.
   *
   * @param {string} topic
   * @param {Message} message
   */
  #choosePartition(topic, message) {
    if (!this.#needsCount(topic, message)) return message.partition
    return this.#placementOf(topic).partition(topic, message.key, this.counts.known(topic))
  }

  /**
   * Throws if one of the messages has a null key that is refused, so that none of them is sent.
   * This can run before the serializers, because they never get a null key.
   *
   * @param {string} topic
   * @param {Message[]} messages
   */
  checkNullKeys(topic, messages) {
    const hasNullKey = messages.some(
      (message) => (message.key ?? null) === null && this.#needsCount(topic, message),
    )
    if (hasNullKey) this.#placementOf(topic).checkNullKey()
  }

  /**
   * Calls the client's `send`, and notes whether its records reach `route` only later.
   *
   * @param {number} recordCount
   * @param {() => unknown} send
   */
  trackSend(recordCount, send) {
    const expected = this.#receivedRecords + recordCount
    const result = send()
    this.#hasLateRecords ||= this.#receivedRecords < expected
    return result
  }

  /**
   * Passes a record and its partition to `produce`, now or when the partition count is known.
   *
   * @param {SerializedRecord} record
   * @param {(record: SerializedRecord, partition: unknown) => void} produce
   */
  route(record, produce) {
    this.#receivedRecords += 1
    const { topic, value, opaque } = record
    const needsCount = this.#needsCount(topic, record)
    // A record waits for the partition count, or behind earlier records.
    const mustWait = this.#held.has(topic) || (needsCount && this.counts.known(topic) === undefined)
    if (!mustWait) {
      produce(record, this.#choosePartition(topic, record))
      return
    }

    const copy = snapshot(record)
    const handOver = () => produce(copy, this.#choosePartition(topic, copy))
    /** @param {any} error After a failure, the transaction can only be aborted. */
    const fail = (error) => {
      if (this.#producer.isActive?.()) this.#transactionError ??= error
      opaque.reject(error)
    }
    this.#held.add(topic, { bytes: value?.length ?? 0, needsCount, handOver, fail })
  }

  /**
   * Runs one of `ORDERED_METHODS` after the held records have been sent, and resolves to its result.
   *
   * @param {string} name
   * @param {number | undefined} flushTimeout In milliseconds. Only `flush` uses it.
   * @param {() => Promise<unknown>} callMethod
   */
  async runAfterHeldRecords(name, flushTimeout, callMethod) {
    if (this.#hasLateRecords) await new Promise(setImmediate)
    if (!this.#held.isEmpty) {
      await this.#held.emptied(
        name === 'flush' ? (flushTimeout ?? DEFAULT_FLUSH_TIMEOUT_MS) : METHOD_TIMEOUT_MS,
      )
    }

    if (name === 'abort' || name === 'disconnect') this.#held.purge()
    if (!this.#held.isEmpty && name !== 'sendOffsets') {
      throw clientError(CODES.TIMED_OUT, 'Local: Timed out', { retriable: true })
    }
    if (name === 'commit' && this.#transactionError) {
      const cause = this.#transactionError
      const message = `a record of this transaction failed (${cause.message}): call abort()`
      throw clientError(CODES.INCONSISTENT, message, { abortable: true, cause })
    }
    if (name === 'disconnect' && this.#producer._getInternalClient().isConnected()) {
      this.counts.stop()
    }

    // An admin client that waits for one of our requests must not meet this method's lock instead.
    const adminConnection = pendingAdminConnection(this.#producer._getInternalClient())
    if (adminConnection) await adminConnection

    const result = await callMethod()
    if (name === 'abort' || name === 'transaction') this.#transactionError = undefined
    return result
  }

  /**
   * Asks the producer for a partition count. If it finds none, the admin client finds the reason.
   *
   * @param {string} topic
   * @param {number} timeout In milliseconds.
   */
  async #requestCount(topic, timeout) {
    this.admin.followTokens()
    const client = this.#producer._getInternalClient()
    const count = await runRequest(client, () => requestCount(client, topic, timeout))
    return count > 0 ? count : this.admin.requestCount(topic, timeout)
  }
}

module.exports = { ConfluentRouter, ORDERED_METHODS }
