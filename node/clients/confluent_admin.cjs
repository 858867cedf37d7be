// @ts-check
'use strict'

// Manages the admin client that `confluent_router.cjs` uses next to a KafkaJS-style producer of
// @confluentinc/kafka-javascript. The producer's own metadata request cannot distinguish a topic
// that it is not authorized to see from one that does not exist. An admin client can.
//
// The admin client gets its own connection. `producer.dependentAdmin()` would share the producer's
// connection, but it copies the producer's lock when it connects (1.11.1, src/connection.cc). If
// `flush` or another call holds the lock at that moment, the copy is never released, and every
// request hangs. The copy also does not stop `disconnect` from freeing the connection during a
// request.

const { SharedToken } = require('./confluent_token.cjs')
const { CODES, clientError } = require('./librdkafka_client.cjs')

/**
 * @typedef {import('./librdkafka_client.cjs').Config} Config
 * @typedef {import('./confluent_token.cjs').TokenProvider} TokenProvider
 */

/**
 * @typedef {object} Admin The KafkaJS-style admin client.
 * @property {() => Promise<void>} connect
 * @property {() => Promise<void>} disconnect
 * @property {(options: object) => Promise<[{ partitions: unknown[] }]>} fetchTopicMetadata
 */

/**
 * @typedef {object} Producer The KafkaJS-style producer.
 * @property {() => Admin} dependentAdmin
 * @property {() => InternalClient} _getInternalClient
 */

/**
 * @typedef {object} InternalClient The node-rdkafka-style client inside a connected producer.
 * @property {Config} globalConfig
 * @property {() => boolean} isConnected
 * @property {() => import('./confluent_token.cjs').NativeClient} [getClient]
 * @property {(event: string, listener: () => void) => void} once
 */

// In librdkafka, an admin client is also a producer. It must not take over the real producer's
// transactional id, or add to its logs and statistics.
const EXCLUDED_SETTINGS = [
  'transactional.id',
  'enable.idempotence',
  'enable.gapless.guarantee',
  'debug',
]
const QUIET_SETTINGS = { log_level: 0, 'statistics.interval.ms': 0 }
/** How long an idle admin client stays connected. */
const IDLE_TIMEOUT_MS = 10_000
/** How long the admin client may take to authenticate. A producer has the same default. */
const AUTHENTICATION_TIMEOUT_MS = 30_000
/** The setting that holds the user's function for fetching OAuth tokens. */
const TOKEN_PROVIDER_SETTING = 'oauthbearer_token_refresh_cb'
/** The admin client is only asked after the producer has found no partitions for the topic. */
const NO_RESPONSE_MESSAGE = 'the topic is missing or denied: the admin connection got no answer'

/** Connects an admin client on demand, and disconnects it when it is idle. */
class ConfluentAdmin {
  #producer
  /** @type {Admin | undefined} */
  #admin
  #hasConnected = false
  #isRequestRunning = false
  #idleTimeoutMs = IDLE_TIMEOUT_MS
  /** @type {NodeJS.Timeout | undefined} */
  #idleTimer
  /** @type {Config} SASL settings that replace those in the producer's configuration. */
  #credentials = {}
  #token = new SharedToken()
  /** @type {number | undefined} When the first of the consecutive unanswered requests started. */
  #unresponsiveSince

  /** @param {Producer} producer */
  constructor(producer) {
    this.#producer = producer
  }

  /**
   * Starts to share the producer's OAuth tokens with the admin client. Does nothing if the producer
   * has no token provider.
   */
  followTokens() {
    const client = this.#producer._getInternalClient()
    if (client.globalConfig[TOKEN_PROVIDER_SETTING]) this.#token.captureFrom(client.getClient?.())
  }

