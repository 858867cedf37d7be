// @ts-check
'use strict'

// Lets the wrapper for node-rdkafka run the methods of a user's subclass.
//
// A method normally runs with the wrapper as `this`, so that its `this.produce` is ours. That fails
// for a method that uses private members, because only the producer itself has them. Such a method
// runs on the producer, whose `produce` is first redirected to the wrapper. The redirection stays,
// since the method may send later, from a timer or a listener.

const { createWrapper, listMethods } = require('./producer_wrapper.cjs')

/** @typedef {import('./producer_wrapper.cjs').Producer} Producer */
/** @typedef {import('./producer_wrapper.cjs').Methods} Methods */

/**
 * Finds a private member in a method's source, which is the only place where JavaScript shows it.
 * It accepts `this.#sent` and what TypeScript and esbuild compile that to, and rejects `'order #1'`.
 * A method that is missed throws JavaScript's own `TypeError`.
 */
const PRIVATE_ACCESS = /\.#[\p{L}_$]|\b__(classPrivateField|private)(Get|Set|Method|Wrapper)\b/u

/** Accepts the source `(key) => {}`, and rejects `publish(key) {}`. */
const ARROW_FUNCTION = /^(async\s*)?(\(|[\w$]+\s*=>)/
/** Matches what TypeScript and esbuild compile `this.#sent` to. */
const COMPILED_PRIVATE_READ = /\b__\w+Get\)?\(this,[^()]*\)/g
/** Accepts `this.#send(key)`, `this.#queue.push(key)` and `send(this)`, and rejects `this.#sent`. */
const MAY_SEND = /\.produce\b|\bthis[\w$#.?\s]*\(|\bthis\b(?!\s*\.)/

/** @type {WeakMap<Producer, Producer>} The wrapper to which each producer is redirected. */
const wrappers = new WeakMap()
/** @type {WeakMap<Function, Function | undefined>} The method that each redirection replaced. */
const originals = new WeakMap()

/**
 * Creates a wrapper with `methods`, and with an adapter for each method that uses private members.
 *
 * @param {Producer} producer
 * @param {Methods} methods
 */
function wrapSubclass(producer, methods) {
  const adapted = { ...methods }
  for (const [name, method] of listMethods(producer)) {
    if (Object.hasOwn(adapted, name) || !needsAdapter(method)) continue
    const callOriginal = forwardTo(producer, name)
    adapted[name] = (/** @type {unknown[]} */ ...args) => {
      if (wrappers.get(producer) !== wrapper) redirect(producer, wrapper, Reflect.ownKeys(adapted))
      const result = callOriginal(...args)
      return result === producer ? wrapper : result
    }
  }
  const wrapper = createWrapper(producer, adapted)
  return wrapper
}

/**
 * Returns whether a method must run on the redirected producer. An arrow function can always access
 * its private members, so it needs the redirection only to send.
 *
 * @param {Function} method
 */
function needsAdapter(method) {
  const source = String(method)
  if (!PRIVATE_ACCESS.test(source)) return false
  if (!ARROW_FUNCTION.test(source)) return true
  return MAY_SEND.test(source.replace(COMPILED_PRIVATE_READ, 'this.#field'))
}

/**
 * Makes the named methods of the producer call those of the wrapper.
 *
 * @param {Producer} producer
 * @param {Producer} wrapper
 * @param {(string | symbol)[]} names
 */
function redirect(producer, wrapper, names) {
  if (wrappers.has(producer)) {
    const message =
      'a method with private members can use only one wrapper, and this producer has two: ' +
      'call partitioned once, and list the partitioners in topics'
    throw Object.assign(new TypeError(message), { code: 'input' })
  }
  wrappers.set(producer, wrapper)

  for (const name of names) {
    const value = (/** @type {unknown[]} */ ...args) => wrapper[name](...args)
    originals.set(value, producer[name])
    Object.defineProperty(producer, name, { value, writable: true, configurable: true })
  }
}

/**
 * Returns the producer's method, or the one that it had before it was redirected.
 *
 * @param {Producer} producer
 * @param {string | symbol} name
 */
function originalMethod(producer, name) {
  const method = producer[name]
  return originals.has(method) ? originals.get(method) : method
}

/**
 * Returns a function with which the wrapper calls the producer's method.
 *
 * It looks the method up each time, so that a later stub on the producer or its class takes effect.
 * Such a replacement may call the wrapper again, so a nested call gets the initial method.
 *
 * @param {Producer} producer
 * @param {string | symbol} name
 * @param {() => Function} findReplacement Returns what to call after the method has changed.
 */
function forwardTo(producer, name, findReplacement = () => originalMethod(producer, name)) {
  const initial = originalMethod(producer, name)
  let isRunning = false
  return (/** @type {unknown[]} */ ...args) => {
    if (isRunning || producer[name] === initial) return initial.apply(producer, args)
    isRunning = true
    try {
      return findReplacement().apply(producer, args)
    } finally {
      isRunning = false
    }
  }
}

module.exports = { forwardTo, originalMethod, wrapSubclass }
