// Tests that every function uses an argument or rejects it. Only the index and the array of a call
// such as `keys.map(murmur2)` are ignored.
// The expected results for each key format are in tests/parity.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { test } from 'node:test'
import { runInNewContext } from 'node:vm'
import * as copartition from 'copartition'
import { acceptedName } from './accepted_name.mjs'

const { Partitioner, assign, key, murmur2, partition, partitioners } = copartition
const java = new Partitioner('java', 6)
const KEYS = ['user-1', 'user-2', 'user-3']

test('an unknown or misplaced option throws a TypeError', () => {
  const misspelledOptions = { keyFromat: 'hex' }
  const topic = { name: 'a', keys: ['2a'], observed: [0], partitions: 6 }
  const packed = { data: Buffer.from('2a'), offsets: Int32Array.of(0, 2) }
  const records = [{ key: '2a', partition: 0 }]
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
    () => partition('43', 6, 'java', undefined, undefined, { keyFormat: 'long' }),
    () => partition('2a', 6, { keyFormat: 'hex' }, { keyFormat: 'hex' }),
    () => partition('43', 6, 'java', Promise.resolve({ keyFormat: 'long' })),
    () => java.partitionBatch(['43'], Promise.resolve({ keyFormat: 'long' })),
    () => copartition.identify(records, 6, Promise.resolve({ keyFormat: 'hex' })),
    () => copartition.identify(records, 6, undefined, { keyFormat: 'hex' }),
    () => copartition.splitKeys(records, 6, {}, { keyFormat: 'hex' }),
    () => copartition.verify(records, 6, 'java', {}, { keyFormat: 'hex' }),
    () => copartition.verify(records, 6, 'java', 12),
    () => new assign.RoundRobin({}, 6),
    () => new assign.RoundRobin().partition(6, {}, [0]),
    () => new assign.StickyCache().onNewBatch(0, 6, {}, [0]),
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
    assert.equal(partition('user-3', 6, 'java', options), 5)
  }
  assert.equal(partition(42, 12, runInNewContext("({ keyFormat: 'long' })")), 4)
})

test('a function of one key can be passed to map', () => {
  assert.deepEqual(KEYS.map(java.partition, java), [2, 2, 5])
  assert.deepEqual(['ab'].map(java.hash, java), [316155434])
  assert.deepEqual(['ab'].map(murmur2), [316155434])
  assert.equal([42].map(key.long)[0].toString('hex'), '000000000000002a')
})

test('a method refuses a count, and the calls that its error shows work', () => {
  const refusal = {
    code: 'key_type',
    message: /\(key\) => p.partition\(key\).*partition\(key, count, name/,
  }
  for (const args of [[12], [6], [6, 'java'], [12, 'sarama'], [6, { keyFormat: 'hex' }]]) {
    assert.throws(() => java.partition('2a', ...args), refusal)
    assert.throws(() => java.hash('2a', ...args), refusal)
  }
  assert.throws(() => Array.from(KEYS, java.partition, java), refusal)
  assert.deepEqual(
    Array.from(KEYS, (text) => java.partition(text)),
    [2, 2, 5],
  )
  assert.equal(partition('user-3', 12, 'java'), 11)
})

test('each function of key takes as many arguments as the native one', () => {
  const manifest = createRequire(import.meta.url).resolve('copartition/package.json')
  const types = readFileSync(manifest.replace(/package.json$/, 'runtime/binding.d.ts'), 'utf8')
  const declared = [...types.matchAll(/^ {2}export function (\w+)\((.*)\)/gm)]
  assert.deepEqual(
    Object.keys(key),
    declared.map(([, name]) => name),
  )
  for (const [, name, parameters] of declared) {
    // The package itself passes the parameter `output`.
    const userParameters = parameters.split(', ').filter((it) => !it.startsWith('output:'))
    const args = userParameters.map(() => Symbol('invalid'))
    const isExtra = (error) => error.message.includes('no further argument')
    assert.throws(
      () => key[name](...args),
      (error) => !isExtra(error),
      name,
    )
    assert.throws(() => key[name](...args, 1), isExtra, name)
  }
})

test('the hint for an invalid key depends on the requested key format', () => {
  const json = { keyFormat: 'json-string' }
  const hint = {
    code: 'key_type',
    message: /JSON\.stringify.* digits, without keyFormat: 'json-string'/,
  }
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
  const names = [...partitioners().map(({ name }) => acceptedName(name)), ...versions]
  for (const name of [...names, ...names]) {
    assert.equal(partition('user-3', 997, name), new Partitioner(name, 997).partition('user-3'))
    assert.throws(() => partition('user-3', 997, 'jaba'), { code: 'unknown_partitioner' })
  }
})
