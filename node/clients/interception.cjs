// @ts-check
'use strict'

// Gives `setPartitioner` access to the inside of a producer of node-rdkafka or
// @confluentinc/kafka-javascript. Only single producers are changed, and never their classes.
//
// In both packages, a `Producer` keeps its C++ object, the "native client", in the private member
// `_client`, also across reconnects. Every record passes through that object's `produce` with its
// final key, whichever subclass, decorator or stream has sent it.

/** @typedef {Record<string | symbol, any>} Producer */

/** Marks a producer that has a partitioner. All copies of this package share the symbol. */
const CLAIMED = Symbol.for('copartition.claimed')

/**
 * Returns the native client of a `Producer` or a `HighLevelProducer`, or throws if it has none.
 *
 * @param {Producer} producer
 * @returns {Producer}
 */
function getNativeClient(producer) {
  if (typeof producer._client?.produce !== 'function') throw missingMemberError('_client.produce')
  return producer._client
}

/**
 * Creates the error for a producer that lacks one of the real clients' private members.
 *
 * @param {string} member
 */
function missingMemberError(member) {
  const message =
    `setPartitioner needs the client's private member ${member}, which this producer lacks. ` +
    'It is tested with node-rdkafka 3.6.1 and @confluentinc/kafka-javascript 1.11.1. ' +
    "Pass the client's own producer, and do not call setPartitioner on a test double"
  return Object.assign(new TypeError(message), { code: 'key_type' })
}

/**
 * Marks a producer as set up. Throws if it already is, because two partitioners would then compete
 * for its records.
 *
 * @param {Producer} producer
 */
function claimProducer(producer) {
  if (producer[CLAIMED]) {
    const message =
      'setPartitioner has already been called for this producer: call it once, ' +
      "and list each topic's partitioner in topics"
    throw Object.assign(new TypeError(message), { code: 'input' })
  }
  Object.defineProperty(producer, CLAIMED, { value: true, configurable: true })
}

/**
 * Routes the calls of an object's method through `interceptor`, if the object has that method.
 * An inherited method is looked up at each call, so that a tracer can still patch the class.
 *
 * @param {Producer} object
 * @param {string} name
 * @param {(callOriginal: (...args: any[]) => any, ...args: any[]) => unknown} interceptor
 */
function interceptMethod(object, name, interceptor) {
  if (typeof object[name] !== 'function') return

  const ownMethod = Object.hasOwn(object, name) ? object[name] : undefined
  /**
   * The original gets the caller's `this`, because `object` may be a proxy without private fields.
   *
   * @this {unknown}
   * @param {unknown[]} args
   */
  function intercepted(...args) {
    const original = ownMethod ?? Object.getPrototypeOf(object)[name]
    return interceptor(original.bind(this), ...args)
  }
  defineMethod(object, name, intercepted)
}

/**
 * Intercepts a method like `interceptMethod`, and keeps its properties readable, such as the calls
 * that a test's spy has recorded.
 *
 * @param {Producer} object
 * @param {string} name
 * @param {Parameters<typeof interceptMethod>[2]} interceptor
 */
function interceptKeepingSpy(object, name, interceptor) {
  // A test double may create the method when it is first read, so read it before `hasOwn`.
  const method = object[name]
  if (typeof method !== 'function') return

  const isOwn = Object.hasOwn(object, name)
  const findOriginal = () =>
    isOwn ? method : (Reflect.get(Object.getPrototypeOf(object) ?? {}, name, object) ?? method)
  const value = new Proxy(method, {
    get: (_, key) => findOriginal()[key],
    apply: (_, self, args) =>
      interceptor((...rest) => Reflect.apply(findOriginal(), self, rest), ...args),
  })
  const descriptor = isOwn ? { value } : { value, writable: true, configurable: true }
  // Unlike `Object.defineProperty`, this accepts a frozen test double.
  Reflect.defineProperty(object, name, descriptor)
}

/**
 * Adds or replaces a method of one object. Like a class's method, an added one is not enumerable.
 *
 * @param {Producer} object
 * @param {string} name
 * @param {(...args: any[]) => unknown} method
 */
function defineMethod(object, name, method) {
  Object.defineProperty(object, name, { value: method, writable: true, configurable: true })
}

module.exports = {
  claimProducer,
  defineMethod,
  getNativeClient,
  interceptKeepingSpy,
  interceptMethod,
  missingMemberError,
}
