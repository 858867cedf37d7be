// Names that would give a wrong partition are refused, with the name to write instead.
// topics.test.mjs tests the drop-ins.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { checkConfig, partition, Partitioner, settings, spread } from 'copartition'

test('each call refuses a tool that never hashes the key', () => {
  const packed = { data: Buffer.from('a'), offsets: Int32Array.of(0, 1) }
  for (const name of ['maxwell', 'maxwell:primary_key', 'canal', 'ticdc', 'materialize']) {
    const tool = new Partitioner(name, 6)
    const calls = [() => partition('a', 6, name), () => tool.partition('a'), () => tool.hash('a')]
    for (const keys of [['a'], Array(600).fill('a'), packed]) {
      calls.push(
        () => tool.partitionBatch(keys),
        () => tool.hashBatch(keys),
        () => tool.countBatch(keys),
      )
    }
    for (const call of calls) {
      assert.throws(call, { name: 'RangeError', code: 'key_not_hashed' }, `${name}: ${call}`)
    }
  }
})

test('an ambiguous name is a client, but no target', () => {
  for (const name of ['confluent-kafka-javascript', 'redpanda-connect']) {
    assert.equal(settings(name, 'java').client, name)
    assert.equal(checkConfig(name, {}).client, name)
    assert.throws(() => settings('kafkajs', name), /stands for two partitioners/)
  }
})

test('the format json is refused with both choices', () => {
  const json = { keyFormat: 'json' }
  const choices = /json-string for text .* JSON already/
  assert.throws(() => partition('{}', 6, json), choices)
  assert.throws(() => new Partitioner('java', 6).partitionBatch(['{}'], json), choices)
  assert.throws(() => spread(['{}'], 6, json), choices)
})