  /**
   * Resolves to a topic's partition count, or rejects with the reason why it is unknown. The caller
   * must make only one request at a time.
   *
   * @param {string} topic
   * @param {number} timeout In milliseconds.
   */
  async requestCount(topic, timeout) {
    clearTimeout(this.#idleTimer)
    this.#isRequestRunning = true
    const unresponsiveSince = this.#unresponsiveSince ?? performance.now()
    this.#unresponsiveSince = undefined

    try {
      this.#admin ??= await this.#connect()
      const [{ partitions }] = await this.#admin.fetchTopicMetadata({ topics: [topic], timeout })
      return partitions.length
    } catch (error) {
      // A positive code comes from a broker, and is the real reason. librdkafka's own connection
      // errors are negative. If only the admin client's separate connection has failed, that says
      // nothing about the producer, so the topic is reported as unknown instead.
      const { code } = /** @type {{ code: number }} */ (error)
      if (!this.#hasConnected || code > 0) throw error

      // A timeout may only mean that the admin client is still authenticating. While that is
      // possible, the error is marked as provisional, and the caller retries.
      this.#unresponsiveSince = unresponsiveSince
      const isProvisional =
        code === CODES.TIMED_OUT &&
        performance.now() - unresponsiveSince < AUTHENTICATION_TIMEOUT_MS
      throw clientError(CODES.UNKNOWN_TOPIC, NO_RESPONSE_MESSAGE, { cause: error, isProvisional })
    } finally {
      this.#isRequestRunning = false
      if (this.#hasConnected) this.#scheduleDisconnect()
    }
  }

  /**
   * Stores the producer's new credentials for the admin client's next connection.
   *
   * @param {{ username: string, password: string }} credentials
   */
  setSaslCredentials({ username, password }) {
    this.#credentials = { 'sasl.username': username, 'sasl.password': password }
  }

  /** Returns an admin client that has its own connection. */
  async #connect() {
    const client = this.#producer._getInternalClient()
    // Nothing would close a connection that opens after the producer has disconnected.
    if (!client.isConnected()) throw new Error('Client is disconnected')
    if (!this.#hasConnected) {
      // This setup runs only for the first connection, and not after an idle disconnect.
      client.once('disconnected', () => this.#stop())
      // With OIDC, librdkafka fetches tokens itself. An idle `disconnect` would then block the
      // event loop of a running service until the token endpoint responds, for up to 20 seconds.
      const usesOidc = /oidc/i.test(`${client.globalConfig['sasl.oauthbearer.method']}`)
      if (usesOidc) this.#idleTimeoutMs = Infinity
    }
    this.#hasConnected = true

    // The dependent admin client never connects. It only provides its class.
    const { constructor } = this.#producer.dependentAdmin()
    const AdminClass = /** @type {new (config: Config) => Admin} */ (constructor)
    const admin = new AdminClass(this.#buildAdminConfig(client.globalConfig))
    await admin.connect()
    return admin
  }

  /**
   * Derives the admin client's configuration from the producer's. Callbacks are left out, because
   * the user wrote them for the producer.
   *
   * @param {Config} producerConfig
   */
  #buildAdminConfig(producerConfig) {
    const settings = Object.entries(producerConfig).filter(
      ([name, value]) => typeof value !== 'function' && !EXCLUDED_SETTINGS.includes(name),
    )
    const provider = /** @type {TokenProvider | undefined} */ (
      producerConfig[TOKEN_PROVIDER_SETTING]
    )
    if (provider) settings.push([TOKEN_PROVIDER_SETTING, this.#token.createAdminProvider(provider)])
    return { ...Object.fromEntries(settings), ...this.#credentials, ...QUIET_SETTINGS }
  }

  /**
   * Disconnects as soon as no request is running. During a request, `disconnect` would block until
   * the request ends.
   */
  #stop() {
    this.#idleTimeoutMs = 0
    if (!this.#isRequestRunning) this.#scheduleDisconnect()
  }

  /** Restarts the timer that disconnects the admin client after the idle timeout. */
  #scheduleDisconnect() {
    clearTimeout(this.#idleTimer)
    if (this.#idleTimeoutMs === Infinity) return

    this.#idleTimer = setTimeout(() => {
      this.#token.detachAdmin()
      // No caller waits for this disconnect, so its error cannot be reported to anyone.
      this.#admin?.disconnect().catch(() => {})
      this.#admin = undefined
      this.#unresponsiveSince = undefined
    }, this.#idleTimeoutMs).unref()
  }
}

module.exports = { ConfluentAdmin }
