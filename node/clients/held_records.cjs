// @ts-check
'use strict'

// Records that wait for the first partition count of their topic. They keep their order, and have
// the same limits of time and size as in librdkafka's own queue.

const { CODES, clientError } = require('./librdkafka_client.cjs')

/**
 * @typedef {object} Held
 * @property {number} bytes
 * @property {boolean} needsCount False if it only waits behind others.
 * @property {() => void} handOver Passes it to the client.
 * @property {(error: unknown) => void} fail
 * @typedef {Held & { until: number }} Timed
 */

class HeldRecords {
  #fetch
  #limits
  /** @type {Map<string, Timed[]>} */
  #topics = new Map()
  /** @type {Set<() => void>} */
  #listeners = new Set()
  #records = 0
  #bytes = 0

  /**
   * @param {(topic: string, isWanted: () => boolean) => Promise<unknown>} fetch Reads a count.
   * @param {() => { delivery: number, records: number, bytes: number }} limits
   */
  constructor(fetch, limits) {
    this.#fetch = fetch
    this.#limits = limits
  }

  get isEmpty() {
    return this.#records === 0
  }

  /** @param {string} topic */
  has(topic) {
    return this.#topics.has(topic)
  }

  /**
   * @param {string} topic
   * @param {Held} record
   */
  add(topic, record) {
    const { delivery, records, bytes } = this.#limits()
    if (this.#records >= records || this.#bytes + record.bytes > bytes) {
      throw clientError(CODES.QUEUE_FULL, 'Local: Queue full')
    }
    this.#records += 1
    this.#bytes += record.bytes
    const queue = this.#topics.get(topic) ?? []
    if (queue.push({ ...record, until: performance.now() + delivery }) > 1) return
    this.#topics.set(topic, queue)
    this.#fetch(topic, () => this.#expire(topic, queue)).then(
      () => this.#release(topic, queue, Infinity, () => undefined),
      (error) => this.#release(topic, queue, Infinity, (it) => (it.needsCount ? error : undefined)),
    )
  }

  /**
   * Resolves when no record is held, or after the timeout.
   *
   * @param {number} timeout In milliseconds; below 0 there is none.
   * @returns {Promise<void>}
   */
  emptied(timeout) {
    return new Promise((resolve) => {
      const done = () => {
        clearTimeout(timer)
        this.#listeners.delete(done)
        resolve()
      }
      const timer = timeout < 0 ? undefined : setTimeout(done, timeout)
      this.#listeners.add(done)
    })
  }

  /** Fails all records. */
  purge() {
    const error = clientError(CODES.PURGE_QUEUE, 'Local: Purged in queue')
    for (const [topic, queue] of this.#topics) this.#release(topic, queue, Infinity, () => error)
  }

  /**
   * Fails the records that have waited too long. Returns whether others are left.
   *
   * @param {string} topic
   * @param {Timed[]} queue
   */
  #expire(topic, queue) {
    const now = performance.now()
    const left = queue.findIndex(({ until }) => until > now)
    const error = clientError(CODES.MSG_TIMED_OUT, 'Local: Message timed out')
    this.#release(topic, queue, left === -1 ? Infinity : left, () => error)
    return left !== -1
  }

  /**
   * @param {string} topic
   * @param {Timed[]} queue
   * @param {number} count How many of its first records.
   * @param {(record: Held) => unknown} errorOf A record without an error is handed over.
   */
  #release(topic, queue, count, errorOf) {
    const records = queue.splice(0, count)
    if (records.length > 0 && queue.length === 0) this.#topics.delete(topic)
    for (const record of records) {
      this.#records -= 1
      this.#bytes -= record.bytes
      const error = errorOf(record)
      try {
        if (error === undefined) record.handOver()
        else record.fail(error)
      } catch (refused) {
        record.fail(refused)
      }
    }
    if (this.isEmpty) for (const listener of this.#listeners) listener()
  }
}

module.exports = { HeldRecords }
