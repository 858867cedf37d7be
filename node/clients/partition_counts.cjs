// @ts-check
'use strict'

// Caches the partition count of each topic that a producer writes to. The producer wrappers in
// `confluent.cjs` and `node-rdkafka.cjs` need the count to choose a record's partition. Counts are
// refreshed in the background, even while the producer is idle.

const { CODES } = require('./librdkafka_client.cjs')

/** @typedef {import('./librdkafka_client.cjs').ClientError} ClientError */

/**
 * @typedef {object} TopicEntry
 * @property {number} [count] The last known partition count.
 * @property {number} refreshAt When the count must be fetched again, as a `performance.now()`.
 * @property {number | undefined} [missingSince] When a request first found the topic missing.
 * @property {Promise<number> | undefined} [pendingRequest] The queued or running request.
 * @property {NodeJS.Timeout} [refreshTimer]
 */

/** @type {unknown[]} The errors for a topic that does not exist, or is still being created. */
const MISSING_TOPIC_CODES = [CODES.UNKNOWN_TOPIC, CODES.LEADER_NOT_AVAILABLE]
/** @type {unknown[]} The errors for a request to which no broker responded. */
const NO_RESPONSE_CODES = [CODES.TIMED_OUT, CODES.TRANSPORT]
const FETCH_RETRY_MS = 100
const REFRESH_RETRY_MS = 1_000
// The client cannot disconnect during a request, so the long timeout is used only after a request
// has timed out.
const SHORT_TIMEOUT_MS = 1_000
const LONG_TIMEOUT_MS = 10_000

class PartitionCounts {
  #requestCount
  #getLimits
  /** @type {Map<string, TopicEntry>} */
  #topics = new Map()
  /** @type {Promise<unknown> | undefined} The end of the queue of requests, for all topics. */
  #lastRequest
  #timeoutMs = SHORT_TIMEOUT_MS
  #isStopped = false

  /**
   * @param {(topic: string, timeoutMs: number) => Promise<number>} requestCount Asks the brokers
   *   for a topic's partition count. The result 0 means that the topic is missing.
   * @param {() => import('./librdkafka_client.cjs').Limits} getLimits
   */
  constructor(requestCount, getLimits) {
    this.#requestCount = requestCount
    this.#getLimits = getLimits
  }

  /**
   * Returns a topic's last known partition count without waiting, or undefined if there is none.
   *
   * @param {string} topic
   */
  known(topic) {
    const entry = this.#topics.get(topic)
    if (entry?.count === undefined) return undefined
    // A request that finds the client disconnected sets no new timer. The client may have connected
    // again since then, so an overdue count is refreshed here.
    if (performance.now() >= entry.refreshAt) this.refresh(topic)
    return entry.count
  }

  /**
   * Resolves to a topic's current partition count, or to 0 if the topic is missing.
   *
   * A request that gets no response is retried. Like librdkafka, this method also retries for a
   * missing topic, but only during the propagation time after the topic was first found missing.
   * An error with `isProvisional` is retried even after that time.
   *
   * @param {string} topic
   * @param {() => boolean} shouldRetry Called before each retry, which it can prevent.
   */
  async fetch(topic, shouldRetry) {
    const entry = this.#getOrCreateEntry(topic)
    for (;;) {
      const requestedAt = performance.now()
      // This is called only if the topic was found missing, and records the first such time.
      const mayStillAppear = () => {
        entry.missingSince ??= requestedAt
        return requestedAt - entry.missingSince < this.#getLimits().propagation
      }

      try {
        const count = await this.#enqueueRequest(topic)
        if (count > 0 || !mayStillAppear() || !shouldRetry()) return count
      } catch (error) {
        const { code, isProvisional } = /** @type {ClientError} */ (error)
        const isTemporary = MISSING_TOPIC_CODES.includes(code)
          ? mayStillAppear() || isProvisional
          : NO_RESPONSE_CODES.includes(code)
        if (!isTemporary || !shouldRetry()) throw error
      }

      await new Promise((resolve) => void setTimeout(resolve, FETCH_RETRY_MS))
    }
  }

  /**
   * Fetches a topic's partition count in the background. The old count is used until that succeeds.
   *
   * @param {string} topic
   */
  refresh(topic) {
    const isPending = this.#getOrCreateEntry(topic).pendingRequest !== undefined
    if (!isPending) this.#enqueueRequest(topic).catch(() => {})
  }

  /** Stops sending requests. Call this before the client disconnects. */
  stop() {
    this.#isStopped = true
    for (const { refreshTimer } of this.#topics.values()) clearTimeout(refreshTimer)
  }

  /**
   * Resumes after the client has reconnected, and refreshes all counts, since a topic may have
   * gained partitions in the meantime.
   *
   * @param {import('./librdkafka_client.cjs').Metadata} [metadata] The metadata that the client
   *   fetched while it connected.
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
   * Queues a request for a topic's count, or returns the topic's pending request if it has one.
   *
   * Only one request runs at a time. Each blocks one of the four threads in the pool that Node.js
   * also needs for file access, and that the client needs for `flush` and `commit`.
   *
   * @param {string} topic
   */
  #enqueueRequest(topic) {
    const entry = this.#getOrCreateEntry(topic)
    if (entry.pendingRequest !== undefined) return entry.pendingRequest

    // The request starts when the previous one has settled, whether it succeeded or not.
    const send = () => this.#sendRequest(topic, entry)
    const response = this.#lastRequest === undefined ? send() : this.#lastRequest.then(send, send)
    const request = response.finally(() => {
      entry.pendingRequest = undefined
      if (this.#lastRequest === request) this.#lastRequest = undefined
    })

    entry.pendingRequest = request
    this.#lastRequest = request
    return request
  }

  /**
   * Requests a topic's count, stores it in `entry`, and schedules the next refresh.
   *
   * @param {string} topic
   * @param {TopicEntry} entry
   */
  async #sendRequest(topic, entry) {
    if (this.#isStopped) throw new Error('Client is disconnected')

    const { refresh: refreshIntervalMs } = this.#getLimits()
    let delayMs = refreshIntervalMs
    let isConnected = true
    try {
      const count = await this.#requestCount(topic, this.#timeoutMs)
      if (count > 0) {
        entry.count = count
        entry.missingSince = undefined
      }
      return count
    } catch (error) {
      const { code } = /** @type {ClientError} */ (error)
      this.#timeoutMs = code === CODES.TIMED_OUT ? LONG_TIMEOUT_MS : SHORT_TIMEOUT_MS
      if (NO_RESPONSE_CODES.includes(code)) delayMs = Math.min(refreshIntervalMs, REFRESH_RETRY_MS)
      // Only the error of a disconnected client has no code.
      isConnected = code !== undefined
      throw error
    } finally {
      entry.refreshAt = performance.now() + delayMs
      clearTimeout(entry.refreshTimer)
      if (isConnected && !this.#isStopped && entry.count !== undefined && delayMs < Infinity) {
        entry.refreshTimer = setTimeout(() => this.refresh(topic), delayMs).unref()
      }
    }
  }

  /** @param {string} topic */
  #getOrCreateEntry(topic) {
    const entry = this.#topics.get(topic) ?? { refreshAt: 0 }
    this.#topics.set(topic, entry)
    return entry
  }
}

module.exports = { PartitionCounts }
