// @ts-check
'use strict'

// The KafkaJS-style producer of @confluentinc/kafka-javascript serializes a message, and then calls
// `produce` of its inner client. Only that call has the key bytes that go on the wire.
//
// So the drop-in sends a message with a `Diversion` in place of its partition. `divert` patches the
// inner `produce` to hand such a record back to the drop-in, which can then hash the key.

/**
 * @typedef {object} Serialized
 * @property {string} topic
 * @property {unknown} partition
 * @property {Buffer | null} value
 * @property {unknown} key
 * @property {number} timestamp
 * @property {{ reject(error: unknown): void }} opaque
 * @property {Record<string, unknown>[] | undefined} headers
 * @typedef {{ produce(...record: any[]): unknown }} Client
 */

/** Stands in for a message's partition, and has the function that gets the serialized record. */
class Diversion {
  /**
   * @param {unknown} partition The message's own.
   * @param {(record: Serialized) => void} receive
   */
  constructor(partition, receive) {
    this.partition = partition
    this.receive = receive
  }

  /** If a client bypasses the patch, the record must fail: no topic has this partition. */
  valueOf() {
    return 2 ** 31 - 1
  }
}

const diverting = new WeakSet()

/**
 * Lets an inner client follow diversions. Its other records stay as they are.
 *
 * @param {Client} client
 */
function divert(client) {
  if (diverting.has(client)) return
  diverting.add(client)
  const own = client.produce.bind(client)
  client.produce = (...record) => {
    const [topic, to, value, key, timestamp, opaque, headers] = record
    if (!(to instanceof Diversion)) return own(...record)
    return to.receive({ topic, partition: to.partition, value, key, timestamp, opaque, headers })
  }
}

/**
 * @param {Client} client
 * @param {Serialized} record
 * @param {unknown} partition
 */
function produce(client, { topic, value, key, timestamp, opaque, headers }, partition) {
  client.produce(topic, partition, value, key, timestamp, opaque, headers)
}

/**
 * Copies a record that must wait, and notes its time, as librdkafka does in `produce`. The caller
 * may reuse its buffers.
 *
 * @param {Serialized} record
 * @returns {Serialized}
 */
const snapshot = (record) => ({
  ...record,
  key: copied(record.key),
  value: copied(record.value),
  timestamp: record.timestamp || Date.now(),
  headers:
    record.headers &&
    record.headers.map((header) =>
      Object.fromEntries(Object.entries(header).map(([name, value]) => [name, copied(value)])),
    ),
})

/** @param {any} bytes An empty view stays, since its copy could be sent as null. */
function copied(bytes) {
  if (!ArrayBuffer.isView(bytes) || bytes.byteLength === 0) return bytes
  return Buffer.from(new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength))
}

module.exports = { Diversion, divert, produce, snapshot }
