// @ts-check
'use strict'

// Lets `partitioned` in `confluent.cjs` intercept a record after its key has been serialized.
//
// The KafkaJS-style producer of @confluentinc/kafka-javascript serializes a message, and then calls
// `produce` on its internal client. Only that call has the key bytes that go on the wire, which the
// partitioner must hash.
//
// `confluent.cjs` therefore sends each message with a `Diversion` object in place of its partition.
// `divert` patches the internal `produce` to hand such a record back. `confluent.cjs` then chooses
// the partition, and sends the record with this file's `produce`.

/**
 * @typedef {object} SerializedRecord The arguments of the internal client's `produce`.
 * @property {string} topic
 * @property {unknown} partition
 * @property {Buffer | null} value
 * @property {unknown} key
 * @property {number} timestamp
 * @property {{ reject: (error: unknown) => void }} opaque Settles the promise of the user's `send`.
 * @property {Record<string, unknown>[] | undefined} headers
 */

/** @typedef {{ produce(...args: any[]): unknown }} InternalClient */

/** A placeholder for a message's partition, which routes the serialized record to a callback. */
class Diversion {
  /**
   * @param {unknown} partition The partition that the message had before.
   * @param {(record: SerializedRecord) => void} receive Gets the serialized record.
   */
  constructor(partition, receive) {
    this.partition = partition
    this.receive = receive
  }

  /** Returns what a tracer or a logger should show: the message's own partition, or -1 for none. */
  toJSON() {
    return Number(String(this.partition ?? -1))
  }

  toString() {
    return String(this.toJSON())
  }

  /**
   * Converts to text like `toString`, but as a number to a partition that no topic has. If a client
   * version bypasses the patch, the record then fails and does not go to a wrong partition.
   *
   * @param {string} hint
   */
  [Symbol.toPrimitive](hint) {
    return hint === 'number' ? 2 ** 31 - 1 : this.toString()
  }
}

const patchedClients = new WeakSet()

/**
 * Patches `client.produce` to pass each record whose partition is a `Diversion` to that object's
 * callback. Other records are produced as usual. A client is patched only once.
 *
 * @param {InternalClient} client
 */
function divert(client) {
  if (patchedClients.has(client)) return
  patchedClients.add(client)

  const originalProduce = client.produce.bind(client)
  client.produce = (...args) => {
    const [topic, diversion, value, key, timestamp, opaque, headers] = args
    if (!(diversion instanceof Diversion)) return originalProduce(...args)

    const { partition } = diversion
    return diversion.receive({ topic, partition, value, key, timestamp, opaque, headers })
  }
}

/**
 * Sends an intercepted record to the partition that was chosen for it.
 *
 * @param {InternalClient} client
 * @param {SerializedRecord} record
 * @param {unknown} partition
 */
function produce(client, { topic, value, key, timestamp, opaque, headers }, partition) {
  client.produce(topic, partition, value, key, timestamp, opaque, headers)
}

/**
 * Copies a record that has to wait, because the user may reuse its buffers. A record without a
 * timestamp gets the current time. librdkafka does both in `produce`.
 *
 * @param {SerializedRecord} record
 * @returns {SerializedRecord}
 */
function snapshot(record) {
  return {
    ...record,
    key: copyIfBinary(record.key),
    value: copyIfBinary(record.value),
    timestamp: record.timestamp || Date.now(),
    headers: record.headers && record.headers.map(copyHeader),
  }
}

/** @param {Record<string, unknown>} header */
function copyHeader(header) {
  const entries = Object.entries(header).map(([name, value]) => [name, copyIfBinary(value)])
  return Object.fromEntries(entries)
}

/**
 * Copies the bytes of a typed array or a `DataView`, and returns any other value unchanged. An
 * empty view is not copied, because the client could send its copy as null.
 *
 * @param {any} value
 */
function copyIfBinary(value) {
  if (!ArrayBuffer.isView(value) || value.byteLength === 0) return value
  return Buffer.from(new Uint8Array(value.buffer, value.byteOffset, value.byteLength))
}

module.exports = { Diversion, divert, produce, snapshot }
