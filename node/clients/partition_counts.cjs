// @ts-check
'use strict'

// Caches the partition count of each topic that a producer writes to. `confluent_router.cjs` and
// `rdkafka_router.cjs` need the count to choose a record's partition. Counts are
// refreshed in the background, even while the producer is idle.
//
// A topic that was just created can look missing until all brokers have learned about it. The
// "propagation time" is how long a missing topic is given to appear. It is librdkafka's setting
// `topic.metadata.propagation.max.ms`, 30 seconds by default.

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
/** The pause between two attempts of `fetch`, for which a caller is waiting. */
const FETCH_RETRY_MS = 100
/** The longest delay before the next background refresh, after a request got no response. */
const REFRESH_RETRY_MS = 1_000
// The timeouts of one request. The client cannot disconnect during a request, so the short timeout
// is preferred. After a request has timed out, the long one is used, so that a slow cluster can
// respond. A success keeps the long timeout, because the cluster may still need it. Any other error
// restores the short one.
const SHORT_TIMEOUT_MS = 1_000
const LONG_TIMEOUT_MS = 10_000

/** The partition counts of one producer's topics. */
class PartitionCounts {
  #requestCount
  #getLimits
  /** @type {Map<string, TopicEntry>} */
  #topics = new Map()
  /** @type {Map<string, number>} The counts of all topics at the time of `connect`. */
  #initialCounts = new Map()
  #initialCountsExpireAt = 0
  /** @type {Promise<unknown> | undefined} The end of the queue of requests, for all topics. */
  #lastRequest
  #timeoutMs = SHORT_TIMEOUT_MS
  /** True between `stop` and `resume`. No request is sent in that time. */
  #isStopped = false

  /**
   * @param {(topic: string, timeoutMs: number) => Promise<number>} requestCount Asks the brokers
   *   for a topic's partition count. The result 0 means that the topic is missing.
   * @param {() => import('./librdkafka_client.cjs').Limits} getLimits Returns the producer's
   *   settings, of which this class uses the metadata's time limits and the propagation time. It is a
   *   function because they may be unknown until the producer connects.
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
    if (!this.#topics.has(topic) && performance.now() < this.#initialCountsExpireAt) {
      const count = this.#initialCounts.get(topic)
      // A new entry is overdue, so the current count is requested below.
      if (count) this.#getOrCreateEntry(topic).count = count
    }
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
   *
   * `confluent_admin.cjs` sets `isProvisional` on a missing-topic error that is only a guess,
   * because its admin client may still be authenticating. Such an error is retried even after the
   * propagation time.
   *
   * @param {string} topic
   * @param {() => boolean} shouldRetry Called before each retry, which it can prevent.
   */
  async fetch(topic, shouldRetry) {
    const entry = this.#getOrCreateEntry(topic)
    for (;;) {
      const requestedAt = performance.now()
      /** @param {number} missingSince */
      const mayStillAppear = (missingSince) =>
        requestedAt - missingSince < this.#getLimits().propagation

      try {
        const count = await this.#enqueueRequest(topic)
        if (count > 0) return count

        entry.missingSince ??= requestedAt
        if (!mayStillAppear(entry.missingSince) || !shouldRetry()) return count
      } catch (error) {
        const { code, isProvisional } = /** @type {ClientError} */ (error)
        let isTemporary = NO_RESPONSE_CODES.includes(code)
        if (MISSING_TOPIC_CODES.includes(code)) {
          entry.missingSince ??= requestedAt
          isTemporary = mayStillAppear(entry.missingSince) || Boolean(isProvisional)
        }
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
    // No caller waits for the result, so an error is dropped.
    if (!isPending) this.#enqueueRequest(topic).catch(() => {})
  }

  /**
   * Refreshes a topic's count if a record's error says that its partition does not exist.
   *
   * @param {string} topic
   * @param {unknown} errorCode
   */
  refreshIfStale(topic, errorCode) {
    if (errorCode === CODES.UNKNOWN_PARTITION) this.refresh(topic)
  }

  /**
   * Lets a topic's first records use the metadata that the client fetched while it connected.
   * librdkafka does the same, so the counts expire no later than its cache.
   *
   * @param {import('./librdkafka_client.cjs').Metadata} metadata
   */
  setInitialCounts({ topics }) {
    const { refresh, maxAge } = this.#getLimits()
    this.#initialCounts = new Map(topics.map(({ name, partitions }) => [name, partitions.length]))
    this.#initialCountsExpireAt = performance.now() + Math.min(refresh, maxAge)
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
      // The client can also be disconnected without a call of `stop`, as after a failed attempt to
      // connect. It then fails with a plain `Error`, whereas every error from librdkafka has a
      // code. No timer is set in that case, and `known` restarts the refreshes.
      isConnected = code !== undefined
      throw error
    } finally {
      entry.refreshAt = performance.now() + delayMs
      clearTimeout(entry.refreshTimer)
      if (isConnected && !this.#isStopped && entry.count !== undefined && delayMs < Infinity) {
        // `unref` lets the process exit while the timer is pending.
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
