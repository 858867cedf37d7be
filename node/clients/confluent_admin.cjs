// @ts-check
'use strict'

// The admin client beside a KafkaJS-style producer of @confluentinc/kafka-javascript. Only an admin
// client tells a denied topic from a missing one.
//
// It has its own connection. The client's `dependentAdmin()` copies the producer's lock when it
// connects (1.11.1, src/connection.cc). If `flush` or another call holds the lock just then, the copy
// is never released, and every request hangs. The copy also does not stop `disconnect` from freeing
// the connection during a request.

const { CODES, clientError } = require('./librdkafka_client.cjs')

/**
 * @typedef {import('./librdkafka_client.cjs').Config} Config
 * @typedef {object} Admin
 * @property {() => Promise<void>} connect
 * @property {() => Promise<void>} disconnect
 * @property {(options: object) => Promise<[{ partitions: unknown[] }]>} fetchTopicMetadata
 * @typedef {object} Producer
 * @property {() => Admin} dependentAdmin
 * @property {() => Inner} [_getInternalClient]
 * @typedef {object} Inner
 * @property {Config} globalConfig
 * @property {(event: string, listener: () => void) => void} once
 */

// An admin client is a producer of librdkafka too. It must not take the real producer's
// transactional id, or add to its logs and statistics.
const LEFT_OUT = ['transactional.id', 'enable.idempotence', 'enable.gapless.guarantee', 'debug']
const SILENT = { log_level: 0, 'statistics.interval.ms': 0 }
// An idle admin client disconnects after this many milliseconds.
const IDLE = 10_000

class ConfluentAdmin {
  #producer
  /** @type {Admin | undefined} */
  #admin
  #hasOwnConnection = false
  #idle = IDLE
  /** @type {NodeJS.Timeout | undefined} */
  #timer
  /** @type {Config} */
  #credentials = {}
  /** @type {Set<Promise<unknown>>} */
  #flushes = new Set()

  /** @param {Producer} producer */
  constructor(producer) {
    this.#producer = producer
  }

  /**
   * Resolves to a topic's partition count, or rejects with the reason. The caller makes one request
   * at a time.
   *
   * @param {string} topic
   * @param {number} timeout
   */
  async requestCount(topic, timeout) {
    clearTimeout(this.#timer)
    this.#timer = undefined
    try {
      this.#admin ??= await this.#connect()
      const [{ partitions }] = await this.#admin.fetchTopicMetadata({ topics: [topic], timeout })
      return partitions.length
    } catch (error) {
      // The producer has found no such topic. That stands if only the second connection has a
      // problem, which librdkafka reports with a code below 0.
      const { code } = /** @type {{ code: number }} */ (error)
      if (!this.#hasOwnConnection || code > 0) throw error
      throw clientError(CODES.UNKNOWN_TOPIC, 'Broker: Unknown topic or partition', { cause: error })
    } finally {
      if (this.#hasOwnConnection) this.#disconnectWhenIdle()
    }
  }

  /**
   * Uses the producer's new credentials for the next connection.
   *
   * @param {{ username: string, password: string }} credentials
   */
  setSaslCredentials({ username, password }) {
    this.#credentials = { 'sasl.username': username, 'sasl.password': password }
  }

  /**
   * Waits for a call that holds the producer's lock. No dependent admin connects in that time.
   *
   * @param {Promise<unknown>} flush
   */
  async during(flush) {
    this.#flushes.add(flush)
    try {
      return await flush
    } finally {
      this.#flushes.delete(flush)
    }
  }

  async #connect() {
    const dependent = this.#producer.dependentAdmin()
    const inner = this.#producer._getInternalClient?.()
    // An object that stands in for the producer may lack its settings or the admin client's class.
    if (inner === undefined || dependent.constructor === Object) {
      while (this.#flushes.size > 0) await Promise.allSettled(this.#flushes)
      await dependent.connect()
      return dependent
    }
    if (!this.#hasOwnConnection) inner.once('disconnected', () => this.#stop())
    this.#hasOwnConnection = true
    const Admin = /** @type {new (config: Config) => Admin} */ (dependent.constructor)
    const kept = Object.entries(inner.globalConfig).filter(([name]) => !LEFT_OUT.includes(name))
    const admin = new Admin({ ...Object.fromEntries(kept), ...this.#credentials, ...SILENT })
    await admin.connect()
    return admin
  }

  /** Disconnects at once, or after the running request: `disconnect` would block until its end. */
  #stop() {
    this.#idle = 0
    if (this.#timer !== undefined) this.#disconnectWhenIdle()
  }

  #disconnectWhenIdle() {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => {
      // No caller waits for this connection, so its error has nowhere to go.
      this.#admin?.disconnect().catch(() => {})
      this.#admin = undefined
    }, this.#idle).unref()
  }
}

module.exports = { ConfluentAdmin }
