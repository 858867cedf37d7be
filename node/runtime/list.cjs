// @ts-check
'use strict'

// Converts iterables of keys or records to arrays, which the native module can read. A generator
// may reuse one buffer or object for every item, so each item is copied before the next is read.

const { isObject } = require('./options.cjs')

/**
 * Converts an iterable to an array. Returns undefined for any other value, and for a string.
 * Throws for a `Map`, whose items are pairs.
 *
 * @param {any} values
 * @param {(value: any) => unknown} copyItem
 */
function list(values, copyItem = copyKey) {
  if (typeof values !== 'object' || !values?.[Symbol.iterator]) return undefined
  if (values instanceof Map) {
    const message =
      'a Map is not a list: pass map.keys() or map.values(). ' +
      'For the count of each key, spread and plan take the option weights: map.values()'
    throw Object.assign(new TypeError(message), { code: 'key_type' })
  }
  const copies = []
  // Unlike `push`, an assignment uses no method that other code could have replaced.
  for (const value of values) copies[copies.length] = copyItem(value)
  return copies
}

/**
 * Returns whether a value is a `Uint8Array`, such as a `Buffer`. Unlike `instanceof`, the tag also
 * identifies an array from another realm, such as a `vm` context.
 *
 * @param {unknown} value
 * @returns {value is Uint8Array}
 */
function isBytes(value) {
  return ArrayBuffer.isView(value) && Reflect.get(value, Symbol.toStringTag) === 'Uint8Array'
}

/**
 * Copies a key that is a `Uint8Array`, and returns any other key unchanged.
 *
 * @param {any} key
 */
function copyKey(key) {
  // A detached array has length 0. It is not copied, so that the native module can reject it.
  return isBytes(key) && key.byteLength > 0 ? new Uint8Array(key) : key
}

/**
 * Copies the fields of a consumed record that the analysis reads. A value without the field `key`
 * is returned unchanged.
 *
 * @param {any} record
 */
function copyRecord(record) {
  if (!isObject(record)) return record
  const { key, partition, offset, timestamp, value } = /** @type {any} */ (record)
  return 'key' in record ? { key: copyKey(key), partition, offset, timestamp, value } : record
}

module.exports = { copyRecord, isBytes, list }
