// @ts-check
'use strict'

// The records that the KafkaJS-style producer of @confluentinc/kafka-javascript passes to its
// internal client. Their keys are serialized, so they have the bytes that the partitioner must hash.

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
 * Copies the bytes of a typed array or a `DataView`, and returns any other value unchanged.
 *
 * @param {any} value
 */
function copyIfBinary(value) {
  if (!ArrayBuffer.isView(value)) return value
  return Buffer.from(new Uint8Array(value.buffer, value.byteOffset, value.byteLength))
}

module.exports = { snapshot }
