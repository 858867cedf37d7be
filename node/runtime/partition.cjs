// @ts-check
'use strict'

// The function `partition`, which gets the partitioner's name with every key.

const native = require('#native')
const { formatted, isObject, refuseOptions } = require('./options.cjs')

const { partition: placeByRow } = native

// To pass a name to the native module and to look it up there takes longer than the hash. So this is
// done once for each name.
/** @type {Map<string | undefined, number>} */
const rows = new Map()

// A version can be written in any number of ways, and memory must stay bounded.
const MOST_NAMES = 1024

/** @type {string | undefined} */
let lastName
let lastRow = native.row(lastName)

/**
 * @param {unknown} key
 * @param {number} partitions
 * @param {any} [partitioner] It can be left out before the options.
 * @param {unknown} [options]
 * @param {unknown} [next]
 * @returns {number | null}
 */
function partition(key, partitions, partitioner, options, next) {
  if (next !== undefined) refuseOptions('partition', next)
  // A getter of the options may call this function again, so they are read before `lastRow` is set.
  if (options !== undefined) return partition(formatted(key, options), partitions, partitioner)
  if (partitioner !== lastName) {
    if (isOptions(partitioner)) return partition(key, partitions, undefined, partitioner)
    lastRow = rows.get(partitioner) ?? addRow(partitioner)
    lastName = partitioner
  }
  return placeByRow(key, partitions, lastRow)
}

/**
 * Options can come from another realm. An object such as the promise of a name has no members either,
 * and must not pass for empty options.
 *
 * @param {unknown} value
 */
function isOptions(value) {
  if (!isObject(value)) return false
  const names = Object.keys(value)
  if (names.length > 0) return names.some((name) => /^key/i.test(name))
  return Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) === null
}

/** @param {string | undefined} name */
function addRow(name) {
  const row = native.row(name)
  if (rows.size === MOST_NAMES) rows.clear()
  rows.set(name, row)
  return row
}

module.exports = { partition }
