// @ts-check
'use strict'

// Reads the settings and the topic metadata of a producer that is built on librdkafka: the
// `Producer` class of node-rdkafka, or the same class in @confluentinc/kafka-javascript.

/**
 * @typedef {Record<string, unknown>} Config
 * @typedef {{ topics: { name: string, partitions: unknown[] }[] }} Metadata
 * @typedef {(error: unknown, metadata: Metadata) => void} MetadataCallback
 */

/**
 * An error of the client, or one from `clientError`. `isProvisional` marks a missing-topic error
 * that is only a guess, so the request should be retried.
 *
 * @typedef {Error & { code?: number | string, isProvisional?: boolean }} ClientError
 */

/**
 * @typedef {object} Client
 * @property {Config} [globalConfig]
 * @property {Config} [topicConfig]
 * @property {(options: object, callback: MetadataCallback) => void} getMetadata
 */

/**
 * @typedef {object} Limits The limits of a producer. `Infinity` means that there is no limit.
 * @property {number} refresh The milliseconds between two refreshes of a topic's metadata.
 * @property {number} maxAge The milliseconds after which librdkafka drops a topic's cached metadata.
 * @property {number} propagation The milliseconds to wait for a missing topic to appear.
 * @property {number} delivery The milliseconds after which an undelivered record fails.
 * @property {number} records The largest number of queued records.
 * @property {number} bytes The largest total size of the queued records.
 */

/** librdkafka's error codes. Positive codes come from a broker, and negative ones are local. */
const CODES = {
  NO_ERROR: 0,
  UNKNOWN_TOPIC: 3,
  LEADER_NOT_AVAILABLE: 5,
  INCONSISTENT: -149,
  PURGE_QUEUE: -152,
  QUEUE_FULL: -184,
  TIMED_OUT: -185,
  UNKNOWN_PARTITION: -190,
  MSG_TIMED_OUT: -192,
  TRANSPORT: -195,
}

// librdkafka has more aliases and topic settings. These lists cover the ones that this file reads.
const ALIASES = new Map([['delivery.timeout.ms', 'message.timeout.ms']])
const TOPIC_SETTINGS = ['partitioner', 'message.timeout.ms', 'delivery.timeout.ms']

/**
 * Merges configurations into a map of canonical names, as librdkafka does: a topic setting may have
 * the prefix `topic.`, a value may start with spaces, and the last spelling of a setting wins.
 *
 * @param {(Config | undefined)[]} configs
 */
function readSettings(...configs) {
  /** @type {Map<string, string>} */
  const settings = new Map()
  for (const [spelling, value] of configs.flatMap((config) => Object.entries(config ?? {}))) {
    if (typeof value === 'function') continue
    const name = TOPIC_SETTINGS.find((setting) => spelling === `topic.${setting}`) ?? spelling
    settings.set(ALIASES.get(name) ?? name, `${value}`.trimStart())
  }
  return settings
}

/**
 * Returns the value of the setting `partitioner`, or undefined if the configuration has none.
 *
 * @param {Config} config
 */
const partitionerIn = (config) => readSettings(config).get('partitioner')

/**
 * Returns a producer's limits. A setting that is not configured has librdkafka's default.
 *
 * @param {Client} client
 * @returns {Limits}
 */
function limitsOf(client) {
  const settings = readSettings(client.globalConfig, client.topicConfig)
  /** @type {(name: string, defaultValue: number) => number} */
  const getInteger = (name, defaultValue) => parseInteger(settings.get(name)) ?? defaultValue

  // A transactional producer's delivery timeout defaults to its transaction timeout.
  const isTransactional = Boolean(settings.get('transactional.id'))
  const defaultDeliveryMs = isTransactional ? getInteger('transaction.timeout.ms', 60_000) : 300_000
  const refreshMs = getInteger('topic.metadata.refresh.interval.ms', 300_000)
  return {
    refresh: toLimit(refreshMs),
    maxAge: getInteger('metadata.max.age.ms', refreshMs > 0 ? 3 * refreshMs : 900_000),
    propagation: getInteger('topic.metadata.propagation.max.ms', 30_000),
    delivery: toLimit(getInteger('message.timeout.ms', defaultDeliveryMs)),
    records: toLimit(getInteger('queue.buffering.max.messages', 100_000)),
    bytes: toLimit(getInteger('queue.buffering.max.kbytes', 1_048_576)) * 1024,
  }
}

/**
 * Resolves to a topic's partition count, or to 0 if the topic is missing or the client is not
 * authorized to see it. librdkafka updates its metadata from the same response, so it knows every
 * partition that is chosen with this count.
 *
 * @param {Client} client
 * @param {string} topic
 * @param {number} timeout In milliseconds.
 * @returns {Promise<number>}
 */
function requestCount(client, topic, timeout) {
  return new Promise((resolve, reject) => {
    client.getMetadata({ topic, allTopics: false, timeout }, (error, metadata) => {
      if (error) reject(error)
      else resolve(metadata.topics.find(({ name }) => name === topic)?.partitions.length ?? 0)
    })
  })
}

/**
 * Creates an error that looks like one of these clients' own errors.
 *
 * @param {number} code One of `CODES`.
 * @param {string} message
 * @param {object} [fields] Further properties of the error, such as `retriable`.
 * @returns {ClientError}
 */
const clientError = (code, message, fields) => Object.assign(new Error(message), { code }, fields)

/**
 * Parses an integer like C's `strtol` with base 0, as librdkafka does: `0x10` is 16, `010` is 8,
 * and text after the digits is ignored.
 *
 * @param {string | undefined} text
 */
function parseInteger(text) {
  if (text === undefined) return undefined
  const isOctal = /^[+-]?0\d/.test(text)
  // Without a radix, `parseInt` recognizes the prefix `0x`, but not octal.
  return isOctal ? parseInt(text, 8) : parseInt(text)
}

/**
 * Converts a setting to a limit. In librdkafka, 0 and -1 mean that there is no limit.
 *
 * @param {number} setting
 */
const toLimit = (setting) => (setting > 0 ? setting : Infinity)

module.exports = { CODES, clientError, limitsOf, partitionerIn, requestCount }
