// Tests the package's deprecated functions, fields and options. The calls stand for users' existing
// programs, so they must keep working without changes.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import copartition, { doctor, moves, Partitioner, split, spread, verify } from 'copartition'
import { createPartitioner } from 'copartition/kafkajs'
import { partitioner } from 'copartition/platformatic'

test('split, moves and doctor still work, and analysis results keep their deprecated fields', () => {
  const found = split(['a', 'a', null], [2, 0, 1], 6, { labels: ['x', 'y', 'z'] })
  assert.deepEqual([found.splitKeys, found.missingKeyRecords], [1, 1])

  const moved = moves({ partitions: 6, to: 12, keys: ['user-1', null] })
  assert.deepEqual([moved.movedKeys, moved.missingKeyRecords], [1, 1])
  assert.equal(moved.from.takenFor, moved.from.resolvedTo)
  assert.deepEqual(moved.checklist, moved.checklists[0].steps)
  assert.equal(moved.missingKey.to.policy, 'unkeyed:built_in')

  assert.equal(doctor('librdkafka').missingKey, 'unkeyed:sticky')
  assert.equal(verify(['user-3', null], [5, 0], 6).unkeyedRecords, 1)
  assert.equal(spread(['user-3'], 6).hashLuck.keys, 1)
  assert.equal(spread([null], 6, 'java', { unkeyed: 'round-robin' }).assignedRecords, 1)
})

test('moves assumes the Java partitioner even if another one wrote the records', () => {
  const keys = Array.from({ length: 40 }, (_, index) => `user-${index}`)
  const observed = keys.map((key) => copartition.partition(key, 12, 'librdkafka'))
  assert.equal(moves({ partitions: 12, to: 24, keys, observed }).from.partitioner, 'java')
})

test('Partitioner, the catalogue and settings keep their deprecated fields', () => {
  const java = new Partitioner('java', 6)
  assert.equal(java.missingKey, 'unkeyed:built_in')
  assert.equal(java.countBatch(['user-3', null]).unkeyed, 1)
  assert.equal(copartition.partitioners()[0].missingKey, 'unkeyed:built_in')
  assert.equal(copartition.clients()[0].missingKey, 'unkeyed:built_in')
  const { missingKeyDiffers } = copartition.settings('franz-go', 'sarama:hash')
  assert.deepEqual(missingKeyDiffers, ['unkeyed:sticky', 'unkeyed:random'])
})

test('drop-in partitioners read the option unkeyed, but reject it together with unassigned', () => {
  const partitionMetadata = [{ partitionId: 0, leader: 1 }]
  const place = createPartitioner(undefined, { unkeyed: 'error' })()
  assert.throws(() => place({ topic: 'orders', partitionMetadata, message: {} }), RangeError)
  assert.throws(() => partitioner('java', { unkeyed: 'x' }), RangeError)
  assert.throws(() => partitioner('java', { unkeyed: 'error', unassigned: 'sticky' }), TypeError)
})
