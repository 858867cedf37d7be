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
const { listMethods } = require('./producer_wrapper.cjs')

/**
 * @typedef {object} ClientActivity
 * @property {Set<Promise<unknown>>} requests The running requests.
 * @property {boolean} hasBegunDisconnect Whether `disconnect` was called. It flushes first, and
 *   only then sets the client's own `_isDisconnecting` and waits for the lock.
 * @property {Promise<void> | undefined} [adminConnection] Resolves when the admin clients that wait
 *   for those requests have connected.
 */

/** @type {WeakMap<object, ClientActivity>} Several wrappers can share one internal client. */
const activities = new WeakMap()

/**
 * Makes an admin client's `connect` wait for the running requests, ahead of the queued ones, and
 * returns that admin client. The queue itself never empties while the brokers are down.
 *
 * @param {import('./interception.cjs').Producer} producer
 * @param {any} admin The result of the producer's `dependentAdmin()`.
 */
function connectBetweenRequests(producer, admin) {
  if (!admin) return admin

  interceptKeepingSpy(admin, 'connect', (connect, ...args) => {
    const client = producer._getInternalClient?.()
    const activity = activities.get(client)
    if (!activity) return connect(...args)
    if (activity.requests.size === 0 && !client._isDisconnecting) return connect(...args)

    const followsDisconnect = activity.hasBegunDisconnect
    const result = Promise.allSettled(activity.requests).then(async () => {
      // A later `disconnect` waits for this admin client, unless it bypasses `partitioned`.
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
    if (isAsync && typeof name === 'string' && name !== 'connect') {
      interceptKeepingSpy(admin, name, (call, ...args) => connection.then(() => call(...args)))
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
 *
 * @template T
 * @param {object} client
 * @param {() => Promise<T>} sendRequest
 */
async function runRequest(client, sendRequest) {
  while (pendingAdminConnection(client)) await pendingAdminConnection(client)

  const request = sendRequest()
  // A producer has no internal client before it connects, and the request then fails.
  if (!client) return request

  const activity = activities.get(client) ?? startTracking(client)
  activity.requests.add(request)
  try {
    return await request
  } finally {
    activity.requests.delete(request)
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
  const activity = { requests: new Set(), hasBegunDisconnect: false }
  interceptKeepingSpy(client, 'disconnect', (disconnect, ...args) => {
    activity.hasBegunDisconnect = true
    return disconnect(...args)
  })
  activities.set(client, activity)
  return activity
}

module.exports = { connectBetweenRequests, pendingAdminConnection, runRequest }
