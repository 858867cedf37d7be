// @ts-check
'use strict'

// Ensures that no function of the package silently ignores options, which could give wrong
// partitions. An options argument is either used or rejected.
//
// Not every extra argument can be rejected, because the functions are also used as callbacks:
// `keys.map(murmur2)` calls `murmur2(key, index, keys)`. This file tells the two cases apart.

const native = require('#native')

const EXPECTED_AFTER_KEY =
  'left out: only partition(key, count, name, options) takes a count and a name with the key'

const PLAN_ARGUMENT = 'one object, as in plan({ partitions: 6, to: 8, keys })'

/**
 * @param {unknown} value
 * @returns {value is object}
 */
const isObject = (value) => typeof value === 'object' && value !== null

/**
 * Returns whether three arguments look like those that a callback gets.
 *
 * `map` and similar functions pass an index or a property name, and then the collection.
 * `String.replace` passes the offset of the match, and then the whole string. For example,
 * `('a', 0, ['a'])` and `('b', 1, 'ab')` look like callback arguments, but `('a', 6, 'java')` does
 * not.
 *
 * @param {unknown} value
 * @param {any} position
 * @param {unknown} collection
 */
function isCallback(value, position, collection) {
  if (typeof collection === 'string' && typeof value === 'string' && typeof position === 'number') {
    return position <= collection.length && collection.startsWith(value, position)
  }
  if (!isObject(collection)) return false
  // The collection is an iterable, or an object that has the property whose name is in `position`.
  return Symbol.iterator in collection || (!isObject(position) && position in collection)
}

/**
 * Returns whether the caller meant an argument as options, such as `{ keyFormat: 'hex' }`. Throws
 * if a string or an object follows it, since that would be ignored.
 *
 * @param {unknown} argument
 * @param {unknown} nextArgument
 * @param {unknown} firstArgument The first argument of the call.
 * @param {string} expected What the error says that the following argument must be.
 */
function isMeantAsOptions(argument, nextArgument, firstArgument, expected) {
  if (isCallback(firstArgument, argument, nextArgument)) return false
  if (isObject(nextArgument) || typeof nextArgument === 'string') {
    native.refuseArgument('the last argument', expected, nextArgument)
  }

  // `Array.from` passes an index to its callback, and a stream's `map` passes `{ signal }`.
  if (argument === undefined || argument === null || typeof argument === 'number') return false
  const isFromStream =
    isObject(argument) && 'signal' in argument && Object.keys(argument).length <= 1
  return !isFromStream
}

/**
 * Returns the key's bytes in the format `options.keyFormat`, or the key unchanged if there is none.
 *
 * @param {unknown} key
 * @param {unknown} options
 * @param {unknown} [nextArgument] The argument after the options.
 */
const formatted = (key, options, nextArgument) =>
  isMeantAsOptions(options, nextArgument, key, EXPECTED_AFTER_KEY)
    ? native.formattedKey(key, options)
    : key

/**
 * Throws if a function got options after its last parameter.
 *
 * @param {string} functionName
 * @param {unknown} extraArgument The first argument that the function has no parameter for.
 * @param {unknown} [nextArgument]
 * @param {unknown} [firstArgument] The first argument of the call.
 */
function refuseOptions(functionName, extraArgument, nextArgument, firstArgument) {
  const parameters = functionName === 'plan' ? PLAN_ARGUMENT : 'no further argument'
  const expected = `left out here, since ${functionName} takes ${parameters}`
  if (isMeantAsOptions(extraArgument, nextArgument, firstArgument, expected)) {
    native.refuseArgument('options', expected, extraArgument)
  }
}

/**
 * Wraps each function, so that it throws if it gets options after its last parameter.
 *
 * @param {Record<string, Function>} functions
 * @param {Record<string, number>} arities The number of parameters of each function. The default
 *   is 1.
 */
function withoutOptions(functions, arities) {
  const wrappers = Object.entries(functions).map(([name, original]) => {
    const arity = arities[name] ?? 1
    // The method syntax gives the wrapper the original's name, which stack traces show.
    return {
      /** @param {unknown[]} args */
      [name](...args) {
        if (args.length > arity) refuseOptions(name, args[arity], args[arity + 1], args[0])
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
  formatted,
  isCallback,
  isObject,
  refuseOptions,
  withoutStrayFormat,
  withoutOptions,
}
