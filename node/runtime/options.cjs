// @ts-check
'use strict'

// Makes sure that no function ignores its options. The difficulty is that functions are also passed
// to `map`, which calls them with more arguments than the key.

const native = require('#native')

/**
 * @param {unknown} value
 * @returns {value is object}
 */
const isObject = (value) => typeof value === 'object' && value !== null

/**
 * Whether a function was called as a callback. After its value, it then gets an index or a name, and
 * the collection. From `String.replace` it gets the offset of the match, and the whole text.
 *
 * @param {unknown} value
 * @param {any} position
 * @param {unknown} whole
 */
function isCallback(value, position, whole) {
  if (typeof whole === 'string' && typeof value === 'string' && typeof position === 'number') {
    return position <= whole.length && whole.startsWith(value, position)
  }
  return isObject(whole) && (Symbol.iterator in whole || (!isObject(position) && position in whole))
}

/**
 * Whether an argument was meant as options. `Array.from` passes an index there instead, and a stream
 * its signal. Throws if a name or options come after it.
 *
 * @param {unknown} argument
 * @param {unknown} next The argument after it.
 * @param {unknown} first The function's first argument.
 */
function areOptions(argument, next, first) {
  if (isCallback(first, argument, next)) return false
  if (isObject(next) || typeof next === 'string') {
    const wanted =
      'left out: only partition(key, count, name, options) takes a count and a name with the key'
    native.refuseArgument('the last argument', wanted, next)
  }
  if (argument === undefined || argument === null || typeof argument === 'number') return false
  return !(isObject(argument) && 'signal' in argument) || Object.keys(argument).length > 1
}

/**
 * Returns the bytes of a key in the format that the options name, or else the key.
 *
 * @param {unknown} key
 * @param {unknown} options
 * @param {unknown} [next]
 */
const formatted = (key, options, next) =>
  areOptions(options, next, key) ? native.formattedKey(key, options) : key

/**
 * Throws if a function got options after its last argument.
 *
 * @param {string} name
 * @param {unknown} argument
 * @param {unknown} [next]
 * @param {unknown} [first]
 */
function refuseOptions(name, argument, next, first) {
  if (areOptions(argument, next, first)) {
    native.refuseArgument(
      'options',
      `left out here, since ${name} takes no further argument`,
      argument,
    )
  }
}

/**
 * Returns functions that refuse options after their last argument.
 *
 * @param {Record<string, Function>} functions
 * @param {Record<string, number>} counts How many arguments each function takes, if not one.
 */
function withoutOptions(functions, counts) {
  const strict = Object.entries(functions).map(([name, call]) => {
    const count = counts[name] ?? 1
    // As a method, the function has the name that stack traces show.
    return {
      /** @param {unknown[]} given */
      [name](...given) {
        if (given.length > count) refuseOptions(name, given[count], given[count + 1], given[0])
        return call(...given)
      },
    }
  })
  return Object.assign({}, ...strict)
}

/**
 * Returns a topic or packed keys. Such an object may have members of the caller's own, but a key
 * format that is misspelled or in the wrong place would silently give other partitions.
 *
 * @template T
 * @param {T} object
 * @param {string} [allowed] The spelling with which this object has a key format.
 */
function withoutStrayFormat(object, allowed) {
  const isPlain = isObject(object) && !(Symbol.iterator in object)
  const names = isPlain ? Object.keys(object) : []
  const stray = names.find((name) => /^key_?f/i.test(name) && name !== allowed)
  if (stray === undefined) return object
  const wayOut = allowed ? `write ${allowed}` : 'pass { keyFormat } as the options'
  throw Object.assign(new TypeError(`${stray} has no effect here: ${wayOut}`), { code: 'key_type' })
}

module.exports = {
  formatted,
  isCallback,
  isObject,
  refuseOptions,
  withoutStrayFormat,
  withoutOptions,
}
