// @ts-check
'use strict'

// The admin client beside a KafkaJS-style producer of @confluentinc/kafka-javascript. Only an admin
// client tells a denied topic from a missing one.
//
// It has its own connection. The client's `dependentAdmin()` copies the producer's lock when it
// connects (1.11.1, src/connection.cc). If `flush` or another call holds the lock just then, the copy
// is never released, and every request hangs. The copy also does not stop `disconnect` from freeing
// the connection during a request.

const { SharedToken } = require('./confluent_token.cjs')
const { CODES, clientError } = require('./librdkafka_client.cjs')

/**
 * @typedef {import('./librdkafka_client.cjs').Config} Config
 * @typedef {import('./confluent_token.cjs').Provider} Provider
 * @typedef {object} Admin
 * @property {() => Promise<void>} connect
 * @property {() => Promise<void>} disconnect
 * @property {(options: object) => Promise<[{ partitions: unknown[] }]>} fetchTopicMetadata
 * @typedef {object} Producer
 * @property {() => Admin} dependentAdmin
 * @property {() => Inner} [_getInternalClient]
 * @typedef {object} Inner
 * @property {Config} globalConfig
 * @property {() => boolean} isConnected
 * @property {() => import('./confluent_token.cjs').NativeClient} [getClient]
 * @property {(event: string, listener: () => void) => void} once
 */

// An admin client is a producer of librdkafka too. It must not take the real producer's
// transactional id, or add to its logs and statistics.
const LEFT_OUT = ['transactional.id', 'enable.idempotence', 'enable.gapless.guarantee', 'debug']
const SILENT = { log_level: 0, 'statistics.interval.ms': 0 }
// An idle admin client disconnects after this many milliseconds.
const IDLE_MS = 10_000
// The admin client may take this many milliseconds to log in, like a producer by default.
const LOGIN_MS = 30_000
const PROVIDER = 'oauthbearer_token_refresh_cb'
const CANNOT_TELL = 'the topic is missing or denied: the admin connection got no answer'

class ConfluentAdmin {
  #producer
  /** @type {Admin | undefined} */
  #admin
  #hasOwnConnection = false
  #isAsking = false
  #idle = IDLE_MS
  /** @type {NodeJS.Timeout | undefined} */
  #timer
  /** @type {Config} */
  #credentials = {}
  /** @type {Set<Promise<unknown>>} */
  #flushes = new Set()
  #token = new SharedToken()
  /** @type {number | undefined} */
  #silentSince

  /** @param {Producer} producer */
  constructor(producer) {
    this.#producer = producer
  }

  /** Keeps the producer's OAuth tokens from now on, if it has its inner client. */
  followTokens() {
    const inner = this.#producer._getInternalClient?.()
    if (inner?.globalConfig[PROVIDER]) this.#token.follow(inner.getClient?.())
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
    this.#isAsking = true
    const silentSince = this.#silentSince ?? performance.now()
    this.#silentSince = undefined
    try {
      this.#admin ??= await this.#connect()
      const [{ partitions }] = await this.#admin.fetchTopicMetadata({ topics: [topic], timeout })
      return partitions.length
    } catch (error) {
      // librdkafka reports a problem of the connection with a code below 0.
      const { code } = /** @type {{ code: number }} */ (error)
      if (!this.#hasOwnConnection || code > 0) throw error
      // A timeout may only mean that the admin client is still logging in. Until the time for that
      // is over, the error is provisional, and the caller asks again.
      this.#silentSince = silentSince
      const isProvisional = code === CODES.TIMED_OUT && performance.now() - silentSince < LOGIN_MS
      throw clientError(CODES.UNKNOWN_TOPIC, CANNOT_TELL, { cause: error, isProvisional })
    } finally {
      this.#isAsking = false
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
    // Nothing would close a connection that opens after the producer has closed.
    if (!inner.isConnected()) throw new Error('Client is disconnected')
    if (!this.#hasOwnConnection) {
      inner.once('disconnected', () => this.#stop())
      // With this method librdkafka fetches tokens itself. `disconnect` would block the event loop
      // of a running service until the token endpoint answers, for up to 20 seconds.
      if (/oidc/i.test(`${inner.globalConfig['sasl.oauthbearer.method']}`)) this.#idle = Infinity
    }
    this.#hasOwnConnection = true
    const Admin = /** @type {new (config: Config) => Admin} */ (dependent.constructor)
    const admin = new Admin(this.#settings(inner.globalConfig))
    await admin.connect()
    return admin
  }

  /** @param {Config} ofProducer Its callbacks are left out: the user wrote them for the producer. */
  #settings(ofProducer) {
    const kept = Object.entries(ofProducer).filter(
      ([name, value]) => typeof value !== 'function' && !LEFT_OUT.includes(name),
    )
    const provider = /** @type {Provider | undefined} */ (ofProducer[PROVIDER])
    if (provider) kept.push([PROVIDER, this.#token.inPlaceOf(provider)])
    return { ...Object.fromEntries(kept), ...this.#credentials, ...SILENT }
  }

  /** Disconnects at once, or after the running request: `disconnect` would block until its end. */
  #stop() {
    this.#idle = 0
    if (!this.#isAsking) this.#disconnectWhenIdle()
  }

  #disconnectWhenIdle() {
    clearTimeout(this.#timer)
    if (this.#idle === Infinity) return
    this.#timer = setTimeout(() => {
      this.#token.detach()
      // No caller waits for this connection, so its error has nowhere to go.
      this.#admin?.disconnect().catch(() => {})
      this.#admin = this.#silentSince = undefined
    }, this.#idle).unref()
  }
}

module.exports = { ConfluentAdmin }
