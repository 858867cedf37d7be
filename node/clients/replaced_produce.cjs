// @ts-check
'use strict'

// Handles a replaced or overridden `produce` for `partitioned` of copartition/node-rdkafka. Such a
// method can serialize the key after the wrapper has hashed it, or bypass the wrapper.

const { forwardTo, originalMethod } = require('./producer_subclass.cjs')
const { listMethods } = require('./producer_wrapper.cjs')

/** @typedef {import('./producer_wrapper.cjs').Producer} Producer */

const WARNING =
  "this producer's produce is replaced or overridden. If that changes the key or bypasses the " +
  'result of partitioned(), records go to wrong partitions. Use setPartitioner(producer, ...) ' +
  'instead, which hashes the bytes that are sent.'

/** @type {WeakSet<Function>} The wrappers' own `produce` methods, which need no warning. */
const wrapperMethods = new WeakSet()

/**
 * Returns the function with which a wrapper passes a record on to the producer. Warns once if
 * `produce` is replaced, now or later.
 *
 * A later stub on the class takes effect, but a later replacement on the producer itself does not.
 * It may be a decorator that calls the wrapper, and would then run twice, or forever.
 *
 * @param {Producer} producer
 * @param {string} name The producer's method that takes serialized records.
 * @param {Function} wrapperMethod The wrapper's method of that name.
 */
function forwardProduce(producer, name, wrapperMethod) {
  wrapperMethods.add(wrapperMethod)
  let hasWarned = false
  function warnOnce() {
    if (!hasWarned) process.emitWarning(WARNING, { code: 'replaced_produce' })
    hasWarned = true
  }
  if (isProduceReplaced(producer)) warnOnce()

  const initial = originalMethod(producer, name)
  return forwardTo(producer, name, () => {
    const current = originalMethod(producer, name)
    if (current !== initial && !wrapperMethods.has(current)) warnOnce()
    return current === Object.getPrototypeOf(producer)?.[name] ? current : initial
  })
}

/**
 * Returns whether the producer has a `produce` besides the one of its base class.
 *
 * @param {Producer} producer
 */
function isProduceReplaced(producer) {
  const definitions = new Set()
  for (const [name, method] of listMethods(producer)) {
    if (name === 'produce' && !wrapperMethods.has(method)) definitions.add(method)
  }
  // The constructor of `HighLevelProducer` sets `produce` to this method.
  definitions.delete(producer._modifiedProduce)
  return definitions.size > 1
}

module.exports = { forwardProduce }
