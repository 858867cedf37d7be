// Tests that every function either uses an option or rejects it, and never ignores it. Extra
// arguments must still be accepted when a function is used as a callback, as in
// `keys.map(murmur2)`.
// The expected results for each key format are in tests/parity.

import assert from 'node:assert/strict'
import { Readable } from 'node:stream'
import { test } from 'node:test'
import { runInNewContext } from 'node:vm'
import * as copartition from 'copartition'

const { Partitioner, assign, key, murmur2, partition, partitioners } = copartition
const java = new Partitioner('java', 6)
const KEYS = ['user-1', 'user-2', 'user-3']

test('an unknown or misplaced option throws a TypeError', () => {
  const misspelledOptions = { keyFromat: 'hex' }
  const topic = { name: 'a', keys: ['2a'], observed: [0], partitions: 6 }
  const packed = { data: Buffer.from('2a'), offsets: Int32Array.of(0, 2) }
  const calls = [
    () => partition('2a', 6, 'java', misspelledOptions),
    () => partition('2a', 6, misspelledOptions),
    () => partition('2a', 6, 'java', 'hex'),
    () => partition('2a', 6, { keyFormat: 'hex', partitioner: 'sarama' }),
    () => java.partition('2a', misspelledOptions),
    () => java.partition('2a', 'hex'),
    () => java.partition('43', 1000, { keyFormat: 'long' }),
    () => java.partition('43', 1000, 'sarama'),
    () => java.partition('43', undefined, { keyFormat: 'long' }),
    () => java.partition('43', 'sarama', { keyFormat: 'long' }),
    () => java.partition('43', { keyFormat: 'long' }, 'sarama'),
    () => java.partitionBatch(['43'], undefined, { keyFormat: 'long' }),
    () => murmur2('43', 1000, { keyFormat: 'long' }),
    () => partition('43', 6, Promise.resolve('sarama')),
    () => partition('43', 6, 'java', {}, { keyFormat: 'long' }),
    () => java.hash('2a', misspelledOptions),
    () => murmur2('2a', misspelledOptions),
    () => new Partitioner('java', 6, { keyFormat: 'hex' }),
    () => copartition.groupPartition('group', 50, misspelledOptions),
    () => copartition.settings('kafkajs', 'java', misspelledOptions),
    () => copartition.checkConfig('kafkajs', [], 'java', misspelledOptions),
    () => copartition.clients(misspelledOptions),
    () => copartition.probeKeys(6, misspelledOptions),
    () => copartition.plan({ partitions: 6, to: 12 }, { toPartitioner: 'librdkafka' }),
    () => copartition.verify(['a'], [0], 6, 'java', {}, { keyFormat: 'hex' }),
    () => copartition.compare([topic, { ...topic, name: 'b', ...misspelledOptions }]),
    () => java.partitionBatch({ ...packed, keyFormat: 'hex' }),
    () => key.long(42, { littleEndian: true }),
    () => key.candidates('2a', { keyFormat: 'hex' }),
    () => key.timeWindowed('2a', 0, { keyFormat: 'hex' }),
    () => assign.javaPartitionOrder('topic', 6, 6, misspelledOptions),
  ]
  for (const call of calls) assert.throws(call, TypeError, String(call))
})

test('options may be empty, and may come from another realm', () => {
  for (const options of [{}, Object.create(null), runInNewContext('({})')]) {
    assert.equal(partition('user-3', 6, options), 5)
  }
  assert.equal(partition(42, 12, runInNewContext("({ keyFormat: 'long' })")), 4)
})

test('functions accept the extra arguments that collections and streams pass to a callback', async () => {
  // This is how lodash's mapValues calls them.
  assert.equal(java.partition('user-3', 'id', { id: 'user-3' }), 5)
  assert.deepEqual(KEYS.map(java.partition, java), [2, 2, 5])
  assert.deepEqual(Array.from(KEYS, java.partition, java), [2, 2, 5])
  assert.deepEqual(await Readable.from(KEYS).map(java.partition.bind(java)).toArray(), [2, 2, 5])
  assert.doesNotThrow(() => new Set(KEYS).forEach(java.partition, java))
  assert.deepEqual(['ab'].map(murmur2), [316155434])
  assert.equal([42].map(key.long)[0].toString('hex'), '000000000000002a')
})

