'use strict'

// Places the unassigned records of one producer, separately for each topic.

const native = require('#native')
const { random } = require('../runtime/random.cjs')

// Returns a function: the partition of a topic's next unassigned record. `available` is undefined
// if every partition has a leader; `start` returns a topic's random start.
function unassignedTopics(handle, start = random) {
  const topics = new Map()
  return (topic, partitions, available) => {
    let state = topics.get(topic)
    if (state === undefined) {
      state = native.openUnassignedTopic(handle, start())
      topics.set(topic, state)
    }
    return native.unassignedPartition(state, handle, partitions, available, Date.now(), random())
  }
}

module.exports = { unassignedTopics }
