'use strict'

// The partition counts of a producer's topics, read once and refreshed after an interval.

const native = require('#native')

// A topic that is created by its first record does not exist at first (3), or has no leader (5),
// and brokers may be unavailable for a while (-185 and -195). Retries for 30 seconds, like
// librdkafka.
const MAY_COME = [3, 5, -185, -195]
const ASK_AGAIN = 100
const WAIT = 30_000

class PartitionCounts {
  #fetch
  #refreshInterval
  #topics = new Map()

  // `fetch` resolves to a topic's count, or to 0 if the topic does not exist. The interval is in
  // milliseconds.
  constructor(fetch, refreshInterval) {
    this.#fetch = fetch
    this.#refreshInterval = refreshInterval
  }

  // The known count, or undefined. An old count is used until the new one arrives.
  known(topic) {
    return this.#current(topic)?.count
  }

  // Resolves to the count. Calls are answered in their order, so that a topic's records keep
  // theirs.
  promised(topic) {
    return this.#current(topic)?.promise ?? this.fetched(topic)
  }

  // Resolves to the brokers' current count.
  fetched(topic) {
    const entry = this.#topics.get(topic) ?? {}
    this.#topics.set(topic, entry)
    entry.fetching ??= this.#fetched(topic, entry)
    return entry.fetching
  }

  // Refreshes the count in the background. Errors are ignored, since the old count is still used.
  refresh(topic) {
    this.fetched(topic).catch(() => {})
  }

  async #fetched(topic, entry) {
    entry.since = performance.now()
    try {
      entry.count = await this.#made(topic, entry)
      entry.until = undefined
      entry.promise = Promise.resolve(entry.count)
      return entry.count
    } finally {
      entry.fetching = undefined
    }
  }

  async #made(topic, entry) {
    // A topic that does not exist is only waited for once.
    entry.until ??= performance.now() + WAIT
    for (;;) {
      const isOver = performance.now() >= entry.until
      try {
        const count = await this.#fetch(topic)
        if (count > 0) return count
        if (isOver) native.countUnknown(topic, 'missing')
      } catch (error) {
        const mayCome = MAY_COME.includes(error.code)
        if (!mayCome) entry.until = undefined
        if (!mayCome || isOver) throw error
      }
      await new Promise((resolve) => {
        setTimeout(resolve, ASK_AGAIN)
      })
    }
  }

  #current(topic) {
    const entry = this.#topics.get(topic)
    if (entry?.count === undefined) return undefined
    if (performance.now() - entry.since >= this.#refreshInterval) this.refresh(topic)
    return entry
  }
}

module.exports = { PartitionCounts }
