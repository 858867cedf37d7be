'use strict'

// A partitioner for @platformatic/kafka.

const native = require('#native')
const { unassignedTopics } = require('./unassigned_topics.cjs')

// The client computes the remainder of the returned number by its own count, which it may read
// later. So the returned number must be right for every count. Where a count is needed, the largest
// possible one is used.
const ANY_COUNT = 2 ** 31 - 1
const GIVEN = 'given by the client, as @platformatic/kafka does from 1.33.0 on'

function partitioner(partitioner, options) {
  const [handle, unassigned, needsCount] = native.openDropIn(partitioner, options, false)
  // The client's own round robin starts at 0.
  const unassignedPartition = unassignedTopics(handle, unassigned === 'client' ? () => 0 : undefined)
  if (needsCount) {
    return (...given) => {
      const [message, key, context] = checked(given)
      const partitions = context?.metadata?.topics.get(message.topic)?.partitionsCount
      const placed = native.dropInPartition(key, handle, partitions ?? ANY_COUNT)
      if (placed === null) return unassignedPartition(message.topic, ANY_COUNT)
      if (partitions === undefined) native.countUnknown(message.topic, 'platformatic')
      return placed
    }
  }
  return (...given) => {
    const [message, key] = checked(given)
    return native.dropInDividend(key, handle) ?? unassignedPartition(message.topic, ANY_COUNT)
  }
}

// Older clients only pass the message, whose key is not serialized yet: every record would look
// like one without a key.
function checked(given) {
  if (given.length < 2) native.refuseArgument('key', GIVEN, undefined)
  return given
}

module.exports = { partitioner }
