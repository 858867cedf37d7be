// @ts-check
'use strict'

// The partition counts of a producer's topics. They are refreshed in the background, also while the
// producer is idle.

const { CODES } = require('./librdkafka_client.cjs')

/**
 * @typedef {import('./librdkafka_client.cjs').ClientError} ClientError
 * @typedef {object} Topic
 * @property {number} [count]
 * @property {number} due When the count must be read again.
 * @property {number | undefined} [missingSince]
 * @property {Promise<number> | undefined} [request]
 * @property {NodeJS.Timeout} [timer]
 */

/** @type {unknown[]} */
const MISSING = [CODES.UNKNOWN_TOPIC, CODES.LEADER_NOT_AVAILABLE]
/** @type {unknown[]} */
const NO_ANSWER = [CODES.TIMED_OUT, CODES.TRANSPORT]
const FETCH_RETRY_MS = 100
const REFRESH_RETRY_MS = 1_000
// The client cannot disconnect during a request, so only slow brokers get the long timeout.
const TIMEOUT = { short: 1_000, long: 10_000 }

class PartitionCounts {
  #request
  #limits
  /** @type {Map<string, Topic>} */
  #topics = new Map()
  /** @type {Promise<unknown> | undefined} */
  #lastRequest
  #timeout = TIMEOUT.short
  #isStopped = false

  /**
   * @param {(topic: string, timeout: number) => Promise<number>} request 0 means a missing topic.
   * @param {() => { refresh: number, propagation: number }} limits
   */
  constructor(request, limits) {
    this.#request = request
    this.#limits = limits
  }

  /**
   * Returns the last known count, and never waits.
   *
   * @param {string} topic
   */
  known(topic) {
    const entry = this.#topics.get(topic)
    if (entry?.count === undefined) return undefined
    // A request that finds the client disconnected sets no new timer. The client may have connected
    // again since then, so an overdue count is refreshed here.
    if (performance.now() >= entry.due) this.refresh(topic)
    return entry.count
  }

  /**
   * Resolves to the brokers' current count, or to 0. Like librdkafka, it waits only once for a
   * missing topic to appear. After an error with `isProvisional` it asks again in any case.
   *
   * @param {string} topic
   * @param {() => boolean} isWanted Whether to try again.
   */
  async fetch(topic, isWanted) {
    const entry = this.#entry(topic)
    for (;;) {
      const asked = performance.now()
      const mayAppear = () => asked - (entry.missingSince ??= asked) < this.#limits().propagation
      try {
        const count = await this.#read(topic)
        if (count > 0 || !mayAppear() || !isWanted()) return count
      } catch (error) {
        const { code, isProvisional } = /** @type {ClientError} */ (error)
        const isTemporary = MISSING.includes(code)
          ? mayAppear() || isProvisional
          : NO_ANSWER.includes(code)
        if (!isTemporary || !isWanted()) throw error
      }
      await new Promise((resolve) => void setTimeout(resolve, FETCH_RETRY_MS))
    }
  }

  /**
   * Reads the count in the background. The old one is used until that succeeds.
   *
   * @param {string} topic
   */
  refresh(topic) {
    if (this.#entry(topic).request === undefined) this.#read(topic).catch(() => {})
  }

  /** Ends all requests, before the client disconnects. */
  stop() {
    this.#isStopped = true
    for (const { timer } of this.#topics.values()) clearTimeout(timer)
  }

  /**
   * Goes on after the client has connected again. Topics may have grown in the meantime.
   *
   * @param {import('./librdkafka_client.cjs').Metadata} [metadata] The client has just read it.
   */
  resume(metadata) {
    this.#isStopped = false
    for (const { name, partitions } of metadata?.topics ?? []) {
      const entry = this.#topics.get(name)
      if (entry !== undefined && partitions.length > 0) entry.count = partitions.length
    }
    for (const topic of this.#topics.keys()) this.refresh(topic)
  }

  /**
   * One request runs at a time: each blocks one of the four threads that Node.js also needs for
   * files, and the client for `flush` and `commit`.
   *
   * @param {string} topic
   */
  #read(topic) {
    const entry = this.#entry(topic)
    if (entry.request !== undefined) return entry.request
    const read = () => this.#readNow(topic, entry)
    const request = (this.#lastRequest?.then(read, read) ?? read()).finally(() => {
      entry.request = undefined
      if (this.#lastRequest === request) this.#lastRequest = undefined
    })
    entry.request = this.#lastRequest = request
    return request
  }

  /**
   * @param {string} topic
   * @param {Topic} entry
   */
  async #readNow(topic, entry) {
    if (this.#isStopped) throw new Error('Client is disconnected')
    const { refresh } = this.#limits()
    let pause = Math.min(refresh, REFRESH_RETRY_MS)
    let isConnected = true
    try {
      const count = await this.#request(topic, this.#timeout)
      if (count > 0) Object.assign(entry, { count, missingSince: undefined })
      pause = refresh
      return count
    } catch (error) {
      const { code } = /** @type {ClientError} */ (error)
      this.#timeout = code === CODES.TIMED_OUT ? TIMEOUT.long : TIMEOUT.short
      if (!NO_ANSWER.includes(code)) pause = refresh
      // Only the error of a disconnected client has no code.
      isConnected = code !== undefined
      throw error
    } finally {
      entry.due = performance.now() + pause
      clearTimeout(entry.timer)
      if (isConnected && !this.#isStopped && entry.count !== undefined && pause < Infinity) {
        entry.timer = setTimeout(() => this.refresh(topic), pause).unref()
      }
    }
  }

  /** @param {string} topic */
  #entry(topic) {
    const entry = this.#topics.get(topic) ?? { due: 0 }
    this.#topics.set(topic, entry)
    return entry
  }
}

module.exports = { PartitionCounts }
