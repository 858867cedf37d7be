// @ts-check
'use strict'

// What the wrappers read from a producer of node-rdkafka, or from the same class in
// @confluentinc/kafka-javascript.

/**
 * @typedef {Record<string, unknown>} Config
 * @typedef {{ topics: { name: string, partitions: unknown[] }[] }} Metadata
 * @typedef {Error & { code?: number | string }} ClientError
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

/**
 * Returns the client's limits, with librdkafka's defaults. Times are in milliseconds.
 *
 * @param {Client | null | undefined} client
 */
function limitsOf(client) {
  const config = { ...client?.globalConfig, ...client?.topicConfig }
  const inTransactions = config['transactional.id'] && (config['transaction.timeout.ms'] ?? 60_000)
  const delivery = config['message.timeout.ms'] ?? config['delivery.timeout.ms'] ?? inTransactions
  return {
    refresh: limit(config['topic.metadata.refresh.interval.ms'] ?? 300_000),
    propagation: Number(config['topic.metadata.propagation.max.ms'] ?? 30_000),
    delivery: limit(delivery ?? 300_000),
    records: limit(config['queue.buffering.max.messages'] ?? 100_000),
    bytes: limit(config['queue.buffering.max.kbytes'] ?? 1_048_576) * 1024,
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

/** @param {unknown} setting For librdkafka, 0 and -1 mean that there is no limit. */
const limit = (setting) => (Number(setting) > 0 ? Number(setting) : Infinity)

module.exports = { CODES, clientError, limitsOf, requestCount }
