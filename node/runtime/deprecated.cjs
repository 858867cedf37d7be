// @ts-check
'use strict'

// The deprecated functions, members and options, which programs still use.

const native = require('#native')

// Stored before other code can replace it.
const { defineProperty } = Object

/** @type {Record<string, (of: any) => unknown>} */
const MEMBERS = {
  missingKey: (of) => native.deprecatedPolicy(of.nullKey),
  missingKeyDiffers: (of) => of.nullKeyDiffers?.map(native.deprecatedPolicy) ?? null,
  unkeyed: (of) => of.unassigned,
}

/**
 * Adds a deprecated member. It is not enumerable, so that printing the object does not show it.
 *
 * @template {object} T
 * @param {T} object
 * @param {string} name
 */
function withMember(object, name) {
  const descriptor = {
    __proto__: null,
    get() {
      return MEMBERS[name](this)
    },
  }
  return defineProperty(object, name, descriptor)
}

/**
 * Renames the option `unkeyed`. Together with `unassigned` it stays, and is refused.
 *
 * @param {any} options
 */
function withUnassigned(options) {
  if (!isObject(options) || !('unkeyed' in options)) return options
  const { unkeyed, unassigned, ...others } = options
  return unassigned === undefined ? { ...others, unassigned: unkeyed } : options
}

/**
 * Returns the deprecated functions.
 *
 * @param {Record<string, (...given: any[]) => unknown>} current
 * @returns {Record<string, (...given: any[]) => unknown>}
 */
const functions = ({ checkConfig, plan, splitKeys }) => ({
  doctor: checkConfig,
  // `plan` finds the partitioner in the records, and `moves` does not.
  moves: (options) =>
    plan(
      isObject(options) && options.partitioner === undefined
        ? { ...options, partitioner: 'java' }
        : options,
    ),
  split(keys, observed, partitions, options) {
    if (!isObject(options)) return splitKeys(keys, observed, partitions, options)
    const { labels: _, ...others } = options
    return splitKeys(keys, observed, partitions, others)
  },
})

/** @param {unknown} value */
const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value)

module.exports = { functions, withMember, withUnassigned }
