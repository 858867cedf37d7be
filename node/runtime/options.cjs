// @ts-check
'use strict'

// Ensures that a function uses each argument or refuses it, because an ignored partition count, name
// or option would give wrong partitions. Only the index and the array from `keys.map` are ignored.

const native = require('#native')

const PLAN_ARGUMENT = 'one object, as in plan({ partitions: 6, to: 8, keys })'
const KEY_ALONE =
  'left out: pass only the key, as in (key) => p.partition(key). ' +
  'Only partition(key, count, name, options) takes a count and a name'

/**
 * @param {unknown} value
 * @returns {value is object}
 */
const isObject = (value) => typeof value === 'object' && value !== null

/**
 * Returns whether the arguments after the first are those that `keys.map(murmur2)` adds.
 *
 * @param {unknown} index
 * @param {unknown} array
 */
const isFromMap = (index, array) => typeof index === 'number' && Array.isArray(array)

/**
 * Throws if a function got an argument after its last parameter.
 *
 * @param {string} functionName
 * @param {unknown[]} extras The arguments that the function has no parameter for.
 */
function refuseExtra(functionName, extras) {
  const extra = extras.find((argument) => argument !== undefined)
  if (extra === undefined) return
  const takes = functionName === 'plan' ? PLAN_ARGUMENT : 'no further argument'
  native.refuseArgument(
    'the last argument',
    `left out, since ${functionName} takes ${takes}`,
    extra,
  )
}

/**
 * Reads the arguments of a function that takes one key and its options. Returns the key's bytes in
 * the format `options.keyFormat`, or the key unchanged if there is none.
 *
 * @param {string} functionName
 * @param {unknown} key
 * @param {unknown} options
 * @param {unknown[]} extras The arguments after the options.
 */
function formatted(functionName, key, options, extras) {
  if (extras.length === 1 && isFromMap(options, extras[0])) return key
  if (typeof options === 'number') native.refuseArgument('the second argument', KEY_ALONE, options)
  if (extras.length > 0) refuseExtra(functionName, extras)
  return options === undefined ? key : native.formattedKey(key, options)
}

/**
 * Wraps each function, so that it throws if it gets more arguments than it declares parameters.
 *
 * @template {Record<string, Function>} T
 * @param {T} functions
 * @returns {T}
 */
function withArity(functions) {
  const wrappers = Object.entries(functions).map(([name, original]) => ({
    /** @param {unknown[]} args The method syntax keeps the name, which stack traces show. */
    [name](...args) {
      const isMapped = original.length === 1 && args.length === 3 && isFromMap(args[1], args[2])
      if (args.length > original.length && !isMapped) refuseExtra(name, args.slice(original.length))
      return original(...args)
    },
  }))
  return Object.assign({}, ...wrappers)
}

/**
 * Returns a topic object or a packed column unchanged, but throws if it has a property that looks
 * like a key format and would be ignored, such as `key_format` or `keyFromat`.
 *
 * Other unknown properties, such as `keyCount`, are allowed, because the caller may store its own
 * data in these objects.
 *
 * @template T
 * @param {T} object
 * @param {string} [allowedName] The property that holds this object's key format, if it has one.
 */
function withoutStrayFormat(object, allowedName) {
  const isPlainObject = isObject(object) && !(Symbol.iterator in object)
  const names = isPlainObject ? Object.keys(object) : []
  // The pattern matches names that start with `keyf` or `key_f`, in any case.
  const strayName = names.find((name) => /^key_?f/i.test(name) && name !== allowedName)
  if (strayName === undefined) return object

  const hint = allowedName ? `write ${allowedName}` : 'pass { keyFormat } as the options'
  const message = `${strayName} has no effect here: ${hint}`
  throw Object.assign(new TypeError(message), { code: 'key_type' })
}

module.exports = { PLAN_ARGUMENT, formatted, isObject, refuseExtra, withArity, withoutStrayFormat }
