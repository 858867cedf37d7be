// @ts-check
'use strict'

// Lets the `dependentAdmin()` of a KafkaJS-style producer connect only while none of our requests
// for a partition count is running on that producer.
//
// Such a request holds the lock of the producer's internal client, and the admin client copies that
// lock when it connects. A copy of a held lock is never released, so the admin client would hang.
//
// A `disconnect` waits for the request too, and then takes the lock and frees the connection. An
// admin client that connected at that moment would hang or crash, so it waits for the `disconnect`.

const { interceptKeepingSpy } = require('./interception.cjs')
const { listMethods } = require('./producer_wrapper.cjs')

/**
 * @typedef {object} ClientActivity
 * @property {Set<Promise<unknown>>} requests The running requests.
 * @property {Set<Promise<unknown>>} disconnects The unfinished calls of `disconnect`.
 * @property {Promise<void> | undefined} [adminConnection] Resolves when the admin clients that wait
 *   for those requests have connected, or have yielded to a `disconnect`.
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

    const requests = Promise.allSettled(activity.requests)
    const result = requests
      .then(() => waitForDisconnect(client, activity))
      .then(() => connect(...args))
    const connection = Promise.allSettled([result])

    // The producer's calls wait for this promise, so it must not wait for a `disconnect` in turn.
    const adminConnection = requests.then(async () => {
      if (activity.disconnects.size === 0) await connection
      if (activity.adminConnection === adminConnection) activity.adminConnection = undefined
    })
    activity.adminConnection = adminConnection
    delayOtherMethods(admin, connection)
    return result
  })
  return admin
}

/**
 * Resolves when an internal client has disconnected, or at once if it is not disconnecting.
 *
 * @param {any} client
 * @param {ClientActivity} activity
 */
async function waitForDisconnect(client, activity) {
  await Promise.allSettled(activity.disconnects)
  // `partitioned` does not see a `disconnect` that is called on the unwrapped producer.
  if (client._isDisconnecting) await new Promise((resolve) => client.once('disconnected', resolve))
}

/**
 * Makes an admin client's other async methods wait for its connection. The plain client connects
 * synchronously, so a program may call them without awaiting `connect`.
 *
 * @param {any} admin
 * @param {Promise<unknown>} connection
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
 * Returns the `adminConnection` of an internal client, or undefined if no admin client is waiting.
 * Await it before a call that takes the client's lock.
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

  return trackCall(client, 'requests', sendRequest())
}

/**
 * Awaits a call of an internal client, so that admin clients can wait for it, and returns its result.
 *
 * @template T
 * @param {object} client
 * @param {'requests' | 'disconnects'} kind
 * @param {Promise<T>} call
 */
async function trackCall(client, kind, call) {
  // A producer has no internal client before it connects.
  if (!client) return call

  const activity = activities.get(client) ?? { requests: new Set(), disconnects: new Set() }
  activities.set(client, activity)
  activity[kind].add(call)
  try {
    return await call
  } finally {
    activity[kind].delete(call)
  }
}

module.exports = { connectBetweenRequests, pendingAdminConnection, runRequest, trackCall }