test('functions accept the extra arguments that String.replace passes to a callback', () => {
  assert.equal('user-1, user-3'.replace(/user-\d/g, java.partition.bind(java)), '2, 5')
  assert.equal('of ab'.replace('ab', java.hash.bind(java)), 'of 316155434')
  assert.equal('of ab'.replace('ab', murmur2), 'of 316155434')
  assert.equal('of ab'.replace('ab', key.jsonString), 'of "ab"')
})

test('a method accepts a count and a name unless they contradict its Partitioner', () => {
  for (const name of ['java', 'kafka-python', 'librdkafka:murmur2']) {
    assert.equal(java.partition('user-3', 6, name), 5)
    assert.equal(java.partition('757365722d33', 6, name, { keyFormat: 'hex' }), 5)
  }
  assert.equal(java.partition('757365722d33', 6, { keyFormat: 'hex' }), 5)
  assert.equal(java.hash('ab', 6, 'java'), 316155434)
  const contradictions = [
    ['user-3', 12, 'java'],
    ['user-3', 6, 'platformatic'],
    [null, 6, 'librdkafka:murmur2'],
  ]
  for (const args of contradictions) {
    assert.throws(() => java.partition(...args), { code: 'key_type', message: /only the key/ })
  }
})

// `('a', 6, 'librdkafka')` could come from String.replace, because 'a' is at offset 6 of that name.
test('a count and a name are not mistaken for the offset and the string of String.replace', () => {
  const javaWith12Partitions = new Partitioner('java', 12)
  const contradiction = { code: 'key_type', message: /only the key/ }
  for (const text of ['', 'a', 'afka']) {
    assert.throws(() => javaWith12Partitions.partition(text, 6, 'librdkafka'), contradiction)
    assert.throws(() => javaWith12Partitions.hash(text, 6, 'librdkafka'), contradiction)
  }
  assert.equal(javaWith12Partitions.partition('', 12, 'kafka-python'), 9)
  assert.equal('user-3'.replace(/.*/g, java.partition.bind(java)), '53')
  assert.equal('java'.replace(/^/, java.partition.bind(java)), '3java')
})

test('the hint for an invalid key depends on the requested key format', () => {
  const json = { keyFormat: 'json' }
  const hint = { code: 'key_type', message: /JSON\.stringify.* digits, without keyFormat: 'json'/ }
  for (const value of [42, 42n, true, { id: 1 }, [1, 2], new Date(0)]) {
    assert.throws(() => partition(value, 12, json), hint)
    assert.throws(() => murmur2(value, json), hint)
    assert.throws(() => java.partitionBatch([value], json), hint)
    assert.throws(() => copartition.spread([value], 12, json), hint)
  }
  assert.throws(() => java.partitionBatch(Int32Array.of(42), json), hint)
  assert.throws(() => partition(true, 12, { keyFormat: 'long' }), /without keyFormat: 'long'/)
  assert.throws(() => partition(true, 12, { keyFormat: 'long' }), /key must be a number, /)
  // Kafka's own tests have this hash for the bytes 21, which a JSON producer sends for the number.
  assert.equal(murmur2(JSON.stringify(21)) | 0, -973932308)
})

test('the format long rejects a number that is too large to be exact', () => {
  assert.throws(() => partition(2 ** 60, 6, { keyFormat: 'long' }), { code: 'key_range' })
  assert.throws(() => java.partitionBatch([2 ** 60], { keyFormat: 'long' }), { code: 'key_range' })
})

test('each name selects its own partitioner, even after the cache of names overflows', () => {
  const versions = Array.from(
    { length: 1500 },
    (_, patch) => `kafkajs@${1 + (patch % 2)}.0.${patch}`,
  )
  const names = [...partitioners().map(({ name }) => name), ...versions]
  for (const name of [...names, ...names]) {
    assert.equal(partition('user-3', 997, name), new Partitioner(name, 997).partition('user-3'))
    assert.throws(() => partition('user-3', 997, 'jaba'), { code: 'unknown_partitioner' })
  }
})
