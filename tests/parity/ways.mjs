// Sends each batch on stdin through every function of the npm package. See test_ways.py.

import { createRequire } from 'node:module'
import { text } from 'node:stream/consumers'

const require = createRequire(`${process.cwd()}/package.json`)
const { Partitioner, murmur2, partition } = require('copartition')
const { createPartitioner } = require('copartition/kafkajs')

// A count or a description for each of 2 ** 31 partitions would fill the memory.
const MOST_LISTED = 1000

function hashes(name, keys) {
  const partitioner = new Partitioner(name, 1)
  return {
    murmur2: keys.map((key) => murmur2(key)),
    hash: keys.map((key) => partitioner.hash(key)),
    hashBatch: [...partitioner.hashBatch(keys)],
  }
}

function partitions(name, n, keys) {
  const partitioner = new Partitioner(name, n)
  const ways = {
    partition: keys.map((key) => partition(key, n)),
    'with a name and a format': keys.map((key) => partition(key, n, name, { keyFormat: 'utf8' })),
    method: keys.map((key) => partitioner.partition(key)),
    array: [...partitioner.partitionBatch(keys)],
    iterator: [...partitioner.partitionBatch(keys.values())],
    packed: [...partitioner.partitionBatch(packed(keys))],
  }
  if (n > MOST_LISTED) return ways
  const dropIn = createPartitioner(name)()
  const partitionMetadata = Array.from({ length: n }, (_, partitionId) => ({ partitionId }))
  const { counts } = partitioner.countBatch(keys)
  return {
    ...ways,
    'drop-in': keys.map((key) => dropIn({ topic: 'orders', partitionMetadata, message: { key } })),
    counted: [...counts].flatMap((count, at) => Array(count).fill(at)),
  }
}

function packed(keys) {
  const bytes = keys.map((key) => Buffer.from(key))
  const offsets = new Int32Array(keys.length + 1)
  for (const [row, key] of bytes.entries()) offsets[row + 1] = offsets[row] + key.length
  return { data: Buffer.concat(bytes), offsets }
}

function read(key) {
  const bytes = Buffer.from(key.replace('text:', ''), 'hex')
  return key.startsWith('text:') ? bytes.toString() : bytes
}

for (const line of (await text(process.stdin)).split('\n').slice(0, -1)) {
  const [name, n, written] = line.split('\t')
  const keys = written.split(',').map(read)
  console.log(JSON.stringify(n === 'hash' ? hashes(name, keys) : partitions(name, Number(n), keys)))
}
