// @ts-check
'use strict'

// Ensures that a function uses each argument or refuses it, because an ignored partition count, name
// or option would give wrong partitions. Only the index and the array from `keys.map` are ignored.

const native = require('#native')

const PLAN_ARGUMENT = 'one object, as in plan({ partitions: 6, to: 8, keys })'
const KEY_ALONE =
  'left out: pass only the key, as in (key) => p.partition(key). ' +
  'Only partition(key, count, name, options) takes a count and a name'

// Captured at load time, before other code can replace it.
const { isArray } = Array

/** @type {Map<unknown, number>} The number by which the native module knows each key format. */
const FORMAT_INDICES = new Map(native.keyFormats().map((name, index) => [name, index]))

// Most programs use one format, and comparing its name is faster than looking it up.
/** @type {unknown} */
let lastFormatName
/** @type {number | undefined} */
let lastFormatIndex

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
const isFromMap = (index, array) => typeof index === 'number' && isArray(array)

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
 * Throws if the name of a partitioner is a number or a plain object, which suggests that the caller
 * has guessed the order or the form of the arguments.
 *
 * @param {unknown} name
 * @param {string} example A call that works.
 */
function refuseMisplacedName(name, example) {
  const isPlainObject = isObject(name) && name.constructor === Object
  if (typeof name !== 'number' && !isPlainObject) return
  const message = `partitioner must be a string, got ${typeof name}: pass the arguments as in ${example}`
  throw Object.assign(new TypeError(message), { code: 'unknown_partitioner' })
}

/**
 * Throws for a method of `Partitioner` that was called without its object, as in
 * `keys.map(p.partition)`.
 *
 * @param {string} methodName
 * @returns {never}
 */
function refuseUnbound(methodName) {
  const message = `${methodName} was called without its Partitioner: write (key) => p.${methodName}(key)`
  throw Object.assign(new TypeError(message), { code: 'key_type' })
}

/**
 * Reads the arguments that follow the key in a function that takes one key and its options. Returns
 * the index of the format `options.keyFormat`, or undefined if there is none.
 *
 * @param {string} functionName
 * @param {unknown} options
 * @param {unknown[]} extras The arguments after the options.
 */
function readKeyArguments(functionName, options, extras) {
  if (extras.length === 1 && isFromMap(options, extras[0])) return undefined
  if (typeof options === 'number') native.refuseArgument('the second argument', KEY_ALONE, options)
  if (extras.length > 0) refuseExtra(functionName, extras)
  return readKeyFormat(options)
}

/**
 * Validates options that may have only `keyFormat`. Returns the index of that format, or undefined
 * if there is none.
 *
 * @param {unknown} options
 */
function readKeyFormat(options) {
  if (options === undefined) return undefined
  return findOnlyKeyFormat(options) ?? native.readKeyFormat(options) ?? undefined
}

/**
 * Returns the index of the key format if the options are a valid `keyFormat` and nothing else.
 * Otherwise it returns undefined, and the native module must validate them, which is far slower.
 *
 * @param {any} options
 */
function findOnlyKeyFormat(options) {
  if (!isObject(options) || isArray(options) || 'then' in options) return undefined
  for (const name in options) {
    if (name !== 'keyFormat') return undefined
  }

  const { keyFormat } = /** @type {{ keyFormat?: unknown }} */ (options)
  if (keyFormat !== lastFormatName) {
    lastFormatIndex = FORMAT_INDICES.get(keyFormat)
    lastFormatName = keyFormat
  }
  return lastFormatIndex
}

/**
 * Wraps each function, so that it throws if it gets more arguments than it declares parameters.
 *
 * @template {Record<string, Function>} T
 * @param {T} functions
 * @returns {T}
 */
function withArity(functions) {
  const wrappers = Object.entries(functions).map(([name, original]) => {
    const arity = original.length
    return {
      /** @param {unknown[]} args The method syntax keeps the name, which stack traces show. */
      [name](...args) {
        if (args.length > arity) {
          const isMapped = arity === 1 && args.length === 3 && isFromMap(args[1], args[2])
          if (!isMapped) refuseExtra(name, args.slice(arity))
        }
        return original(...args)
      },
    }
  })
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

module.exports = {
  PLAN_ARGUMENT,
  findOnlyKeyFormat,
  isObject,
  readKeyArguments,
  readKeyFormat,
  refuseExtra,
  refuseMisplacedName,
  refuseUnbound,
  withArity,
  withoutStrayFormat,
}
