// Makes each call on stdin in every way that JavaScript can write it. See test_calls.py.

import { createRequire } from 'node:module'
import { text } from 'node:stream/consumers'

const { Partitioner, murmur2, partition } = createRequire(`${process.cwd()}/package.json`)(
  'copartition',
)

const VALUES = {
  null: () => null,
  text: String,
  bytes: (hex) => Buffer.from(hex, 'hex'),
  integer: (digits) => (Number.isSafeInteger(Number(digits)) ? Number(digits) : BigInt(digits)),
  float: Number,
  boolean: JSON.parse,
  uuid: String,
}

function answers(key, n, options) {
  const java = new Partitioner('java', n)
  const spellings = {
    partition: () => partition(key, n, options),
    'partition, default': () => partition(key, n, undefined, options),
    'partition, named': () => partition(key, n, 'kafka-python', options),
    Partitioner: () => java.partition(key, options),
    batch: () => java.partitionBatch([key], options)[0],
  }
  const hashes = {
    hash: () => java.hash(key, options),
    'hash, murmur2': () => murmur2(key, options),
    'hash, batch': () => java.hashBatch([key], options)[0],
  }
  return Object.entries({ ...spellings, ...(key !== null && hashes) }).map(([name, call]) => {
    try {
      return [name, call()]
    } catch (error) {
      return [name, error.code ?? error.message]
    }
  })
}

for (const line of (await text(process.stdin)).trimEnd().split('\n')) {
  const { type, key, partitions, key_format: keyFormat } = JSON.parse(line)
  const answered = answers(VALUES[type](key), partitions, keyFormat && { keyFormat })
  console.log(JSON.stringify(Object.fromEntries(answered)))
}
