// @ts-check
'use strict'

// The functions that check a topic. They sort out their optional arguments, and call the native module.

const native = require('#native')
const deprecated = require('./deprecated.cjs')
const { document } = require('./document.cjs')
const { copyOfRecord, list } = require('./list.cjs')
const { isObject, withoutStrayFormat } = require('./options.cjs')

/** @typedef {(...given: any[]) => any} Check Its exact types are in index.d.ts. */

/** @type {typeof native} */
const analysis = 'identify' in native ? native : /** @type {any} */ (require('./no_analysis.cjs'))

// It is stored before other code can replace it.
const { entries } = Object

/** @type {Check} */
function identify(keys, observed, partitions, options) {
  if (areRecords(observed, partitions)) {
    const { keys: of, observed: at, ...log } = columns(keys)
    return identify(of, at, observed, { ...log, ...partitions })
  }
  return document(analysis.identify(list, keys, observed, partitions, options))
}

/** @type {Check} */
function splitKeys(keys, observed, partitions, options) {
  if (areRecords(observed, partitions)) {
    const { keys: of, observed: at, ...log } = columns(keys)
    return splitKeys(of, at, observed, { ...log, ...partitions })
  }
  return document(analysis.splitKeys(list, keys, observed, partitions, options))
}

/** @type {Check} */
function verify(keys, observed, partitions, partitioner, options) {
  if (areRecords(observed, partitions)) {
    const { keys: of, observed: at, tombstones: _, ...log } = columns(keys)
    const [by, others] = named(partitions, partitioner)
    return verify(of, at, observed, by, { ...log, ...others })
  }
  return document(analysis.verify(list, keys, observed, partitions, ...named(partitioner, options)))
}

/** @type {Check} */
function spread(keys, partitions, partitioner, options) {
  const [by, others] = named(partitioner, options)
  return document(analysis.spread(list, keys, partitions, by, deprecated.withUnassigned(others)))
}

/** @type {Check} */
function compare(topics, options) {
  const checked = list(topics)?.map((topic) => withoutStrayFormat(topic, 'keyFormat'))
  return document(analysis.compare(list, checked ?? topics, options))
}

/** @type {Check} */
function plan(options) {
  return document(analysis.plan(list, options))
}

/** @type {Check} */
function explain(key, partitions, options) {
  return document(analysis.explain(key, partitions, options))
}

/** @type {Check} */
function chooseKey(events, partitions, options) {
  return document(analysis.chooseKey(list, list(events, json) ?? events, partitions, options))
}

/** @type {Check} */
function keysFor(partitions, partitioner, options) {
  return document(analysis.keysFor(list, partitions, ...named(partitioner, options)))
}

/** @type {Check} */
function probeKeys(partitions) {
  return document(analysis.probeKeys(partitions))
}

/** @type {Check} */
function checkConfig(client, settings, like) {
  return document(analysis.checkConfig(list, client, written(settings), like))
}

/**
 * Whether a function was called with records and their partition count, not with two columns.
 *
 * @param {any} observed
 * @param {any} partitions
 */
const areRecords = (observed, partitions) =>
  typeof observed !== 'object' && typeof partitions !== 'number'

/**
 * The partitioner and the options. The partitioner can be left out.
 *
 * @param {any} partitioner
 * @param {any} options
 * @returns {[any, any]}
 */
const named = (partitioner, options) =>
  typeof partitioner === 'object' && partitioner !== null && options === undefined
    ? [undefined, partitioner]
    : [partitioner, options]

/**
 * Makes columns of records. kafkajs has offsets and timestamps as text.
 *
 * @param {any} records
 */
function columns(records) {
  const all = list(records, copyOfRecord)
  const first = all?.[0]
  if (isObject(first) && !all?.some((record) => 'key' in Object(record))) {
    const why = `records must have a key, got one with ${Object.keys(first)}`
    throw Object.assign(new TypeError(why), { code: 'key_type' })
  }
  /** @param {(record: any) => unknown} read */
  const column = (read) => all?.map(read)
  /** @param {unknown} value */
  const long = (value) => (typeof value === 'string' ? BigInt(value) : value)
  return {
    keys: column((record) => record.key),
    observed: column((record) => record.partition),
    offsets: column((record) => long(record.offset)),
    timestamps: column((record) => long(record.timestamp)),
    tombstones: column(({ value }) => (value === undefined ? undefined : value === null)),
  }
}

/**
 * Writes an event as JSON, with BigInts as numbers.
 *
 * @param {any} event
 */
const json = (event) =>
  JSON.stringify(event, (_, value) => (typeof value === 'bigint' ? String(value) : value))

/**
 * Writes an object of settings as lines of a properties file.
 *
 * @param {any} settings
 */
const written = (settings) =>
  typeof settings === 'object' && settings && !settings[Symbol.iterator]
    ? entries(settings).map(([name, value]) => `${name}=${value}`)
    : settings

module.exports = {
  identify,
  splitKeys,
  verify,
  spread,
  compare,
  plan,
  explain,
  chooseKey,
  keysFor,
  probeKeys,
  checkConfig,
}
