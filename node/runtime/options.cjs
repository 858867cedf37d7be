// @ts-check
'use strict'

// Makes sure that no function ignores its options. The difficulty is that functions are also passed
// to `map`, which calls them with more arguments than the key.

const native = require('#native')

/**
 * Whether an argument was meant as options. A callback gets an index there instead, or a name and
 * then the collection, or from a stream its signal.
 *
 * @param {unknown} argument
 * @param {unknown} next The argument after it.
 */
function areOptions(argument, next) {
  if (argument === undefined || argument === null || typeof argument === 'number') return false
  if (typeof argument === 'object' && 'signal' in argument) return Object.keys(argument).length > 1
  return typeof next !== 'object' || next === null
}

/**
 * Returns the bytes of a key in the format that the options name, or else the key.
 *
 * @param {unknown} key
 * @param {unknown} options
 * @param {unknown} [next]
 */
const formatted = (key, options, next) =>
  areOptions(options, next) ? native.formattedKey(key, options) : key

/**
 * Throws if a function that takes no options got some after its arguments.
 *
 * @param {string} name
 * @param {unknown} argument
 * @param {unknown} [next]
 */
function refuseOptions(name, argument, next) {
  if (areOptions(argument, next)) {
    native.refuseArgument('options', `left out, since ${name} takes none`, argument)
  }
}

/**
 * Returns functions that refuse options.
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
        if (given.length > count) refuseOptions(name, given[count], given[count + 1])
        return call(...given)
      },
    }
  })
  return Object.assign({}, ...strict)
}

module.exports = { formatted, refuseOptions, withoutOptions }
