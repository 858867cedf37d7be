// @ts-check

// Times integers and UUIDs with a key format in Node.js, and arrays of ten keys. It takes the
// arguments of `single.mjs`, and prints the same kind of lines.

import assert from 'node:assert/strict'
import { randomInt, randomUUID } from 'node:crypto'
import { createRequire } from 'node:module'
import { join, resolve } from 'node:path'
import { partition as plainPartition } from './plain_murmur2.mjs'

const PARTITIONS = 12
const WARM_UP_ROUNDS = 50
const ROUNDS = 100
const KEYS_PER_ROUND = 2000
const BATCH_LENGTH = 10

const [stage, , floorPath] = process.argv.slice(2).map((path) => resolve(path))
const { Partitioner } = createRequire(join(stage, 'package.json'))('copartition')
const { threadTime } = createRequire(import.meta.url)(floorPath)
const java = new Partitioner('java', PARTITIONS)
const longBytes = Buffer.alloc(8)

/** @param {number} number */
function plainLongPartition(number) {
  longBytes.writeBigInt64BE(BigInt(number))
  return plainPartition(longBytes, PARTITIONS)
}

/**
 * Returns UUIDs as flat strings, like those that a program has parsed.
 *
 * @param {number} length
 * @returns {string[]}
 */
const makeUuids = (length) => Array.from({ length }, () => Buffer.from(randomUUID()).toString())

/**
 * Lets the candidates take turns, each with new keys, and prints their nanoseconds per key. The call
 * is written out in each candidate, so that V8 optimizes it separately.
 *
 * @template T
 * @param {string} workload
 * @param {number} size The bytes of a key.
 * @param {() => T[]} makeInputs
 * @param {Record<string, (inputs: T[]) => unknown>} candidates
 */
function measure(workload, size, makeInputs, candidates) {
  const entries = Object.entries(candidates)
  const sharedInputs = makeInputs()
  const [expected, ...others] = entries.map(([, candidate]) => candidate(sharedInputs))
  for (const results of others) assert.deepEqual(results, expected, workload)

  /** @type {string[][]} */
  const samples = entries.map(() => [])
  for (let round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
    for (const [index, [, candidate]] of entries.entries()) {
      const inputs = makeInputs()
      const started = threadTime()
      candidate(inputs)
      samples[index].push(((threadTime() - started) / KEYS_PER_ROUND).toFixed(3))
    }
  }
  for (const [index, [name]] of entries.entries()) {
    console.log([workload, size, name, samples[index].slice(WARM_UP_ROUNDS).join(',')].join('\t'))
  }
}

measure('long', 8, () => Array.from({ length: KEYS_PER_ROUND }, () => randomInt(1e9)), {
  'Partitioner#partition': (keys) => keys.map((key) => java.partition(key, { keyFormat: 'long' })),
  partitionBatch: (keys) => java.partitionBatch(keys, { keyFormat: 'long' }),
  'plain JavaScript': (keys) => keys.map((key) => plainLongPartition(key)),
})

measure('UUID', 36, () => makeUuids(KEYS_PER_ROUND), {
  'Partitioner#partition': (keys) => keys.map((key) => java.partition(key, { keyFormat: 'uuid' })),
  partitionBatch: (keys) => java.partitionBatch(keys, { keyFormat: 'uuid' }),
  'plain JavaScript': (keys) => keys.map((key) => plainPartition(key.toLowerCase(), PARTITIONS)),
})

const batchCount = KEYS_PER_ROUND / BATCH_LENGTH
measure(
  'arrays of ten',
  36,
  () => Array.from({ length: batchCount }, () => makeUuids(BATCH_LENGTH)),
  {
    partitionBatch: (arrays) => arrays.map((keys) => java.partitionBatch(keys)),
    'Partitioner#partition': (arrays) =>
      arrays.map((keys) => keys.map((key) => java.partition(key))),
  },
)
