// @ts-check
'use strict'

// Creates the result of `partitioned`: an object that behaves like the producer, except for the
// methods that choose partitions.

/** @typedef {Record<string | symbol, any>} Producer */
/** @typedef {Record<string | symbol, Function>} Methods */

/**
 * Returns a proxy that has `methods` as its own properties, and shares all others with `producer`.
 *
 * A spy or a decorator can replace one of `methods` without changing the producer's method of that
 * name, which ours calls. Deleting the replacement restores our method, as if it were inherited.
 *
 * @param {Producer} producer
 * @param {Methods} methods
 * @returns {Producer}
 */
function createWrapper(producer, methods) {
  const own = Object.create(null)
  /** @param {string | symbol} name */
  const ownerOf = (name) => (name in own ? own : producer)

  /** @param {string | symbol} name */
  function restore(name) {
    const enumerable = Object.prototype.propertyIsEnumerable.call(producer, name)
    const descriptor = { value: methods[name], enumerable, writable: true, configurable: true }
    return Reflect.defineProperty(own, name, descriptor)
  }
  for (const name of Reflect.ownKeys(methods)) restore(name)

  /** @type {Producer} */
  const wrapper = new Proxy(producer, {
    get: (_, name) => own[name] ?? ownerOf(name)[name],
    ownKeys() {
      // A proxy may not report additional properties for a frozen or sealed target.
      const added = Object.isExtensible(producer) ? Reflect.ownKeys(own) : []
      return [...new Set([...Reflect.ownKeys(producer), ...added])]
    },
    has: (_, name) => name in ownerOf(name),
    set(_, name, value, receiver) {
      // The receiver is another object if that object inherits from the wrapper.
      const owner = ownerOf(name)
      return Reflect.set(owner, name, value, receiver === wrapper ? owner : receiver)
    },
    getOwnPropertyDescriptor: (_, name) => Reflect.getOwnPropertyDescriptor(ownerOf(name), name),
    defineProperty: (_, name, descriptor) =>
      Reflect.defineProperty(ownerOf(name), name, descriptor),
    deleteProperty: (_, name) =>
      name in own ? restore(name) : Reflect.deleteProperty(producer, name),
  })
  return wrapper
}

/**
 * Returns a function for each of the producer's methods, which calls it with the producer itself as
 * `this`. A proxy has no access to the private fields of its target.
 *
 * @param {Producer} producer
 */
function bindMethods(producer) {
  /** @type {Methods} */
  const methods = {}
  for (const [name] of listMethods(producer)) {
    methods[name] = (/** @type {unknown[]} */ ...args) => producer[name](...args)
  }
  return methods
}

/**
 * Yields the producer's own and inherited methods, including overridden ones, but not those that
 * every object has.
 *
 * @param {Producer} producer
 * @returns {Generator<[string | symbol, Function]>}
 */
function* listMethods(producer) {
  for (let object = producer; object !== null; object = Object.getPrototypeOf(object)) {
    for (const name of Reflect.ownKeys(object)) {
      const method = Object.getOwnPropertyDescriptor(object, name)?.value
      const isGeneric = object !== producer && Object.getPrototypeOf(object) === null
      if (typeof method === 'function' && name !== 'constructor' && !isGeneric) yield [name, method]
    }
  }
}

module.exports = { bindMethods, createWrapper, listMethods }
