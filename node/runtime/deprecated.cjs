// @ts-check
'use strict'

// Implements the package's deprecated functions, fields and options in terms of their replacements,
// so that programs that still use them keep working.

const native = require('#native')

// Captured at load time, before other code can replace it.
const { defineProperty } = Object

/**
 * Computes each deprecated field from the field that replaces it.
 *
 * `native.deprecatedPolicy` converts the name of a null-key policy to its deprecated spelling. A
 * strategy for unassigned records gets a prefix, so `sticky` becomes `unkeyed:sticky`. Other names,
 * such as `refused`, stay unchanged.
 *
 * @type {Record<string, (object: any) => unknown>}
 */
const DEPRECATED_FIELDS = {
  missingKey: (object) => native.deprecatedPolicy(object.nullKey),
  missingKeyDiffers: (object) => object.nullKeyDiffers?.map(native.deprecatedPolicy) ?? null,
  unkeyed: (object) => object.unassigned,
}

/**
 * Adds a deprecated field to an object as a getter, and returns the object. The field is not
 * enumerable, so printing the object does not show it.
 *
 * @template {object} T
 * @param {T} object
 * @param {string} name A key of `DEPRECATED_FIELDS`.
 */
function withMember(object, name) {
  const descriptor = {
    // Without a prototype, the descriptor cannot inherit properties added to `Object.prototype`.
    __proto__: null,
    get() {
      return DEPRECATED_FIELDS[name](this)
    },
  }
  return defineProperty(object, name, descriptor)
}

/**
 * Returns the options with the deprecated `unkeyed` renamed to `unassigned`. If both are set, the
 * options stay unchanged, and the native module rejects `unkeyed` as unknown.
 *
 * @param {any} options
 */
function withUnassigned(options) {
  if (!isNonArrayObject(options) || !('unkeyed' in options)) return options
  const { unkeyed, unassigned, ...otherOptions } = options
  return unassigned === undefined ? { ...otherOptions, unassigned: unkeyed } : options
}

/** The drop-ins that have warned about a missing partitioner name. */
const warnedClients = new Set()

/**
 * Returns the partitioner of a drop-in that was given no name, and warns once for each client.
 * Throws for a drop-in without `formatCall`, which has always required a name or `topics`.
 *
 * @param {{ formatCall?(name: string): string, defaultName: string }} client
 */
function defaultPartitioner(client) {
  if (!client.formatCall) {
    const message =
      "a partitioner is required: pass { topics: { orders: 'java' } } to change only the listed " +
      "topics, or a name such as 'java' to change all of them"
    throw Object.assign(new TypeError(message), { code: 'unknown_partitioner' })
  }
  if (!warnedClients.has(client)) {
    warnedClients.add(client)
    const message =
      "copartition got no partitioner name, and uses Java's partitioner. " +
      `To keep these partitions, write ${client.formatCall('java')}. ` +
      `The client's default is ${client.defaultName}.`
    // Hosts of the WebAssembly build may have no `process`.
    if (typeof globalThis.process?.emitWarning === 'function') {
      process.emitWarning(message, 'DeprecationWarning', 'missing_partitioner')
    } else {
      console.warn(message)
    }
  }
  return 'java'
}

/**
 * Returns the deprecated functions `doctor`, `moves` and `split`, which `index.cjs` exports. It
 * passes in their replacements: `checkConfig`, `plan` and `splitKeys`.
 *
 * @param {Record<string, (...args: any[]) => unknown>} replacements
 * @returns {Record<string, (...args: any[]) => unknown>}
 */
const functions = ({ checkConfig, plan, splitKeys }) => ({
  doctor: checkConfig,

  // Without the option `partitioner`, `plan` infers it from the records, but `moves` assumes Java.
  moves: (options) => {
    const needsDefault = isNonArrayObject(options) && options.partitioner === undefined
    return plan(needsDefault ? { ...options, partitioner: 'java' } : options)
  },

  // `split` accepts the option `labels`, which `splitKeys` would reject.
  split(keys, observed, partitions, options) {
    if (!isNonArrayObject(options)) return splitKeys(keys, observed, partitions, options)
    const { labels: _, ...otherOptions } = options
    return splitKeys(keys, observed, partitions, otherOptions)
  },
})

/** @param {unknown} value */
function isNonArrayObject(value) {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

module.exports = { defaultPartitioner, functions, withMember, withUnassigned }
