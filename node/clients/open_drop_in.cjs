// @ts-check
'use strict'

// The setup that all drop-ins share. A drop-in is one of the partitioners in this directory, each
// of which plugs into one Kafka client.

const native = require('#native')
const { refuseMisplacedName } = require('../runtime/options.cjs')

/** @typedef {ReturnType<typeof native.openDropIn>} DropIn One validated partitioner. */

/**
 * @typedef {object} DropIns The partitioners of one producer.
 * @property {[string, DropIn][]} listed Each topic of the option `topics`, with its partitioner.
 * @property {DropIn} unlisted The partitioner of all other topics.
 */

/**
 * @typedef {object} Client Describes the drop-in for one Kafka client.
 * @property {string} [defaultName] The name of the client's default partitioner, for the errors of a
 *   drop-in that cannot see the producer.
 * @property {string} example A call of the drop-in, for errors.
 * @property {boolean} fetchesCounts Whether the drop-in takes a producer and fetches partition
 *   counts itself. It then accepts the option `refreshInterval`, and `topics` without a name.
 */

/** Kafka's rule for topic names. It accepts `orders.eu`, and rejects the pattern `orders.*`. */
const TOPIC_NAME = /^(?!\.\.?$)[\w.-]{1,249}$/

/**
 * Validates the arguments of a drop-in.
 *
 * @param {Client} client
 * @param {any} partitioner The name of the partitioner for the topics that `topics` does not list.
 * @param {any} options
 * @returns {DropIns}
 */
function openDropIns(client, partitioner, options) {
  const topics = options?.topics
  const hasOptionsFirst = client.fetchesCounts
    ? partitioner?.constructor === Object
    : partitioner?.topics !== undefined
  if (hasOptionsFirst || (partitioner === undefined && topics !== undefined)) {
    const message = client.fetchesCounts
      ? 'to change only the listed topics, pass all options as the second argument: ' +
        "setPartitioner(producer, { topics: { orders: 'java' } })"
      : 'with topics, the first argument must name the partitioner of all other topics: ' +
        `the client's default is ${client.defaultName}`
    throw Object.assign(new TypeError(message), { code: 'unknown_partitioner' })
  }

  if (partitioner === undefined) {
    const hint = client.fetchesCounts
      ? "pass { topics: { orders: 'java' } } to change only the listed topics, or a name such as " +
        "'java' to change all of them"
      : `pass a name such as 'java'. The client's default is ${client.defaultName}`
    const message = `a partitioner is required, got undefined: ${hint}`
    throw Object.assign(new TypeError(message), { code: 'unknown_partitioner' })
  }

  refuseMisplacedName(partitioner, client.example)

  /** @param {any} name */
  const open = (name) => native.openDropIn(name, options, client.fetchesCounts)
  const unlisted = open(partitioner)

  /** @type {DropIns['listed']} */
  const listed = []
  for (const [topic, name] of readTopics(topics)) {
    try {
      listed.push([topic, open(name)])
    } catch (/** @type {any} */ error) {
      const message = `topics[${JSON.stringify(topic)}]: ${error.message}`
      throw Object.assign(new error.constructor(message), { code: error.code })
    }
  }
  return { listed, unlisted }
}

/**
 * Returns the entries of the option `topics`, and throws if a key cannot be the name of a topic.
 *
 * @param {any} topics
 * @returns {[string, unknown][]}
 */
function readTopics(topics) {
  if (topics === undefined) return []
  // A Map or a Promise has no entries as an object, so it would silently list no topic.
  if (Object.prototype.toString.call(topics) !== '[object Object]') {
    native.refuseArgument('topics', "a plain object such as { orders: 'java' }", topics)
  }

  const entries = Object.entries(topics)
  for (const [topic] of entries) {
    if (TOPIC_NAME.test(topic)) continue
    const message =
      `topics must have exact topic names, without patterns, got ${JSON.stringify(topic)}: ` +
      'a name has 1 to 249 ASCII letters, digits, dots, underscores or hyphens'
    throw Object.assign(new RangeError(message), { code: 'input' })
  }
  return entries
}

/**
 * Calls `create` for each partitioner, and returns a function that looks up a topic's result.
 *
 * @template T
 * @param {DropIns} dropIns
 * @param {(dropIn: DropIn) => T} create
 * @returns {(topic: string) => T}
 */
function createTopicLookup({ listed, unlisted }, create) {
  const fallback = create(unlisted)
  if (listed.length === 0) return () => fallback

  const byTopic = new Map(listed.map(([topic, dropIn]) => [topic, create(dropIn)]))
  return (topic) => byTopic.get(topic) ?? fallback
}

module.exports = { createTopicLookup, openDropIns }
