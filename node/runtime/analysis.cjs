// @ts-check
'use strict'

// The topic analysis functions, such as `identify` and `verify`, which `index.d.ts` documents. Each
// one normalizes its overloaded arguments, calls the native module, and converts the JSON result to
// objects with `document`.
//
// `identify`, `splitKeys` and `verify` have two forms. The column form starts with
// `(keys, observed, partitions)`, where `observed` has the partition of each record. The record
// form starts with `(records, partitions)`, so each later argument comes one position earlier.
//
// Most native functions take the JavaScript function `list` as their first argument, and call it to
// convert an iterable to an array.

const native = require('#native')
const { copyRecord, isBytes, list } = require('./list.cjs')
const {
  PLAN_ARGUMENT,
  isObject,
  refuseExtra,
  refuseMisplacedName,
  withoutStrayFormat,
} = require('./options.cjs')

/** @typedef {(...args: any[]) => any} AnalysisFunction `index.d.ts` has the exact types. */

/** @type {typeof native} The native module, or a stub if it was built without these functions. */
const analysis = 'identify' in native ? native : /** @type {any} */ (require('./no_analysis.cjs'))

// Captured at load time, before other code can replace it.
const { entries } = Object

// The analysis reads an object with this field as the bytes whose hex it holds.
const BYTES_TAG = '\0hex'

/** @type {AnalysisFunction} */
function identify(keys, observed, partitions, options) {
  if (isRecordForm(observed, partitions)) {
    refuseExtra('identify', [options])
    const [records, count, userOptions] = [keys, observed, partitions]
    const { keys: keyColumn, observed: partitionColumn, ...metadata } = recordsToColumns(records)
    return identify(keyColumn, partitionColumn, count, withMetadata(userOptions, metadata))
  }
  return JSON.parse(analysis.identify(list, keys, observed, partitions, options))
}

/** @type {AnalysisFunction} */
function splitKeys(keys, observed, partitions, options) {
  if (isRecordForm(observed, partitions)) {
    refuseExtra('splitKeys', [options])
    const [records, count, userOptions] = [keys, observed, partitions]
    const { keys: keyColumn, observed: partitionColumn, ...metadata } = recordsToColumns(records)
    return splitKeys(keyColumn, partitionColumn, count, withMetadata(userOptions, metadata))
  }
  return JSON.parse(analysis.splitKeys(list, keys, observed, partitions, options))
}

/** @type {AnalysisFunction} */
function verify(keys, observed, partitions, partitioner, options) {
  if (isRecordForm(observed, partitions)) {
    refuseExtra('verify', [options])
    const [records, count] = [keys, observed]
    const [name, userOptions] = splitNameAndOptions(partitions, partitioner)
    const columns = recordsToColumns(records)
    // `verify` has no option `tombstones`.
    const metadata = { offsets: columns.offsets, timestamps: columns.timestamps }
    return verify(columns.keys, columns.observed, count, name, withMetadata(userOptions, metadata))
  }
  const [name, userOptions] = splitNameAndOptions(partitioner, options)
  return JSON.parse(analysis.verify(list, keys, observed, partitions, name, userOptions))
}

/** @type {AnalysisFunction} */
function spread(keys, partitions, partitioner, options) {
  const [name, userOptions] = splitNameAndOptions(partitioner, options)
  return JSON.parse(analysis.spread(list, keys, partitions, name, userOptions))
}

/** @type {AnalysisFunction} */
function compare(topics, options) {
  // If `topics` is not iterable, it is passed on unchanged, and the native module rejects it.
  const checkedTopics = list(topics)?.map((topic) => withoutStrayFormat(topic, 'keyFormat'))
  return JSON.parse(analysis.compare(list, checkedTopics ?? topics, options))
}

/** @type {AnalysisFunction} */
function plan(options) {
  if (typeof options === 'number') native.refuseArgument('options', PLAN_ARGUMENT, options)
  return JSON.parse(analysis.plan(list, options))
}

/** @type {AnalysisFunction} */
function explain(key, partitions, options) {
  return JSON.parse(analysis.explain(key, partitions, options))
}

/** @type {AnalysisFunction} */
function chooseKey(events, partitions, partitioner, options) {
  const [name, userOptions] = splitNameAndOptions(partitioner, options)
  // If `events` is not iterable, it is passed on unchanged, and the native module rejects it.
  const jsonEvents = list(events, eventToJson)
  return JSON.parse(analysis.chooseKey(list, jsonEvents ?? events, partitions, name, userOptions))
}

/** @type {AnalysisFunction} */
function keysFor(partitions, partitioner, options) {
  const [name, userOptions] = splitNameAndOptions(partitioner, options)
  refuseMisplacedName(name, "keysFor(6, 'java', { partition: [3] })")
  return JSON.parse(analysis.keysFor(list, partitions, name, userOptions))
}

/** @type {AnalysisFunction} */
function probeKeys(partitions) {
  return JSON.parse(analysis.probeKeys(partitions))
}

