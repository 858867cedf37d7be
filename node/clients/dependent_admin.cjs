// @ts-check
'use strict'

// Lets the `dependentAdmin()` of a KafkaJS-style producer connect only while none of our requests
// for a partition count is running on that producer.
//
// Such a request holds the lock of the producer's internal client, and the admin client copies that
// lock when it connects. A copy of a held lock is never released, so the admin client would hang.
//
// A `disconnect` waits for the request too, and then takes the lock and frees the connection. An
// admin client that follows such a `disconnect` must therefore wait until it has ended.

const { interceptKeepingSpy } = require('./interception.cjs')

/**
 * @typedef {object} ClientActivity
 * @property {Promise<unknown> | undefined} [request] The running request.
 * @property {boolean} hasBegunDisconnect Whether `disconnect` was called. It flushes first, and
 *   only then sets the client's own `_isDisconnecting` and waits for the lock.
 * @property {Promise<void> | undefined} [adminConnection] Resolves when the admin clients that wait
 *   for that request have connected.
 */

/** @type {WeakMap<object, ClientActivity>} The activity of each internal client. */
const activities = new WeakMap()

/**
 * Makes an admin client's `connect` wait for the running request, ahead of the queued ones, and
 * returns that admin client. The queue itself never empties while the brokers are down.
 *
 * @param {import('./interception.cjs').Producer} producer
 * @param {any} admin The result of the producer's `dependentAdmin()`.
 */
function connectBetweenRequests(producer, admin) {
  if (!admin) return admin

  interceptKeepingSpy(admin, 'connect', (connect, ...args) => {
    const client = producer._getInternalClient()
    const activity = activities.get(client)
    if (!activity) return connect(...args)
    if (!activity.request && !client._isDisconnecting) return connect(...args)

    const followsDisconnect = activity.hasBegunDisconnect
    const result = Promise.allSettled([activity.request]).then(async () => {
      // A `disconnect` that began before the first request shows only in `_isDisconnecting`.
      if (client._isDisconnecting || (followsDisconnect && client.isConnected())) {
        await new Promise((resolve) => client.once('disconnected', resolve))
      }
      return connect(...args)
    })
    const connection = Promise.allSettled([result]).then(() => {
      if (activity.adminConnection === connection) activity.adminConnection = undefined
    })
    // The `disconnect` and its flush must not wait for an admin client that waits for them.
    if (!followsDisconnect) activity.adminConnection = connection
    delayOtherMethods(admin, connection)
    return result
  })
  return admin
}

/**
 * Makes an admin client's other async methods wait for its connection. The plain client connects
 * synchronously, so a program may call them without awaiting `connect`.
 *
 * @param {any} admin
 * @param {Promise<void>} connection
 */
function delayOtherMethods(admin, connection) {
  for (const [name, method] of listMethods(admin)) {
    const isAsync = method.constructor.name === 'AsyncFunction'
    if (isAsync && name !== 'connect') {
      interceptKeepingSpy(admin, name, (call, ...args) => connection.then(() => call(...args)))
    }
  }
}

/**
 * Yields an object's own and inherited methods, but not those that every object has.
 *
 * @param {object} instance
 * @returns {Generator<[string, Function]>}
 */
function* listMethods(instance) {
  for (let object = instance; object !== null; object = Object.getPrototypeOf(object)) {
    const isGeneric = object !== instance && Object.getPrototypeOf(object) === null
    for (const name of isGeneric ? [] : Object.getOwnPropertyNames(object)) {
      const method = Object.getOwnPropertyDescriptor(object, name)?.value
      if (typeof method === 'function' && name !== 'constructor') yield [name, method]
    }
  }
}

/**
 * Returns a promise that resolves when the waiting admin clients of an internal client have
 * connected, or undefined if none is waiting. Await it before a call that takes the client's lock.
 *
 * @param {object} client
 */
const pendingAdminConnection = (client) => activities.get(client)?.adminConnection

/**
 * Runs a request on an internal client after its waiting admin clients, and resolves to the result.
 * The caller must make only one request at a time.
 *
 * @template T
 * @param {object} client
 * @param {() => Promise<T>} sendRequest
 */
async function runRequest(client, sendRequest) {
  while (pendingAdminConnection(client)) await pendingAdminConnection(client)

  const activity = activities.get(client) ?? startTracking(client)
  activity.request = sendRequest()
  try {
    return /** @type {T} */ (await activity.request)
  } finally {
    activity.request = undefined
  }
}

/**
 * Creates the activity of an internal client. It follows that client's `disconnect` and not the
 * producer's, in which a decorator or a serializer may wait for an admin client.
 *
 * @param {object} client
 */
function startTracking(client) {
  /** @type {ClientActivity} */
  const activity = { hasBegunDisconnect: false }
  interceptKeepingSpy(client, 'disconnect', (disconnect, ...args) => {
    activity.hasBegunDisconnect = true
    return disconnect(...args)
  })
  activities.set(client, activity)
  return activity
}

module.exports = { connectBetweenRequests, pendingAdminConnection, runRequest }
