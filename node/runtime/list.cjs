// @ts-check
'use strict'

// Reads iterables. A generator may fill one buffer or object again and again, so each value is copied
// before the next one is asked for.

const { isObject } = require('./options.cjs')

/**
 * Converts an iterable to an array, and everything else, including text, to undefined.
 *
 * @param {any} values
 * @param {(value: any) => unknown} copy
 */
function list(values, copy = copyOfKey) {
  if (typeof values !== 'object' || !values?.[Symbol.iterator]) return undefined
  const copies = []
  for (const value of values) copies[copies.length] = copy(value)
  return copies
}

/** @param {any} key */
function copyOfKey(key) {
  const isBytes = ArrayBuffer.isView(key) && Reflect.get(key, Symbol.toStringTag) === 'Uint8Array'
  // A detached array has no bytes. It stays as it is, so that the native module refuses it.
  return isBytes && key.byteLength > 0 ? new Uint8Array(/** @type {Uint8Array} */ (key)) : key
}

/** @param {any} record */
function copyOfRecord(record) {
  if (!isObject(record)) return record
  const { key, partition, offset, timestamp, value } = /** @type {any} */ (record)
  return 'key' in record ? { key: copyOfKey(key), partition, offset, timestamp, value } : record
}

module.exports = { copyOfRecord, list }