/** @type {AnalysisFunction} */
function checkConfig(client, settings, like) {
  return JSON.parse(analysis.checkConfig(list, client, settingsToLines(settings), like))
}

/**
 * Returns whether a function was called as `(records, 6)`, and not as `(keys, observed, 6)`.
 *
 * @param {any} secondArgument
 * @param {any} thirdArgument
 */
function isRecordForm(secondArgument, thirdArgument) {
  return typeof secondArgument !== 'object' && typeof thirdArgument !== 'number'
}

/**
 * Adds the columns that were read from records to the options. Anything but an object of options
 * is passed on unchanged, and the native module rejects it.
 *
 * @param {any} options
 * @param {object} metadata
 */
function withMetadata(options, metadata) {
  const isOptions = isObject(options) && !Array.isArray(options) && !('then' in options)
  return isOptions || options === undefined ? { ...metadata, ...options } : options
}

/**
 * Returns the partitioner's name and the options. If the caller left the name out, the options are
 * in its position.
 *
 * @param {any} partitioner
 * @param {any} options
 * @returns {[any, any]}
 */
function splitNameAndOptions(partitioner, options) {
  const isNameLeftOut = isObject(partitioner) && options === undefined
  return isNameLeftOut ? [undefined, partitioner] : [partitioner, options]
}

/**
 * Converts an iterable of consumed records to one array per field. If `records` is not iterable,
 * every column is undefined, which the native module rejects.
 *
 * @param {any} records
 */
function recordsToColumns(records) {
  // Only an iterator can reuse one object for several records, so those of an array need no copies.
  const rows = list(records, Array.isArray(records) ? (record) => record : copyRecord)
  const first = rows?.[0]
  // If no record has the field `key`, these are probably other objects, which would otherwise all
  // count as records with a null key. `Object()` lets `in` accept a primitive.
  if (isObject(first) && !rows?.some((record) => 'key' in Object(record))) {
    const message = `records must have a key, got one with ${Object.keys(first)}`
    throw Object.assign(new TypeError(message), { code: 'key_type' })
  }

  /** @param {(record: any) => unknown} getField */
  const column = (getField) => rows?.map(getField)
  /** @param {unknown} value kafkajs has offsets and timestamps as strings. */
  const parseIfString = (value) => (typeof value === 'string' ? BigInt(value) : value)
  return {
    keys: column((record) => record.key),
    observed: column((record) => record.partition),
    offsets: column((record) => parseIfString(record.offset)),
    timestamps: column((record) => parseIfString(record.timestamp)),
    // Without the field `value`, it is unknown whether a record is a tombstone.
    tombstones: column(({ value }) => (value === undefined ? undefined : value === null)),
  }
}

/**
 * Serializes an event as JSON. A BigInt, which `JSON.stringify` rejects, becomes a string of
 * digits, and bytes become an object with the field `BYTES_TAG`.
 *
 * @param {any} event
 */
function eventToJson(event) {
  return JSON.stringify(event, function (name, value) {
    // `value` is the result of `toJSON`, which turns a `Buffer` into an ordinary object.
    const original = isObject(value) ? this[name] : value
    if (isBytes(original)) {
      const digits = Array.from(original, (byte) => byte.toString(16).padStart(2, '0'))
      return { [BYTES_TAG]: digits.join('') }
    }
    return typeof value === 'bigint' ? String(value) : value
  })
}

/**
 * Converts a plain object of settings to `name=value` lines. Returns any other value unchanged.
 *
 * @param {any} settings
 */
function settingsToLines(settings) {
  if (typeof settings !== 'object' || settings === null || settings[Symbol.iterator])
    return settings
  return entries(settings).map(([name, value]) => {
    const text = typeof value === 'string' ? value : toLiteral(value, new Set())
    // Without quotes, a value's trailing whitespace would count as the end of the line.
    return /\s$/.test(text) ? `${name}="${text}"` : `${name}=${text}`
  })
}

/**
 * Writes a setting's value with all that is nested in it, as Python's `str` does: `{'a': ['b']}`.
 *
 * @param {any} value
 * @param {Set<object>} seen The objects that are already written, since one may contain itself.
 * @returns {string}
 */
function toLiteral(value, seen) {
  if (typeof value === 'string') return `'${value}'`
  if (!isObject(value)) return String(value)
  if (seen.has(value)) return '...'
  seen.add(value)

  if (Array.isArray(value)) return `[${value.map((item) => toLiteral(item, seen)).join(', ')}]`
  // An object such as a `URL` or a `Buffer` has a text of its own.
  const ownText = typeof value.toString === 'function' ? String(value) : undefined
  if (ownText !== undefined && !ownText.startsWith('[object ')) return ownText

  const allFields = value instanceof Map ? [...value] : entries(value)
  const fields = allFields
    .filter(([, field]) => field !== undefined)
    .map(([name, field]) => `'${name}': ${toLiteral(field, seen)}`)
  // A `kafkaJS` block with only undefined fields selects a partitioner, and an empty one does not.
  if (fields.length === 0 && allFields.length > 0) return '{...}'
  return `{${fields.join(', ')}}`
}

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
