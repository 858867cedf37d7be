// Tests the package as it is built with COPARTITION_ANALYSIS=off, which leaves out the topic
// analysis functions. `crates/xtask/src/lean.rs` makes that build and runs this file.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as copartition from 'copartition'

const TOPIC_ARGUMENTS = [['user-3'], [5], 6]
// Valid arguments for each topic analysis function.
const ARGUMENTS_BY_FUNCTION = {
  checkConfig: ['librdkafka'],
  chooseKey: [[{ id: 1 }], 6],
  compare: [[]],
  explain: ['user-3', 6],
  identify: TOPIC_ARGUMENTS,
  keysFor: [6],
  plan: [{ partitions: 6 }],
  probeKeys: [6],
  splitKeys: TOPIC_ARGUMENTS,
  spread: [['user-3'], 6],
  verify: TOPIC_ARGUMENTS,
}

for (const [name, args] of Object.entries(ARGUMENTS_BY_FUNCTION)) {
  test(`${name} throws an error that says how to install the analysis functions`, () => {
    const error = { code: 'no_analysis', message: /install it again without COPARTITION_ANALYSIS/ }
    assert.throws(() => copartition[name](...args), error)
  })
}

test('partitionBatch works without the analysis functions', () => {
  const partitions = new copartition.Partitioner('java', 6).partitionBatch([
    'user-1',
    null,
    'user-3',
  ])
  assert.deepEqual(partitions, [2, null, 5])
})
