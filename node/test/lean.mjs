// The package without the analysis.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as copartition from 'copartition'

const RECORDS = [['user-3'], [5], 6]
const CALLS = {
  checkConfig: ['librdkafka'],
  chooseKey: [[{ id: 1 }], 6],
  compare: [[]],
  doctor: ['librdkafka'],
  explain: ['user-3', 6],
  identify: RECORDS,
  keysFor: [6],
  moves: [{ partitions: 6 }],
  plan: [{ partitions: 6 }],
  probeKeys: [6],
  split: RECORDS,
  splitKeys: RECORDS,
  spread: [['user-3'], 6],
  verify: RECORDS,
}

for (const [name, given] of Object.entries(CALLS)) {
  test(`${name} says how to get the analysis`, () => {
    const error = { code: 'no_analysis', message: /install it again without COPARTITION_ANALYSIS/ }
    assert.throws(() => copartition[name](...given), error)
  })
}

test('batches need no analysis', () => {
  const placed = new copartition.Partitioner('java', 6).partitionBatch(['user-1', null, 'user-3'])
  assert.deepEqual([...placed], [2, -1, 5])
})
