'use strict'

// Chooses partitions for clients on librdkafka that accept a partition but no partitioner.

const native = require('#native')
const { random } = require('../runtime/random.cjs')
const { unassignedTopics } = require('./unassigned_topics.cjs')

class LibrdkafkaPlacement {
  #handle
  #unassigned
  #unassignedPartition
  #leavesNullKey

  constructor(partitioner, options) {
    const [handle, unassigned, , refreshInterval, leavesNullKey] = native.openDropIn(
      partitioner,
      options,
      true,
    )
    this.#handle = handle
    this.#unassigned = unassigned
    this.#unassignedPartition = unassignedTopics(handle)
    this.#leavesNullKey = leavesNullKey
    this.refreshInterval = refreshInterval
  }

  // Whether librdkafka's own partitioner places a record without a partition.
  isLeft(key) {
    return this.#leavesNullKey && sent(key) === null
  }

  // The partition of other records. For an unassigned record with a key it is random, since
  // librdkafka would hash the key.
  partition(topic, key, partitions) {
    const placed = native.dropInPartition(sent(key), this.#handle, partitions)
    if (placed !== null) return placed
    return this.#unassigned === 'client'
      ? native.randomPartition(partitions, random())
      : this.#unassignedPartition(topic, partitions)
  }
}

// Whether the record has its own partition, as these clients read it.
const isGiven = (partition) => partition !== null && partition !== undefined && !(partition < 0)

// The key as these clients pass it to librdkafka: null for a view without memory, an empty key for
// an empty part of memory, and text up to its first NUL.
function sent(key) {
  if (key === null || key === undefined) return null
  if (key instanceof Uint8Array) return key.buffer.byteLength === 0 ? null : key
  if (ArrayBuffer.isView(key)) {
    return sent(new Uint8Array(key.buffer, key.byteOffset, key.byteLength))
  }
  const text = String(key)
  const end = text.indexOf('\0')
  return end === -1 ? text : text.slice(0, end)
}

module.exports = { LibrdkafkaPlacement, isGiven }
