// @ts-check
'use strict'

// Queues the records that `confluent_router.cjs` cannot pass to the producer yet, because it is
// fetching the first partition count of their topic. The records of a topic keep their order, and
// the queues have the same time and size limits as librdkafka's own queue.

const { CODES, clientError } = require('./librdkafka_client.cjs')

/**
 * @typedef {object} HeldRecord
 * @property {number} bytes The size that counts toward the limit of the queues.
 * @property {boolean} needsCount False if the record waits only to stay behind earlier records.
 * @property {() => void} handOver Passes the record to the producer.
 * @property {(error: unknown) => void} fail Reports an error to the record's sender.
 */

/** @typedef {HeldRecord & { deadline: number }} QueuedRecord */

/** The held records of one producer, in one queue per topic. */
class HeldRecords {
  #fetchCount
  #getLimits
  /** @type {Map<string, QueuedRecord[]>} The queue of each topic that has held records. */
  #queues = new Map()
  /** @type {Set<() => void>} Functions to call when the last record has left the queues. */
  #emptyListeners = new Set()
  #totalRecords = 0
  #totalBytes = 0

  /**
   * @param {(topic: string, shouldRetry: () => boolean) => Promise<unknown>} fetchCount Fetches a
   *   topic's partition count, and calls `shouldRetry` before each retry.
   * @param {() => import('./librdkafka_client.cjs').Limits} getLimits Returns the producer's
   *   delivery timeout and queue limits.
   */
  constructor(fetchCount, getLimits) {
    this.#fetchCount = fetchCount
    this.#getLimits = getLimits
  }

  get isEmpty() {
    return this.#totalRecords === 0
  }

  /**
   * Returns whether any record of this topic is held.
   *
   * @param {string} topic
   */
  has(topic) {
    return this.#queues.has(topic)
  }

  /**
   * Holds a record until its topic's partition count is known. Throws if the queues are full.
   *
   * @param {string} topic
   * @param {HeldRecord} record
   */
  add(topic, record) {
    const { delivery: timeoutMs, records: maxRecords, bytes: maxBytes } = this.#getLimits()
    if (this.#totalRecords >= maxRecords || this.#totalBytes + record.bytes > maxBytes) {
      throw clientError(CODES.QUEUE_FULL, 'Local: Queue full')
    }

    this.#totalRecords += 1
    this.#totalBytes += record.bytes
    const queue = this.#queues.get(topic) ?? []
    queue.push({ ...record, deadline: performance.now() + timeoutMs })
    // Only the first record of a queue starts the fetch.
    if (queue.length > 1) return

    this.#queues.set(topic, queue)
    const shouldRetry = () => this.#failExpired(topic, queue)
    // When the fetch ends, the whole queue is released. After a success, every record is handed
    // over. After an error, only the records that need the count fail.
    this.#fetchCount(topic, shouldRetry).then(
      () => this.#release(topic, queue, Infinity, () => undefined),
      (error) =>
        this.#release(topic, queue, Infinity, (queued) => (queued.needsCount ? error : undefined)),
    )
  }

  /**
   * Resolves when the last held record has left the queues, or after the timeout.
   *
   * @param {number} timeout In milliseconds. A negative value means no timeout.
   * @returns {Promise<void>}
   */
  emptied(timeout) {
    return new Promise((resolve) => {
      const finish = () => {
        clearTimeout(timer)
        this.#emptyListeners.delete(finish)
        resolve()
      }
      const timer = timeout < 0 ? undefined : setTimeout(finish, timeout)
      this.#emptyListeners.add(finish)
    })
  }

  /** Fails all held records with librdkafka's error for a purged queue. */
  purge() {
    const error = clientError(CODES.PURGE_QUEUE, 'Local: Purged in queue')
    for (const [topic, queue] of this.#queues) this.#release(topic, queue, Infinity, () => error)
  }

  /**
   * Fails the records whose deadline has passed. Returns whether any record is still waiting.
   *
   * @param {string} topic
   * @param {QueuedRecord[]} queue
   */
  #failExpired(topic, queue) {
    const now = performance.now()
    const firstUnexpired = queue.findIndex(({ deadline }) => deadline > now)
    const hasUnexpired = firstUnexpired !== -1

    const error = clientError(CODES.MSG_TIMED_OUT, 'Local: Message timed out')
    this.#release(topic, queue, hasUnexpired ? firstUnexpired : Infinity, () => error)
    return hasUnexpired
  }

  /**
   * Removes records from the front of a queue, and either fails each one or hands it over.
   *
   * @param {string} topic
   * @param {QueuedRecord[]} queue
   * @param {number} count How many records to remove. `Infinity` removes all of them.
   * @param {(record: HeldRecord) => unknown} getError Returns the error with which a record fails,
   *   or undefined to hand the record over to the producer.
   */
  #release(topic, queue, count, getError) {
    const records = queue.splice(0, count)
    // A queue that was empty already may have been replaced by a new one, which must stay.
    if (records.length > 0 && queue.length === 0) this.#queues.delete(topic)

    for (const record of records) {
      this.#totalRecords -= 1
      this.#totalBytes -= record.bytes
      const error = getError(record)
      try {
        if (error === undefined) record.handOver()
        else record.fail(error)
      } catch (producerError) {
        record.fail(producerError)
      }
    }

    if (this.isEmpty) {
      for (const listener of this.#emptyListeners) listener()
    }
  }
}

module.exports = { HeldRecords }
