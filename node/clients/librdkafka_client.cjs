// @ts-check
'use strict'

// What the wrappers read from a producer of node-rdkafka, or from the same class in
// @confluentinc/kafka-javascript.

/**
 * @typedef {Record<string, unknown>} Config
 * @typedef {{ topics: { name: string, partitions: unknown[] }[] }} Metadata
 * @typedef {Error & { code?: number | string, isProvisional?: boolean }} ClientError
 * @typedef {object} Client
 * @property {Config} [globalConfig]
 * @property {Config} [topicConfig]
 * @property {(options: object, done: (error: unknown, found: Metadata) => void) => void} getMetadata
 */

/** librdkafka's error codes. */
const CODES = {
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

// Only the settings that are read here are listed.
const ALIASES = new Map([['delivery.timeout.ms', 'message.timeout.ms']])
const TOPIC_SETTINGS = ['partitioner', 'message.timeout.ms', 'delivery.timeout.ms']

/**
 * Returns the settings as librdkafka reads them: a topic setting may start with `topic.`, a value
 * may start with spaces, and of several names for one setting the last one counts.
 *
 * @param {(Config | undefined)[]} configs
 */
function readSettings(...configs) {
  /** @type {Map<string, string>} */
  const settings = new Map()
  for (const [given, value] of configs.flatMap((config) => Object.entries(config ?? {}))) {
    const name = TOPIC_SETTINGS.find((known) => given === `topic.${known}`) ?? given
    if (typeof value !== 'function') settings.set(ALIASES.get(name) ?? name, `${value}`.trimStart())
  }
  return settings
}

/**
 * Returns the partitioner that librdkafka uses with this configuration.
 *
 * @param {Config} config
 */
const partitionerIn = (config) => readSettings(config).get('partitioner') ?? 'consistent_random'

/**
 * Returns the client's limits, with librdkafka's defaults. Times are in milliseconds.
 *
 * @param {Client | null | undefined} client
 */
function limitsOf(client) {
  const settings = readSettings(client?.globalConfig, client?.topicConfig)
  /** @type {(name: string, byDefault: number) => number} */
  const read = (name, byDefault) => parseInteger(settings.get(name)) ?? byDefault
  const isTransactional = Boolean(settings.get('transactional.id'))
  const delivery = isTransactional ? read('transaction.timeout.ms', 60_000) : 300_000
  return {
    refresh: limit(read('topic.metadata.refresh.interval.ms', 300_000)),
    propagation: read('topic.metadata.propagation.max.ms', 30_000),
    delivery: limit(read('message.timeout.ms', delivery)),
    records: limit(read('queue.buffering.max.messages', 100_000)),
    bytes: limit(read('queue.buffering.max.kbytes', 1_048_576)) * 1024,
  }
}

/**
 * Resolves to a topic's partition count, or to 0 if the topic is missing or denied. librdkafka
 * learns from the same answer, so it knows every partition that is then chosen.
 *
 * @param {Client} client
 * @param {string} topic
 * @param {number} timeout
 * @returns {Promise<number>}
 */
function requestCount(client, topic, timeout) {
  return new Promise((resolve, reject) => {
    client.getMetadata({ topic, allTopics: false, timeout }, (error, found) => {
      if (error) reject(error)
      else resolve(found.topics.find(({ name }) => name === topic)?.partitions.length ?? 0)
    })
  })
}

/**
 * Makes an error with the members that users of these clients look at.
 *
 * @param {number} code
 * @param {string} message
 * @param {object} [members]
 * @returns {ClientError}
 */
const clientError = (code, message, members) => Object.assign(new Error(message), { code }, members)

/**
 * Reads an integer like C's `strtol` with base 0, as librdkafka does: `0x10` is 16, `010` is 8, and
 * text behind the digits is ignored.
 *
 * @param {string | undefined} text
 */
function parseInteger(text) {
  return text === undefined ? undefined : parseInt(text, /^[+-]?0\d/.test(text) ? 8 : undefined)
}

/** @param {number} setting For librdkafka, 0 and -1 mean that there is no limit. */
const limit = (setting) => (setting > 0 ? setting : Infinity)

module.exports = { CODES, clientError, limitsOf, partitionerIn, requestCount }
