// Tests that a column of keys, whatever its type, gives the same partitions as one call per key, or
// is rejected with one of the package's errors.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Partitioner, verify } from 'copartition'
import { hasAnalysis, requireDev } from './checkout.mjs'

const arrow = requireDev('apache-arrow')
const java = new Partitioner('java', 1000)
const FORMATS = [undefined, 'utf8', 'long', 'int', 'hex', 'double', 'boolean', 'json-string']
const field = new arrow.Field('id', new arrow.Int32(), true)
const entries = new arrow.Field('entries', new arrow.Struct([field, field]))
// The constructor arguments of the Arrow types that need some.
const TYPE_ARGUMENTS = {
  Date_: [1],
  Decimal: [0, 9, 128],
  DenseUnion: [[0], [field]],
  Dictionary: [new arrow.Utf8(), new arrow.Int32()],
  Duration: [1],
  FixedSizeBinary: [2],
  FixedSizeList: [1, field],
  Float: [2],
  Int: [true, 32],
  Interval: [0],
  LargeList: [field],
  List: [field],
  Map_: [entries],
  SparseUnion: [[0], [field]],
  Struct: [[field]],
  Time: [1, 32],
  Timestamp: [1],
  Union: [0, [0], [field]],
}
// Every data type that apache-arrow exports, as `[name, instance]`.
const TYPES = Object.entries(arrow)
  .filter(([, Type]) => Type?.prototype instanceof arrow.DataType)
  .map(([name, Type]) => [name, new Type(...(TYPE_ARGUMENTS[name] ?? []))])

/** Returns a vector of this type with three elements: 42, null and 17 if the type allows. */
function makeSampleVector(type) {
  let convert = String
  if (/Binary/.test(type)) convert = Buffer.from
  else if (/Int64|Uint64/.test(type)) convert = BigInt

  try {
    return arrow.vectorFromArray([convert('42'), null, convert('17')], type)
  } catch {
    // Nested types and times cannot hold these values. Their type alone must cause the error.
    return arrow.makeVector(arrow.makeData({ type, length: 3 }))
  }
}

test('each apache-arrow type gives the partitions of single calls, or a key_type error', () => {
  const accepted = new Set()
  for (const [name, type] of TYPES) {
    const vector = makeSampleVector(type)
    for (const keyFormat of FORMATS) {
      let batchPartitions
      try {
        batchPartitions = [...java.partitionBatch(vector, { keyFormat })]
      } catch (error) {
        assert.equal(error.code, 'key_type', `${name}: ${error}`)
        continue
      }
      const singlePartitions = [...vector].map((key) => java.partition(key, { keyFormat }))
      assert.deepEqual(batchPartitions, singlePartitions, `${name} as ${keyFormat}`)
      accepted.add(name)
    }
  }

  assert.ok(TYPES.length > 50)
  const keyTypeNames = TYPES.map(([name]) => name).filter((name) =>
    /Utf8|Binary|^(Int|Uint)\d*$|Dictionary|Null/.test(name),
  )
  assert.deepEqual([...accepted], keyTypeNames)
})

test('a dictionary value that no row uses need not be valid in the key format', () => {
  const ids = arrow.vectorFromArray(
    ['none', '42', null],
    new arrow.Dictionary(...TYPE_ARGUMENTS.Dictionary),
  )
  const partitionAsLongs = (keys) => [
    ...new Partitioner('java', 12).partitionBatch(keys, { keyFormat: 'long' }),
  ]
  assert.deepEqual(partitionAsLongs(ids.slice(1)), [4, null])
  assert.throws(() => partitionAsLongs(ids), { code: 'key_type' })
})

// The partitions that Java gives the keys user-1 to user-6 in a topic with 6 partitions.
const PARTITIONS = [2, 2, 5, 1, 4, 5]

/** Yields `select(record)` for each key, and reuses one record and one buffer for all of them. */
function* generateWithReusedBuffer(select) {
  const record = { key: Buffer.alloc(6) }
  for (const [index, partition] of PARTITIONS.entries()) {
    record.key.write(`user-${index + 1}`)
    yield select(Object.assign(record, { partition }))
  }
}

test('a generator that reuses one buffer gives the partition of each key', () => {
  const keys = () => generateWithReusedBuffer(({ key }) => key)
  assert.deepEqual([...new Partitioner('java', 6).partitionBatch(keys())], PARTITIONS)
  if (!hasAnalysis) return
  assert.equal(verify(keys(), PARTITIONS, 6).rightRecords, 6)
  const records = generateWithReusedBuffer((record) => ({ ...record }))
  assert.equal(verify(records, 6).rightRecords, 6)
})
