// A column gives what single calls give for its values, or one of our errors.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Partitioner, verify } from 'copartition'
import { requireDev } from './checkout.mjs'

const arrow = requireDev('apache-arrow')
const java = new Partitioner('java', 1000)
const FORMATS = [undefined, 'utf8', 'long', 'int', 'hex', 'double', 'boolean', 'json']
const field = new arrow.Field('id', new arrow.Int32(), true)
const entries = new arrow.Field('entries', new arrow.Struct([field, field]))
const ARGUMENTS = {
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
const TYPES = Object.entries(arrow)
  .filter(([, Type]) => Type?.prototype instanceof arrow.DataType)
  .map(([name, Type]) => [name, new Type(...(ARGUMENTS[name] ?? []))])

function vectorOf(type) {
  const isBinary = /Binary/.test(type)
  const convert = isBinary ? Buffer.from : /Int64|Uint64/.test(type) ? BigInt : String
  try {
    return arrow.vectorFromArray([convert('42'), null, convert('17')], type)
  } catch {
    // Nested types and times have no such values. They must be refused for their type alone.
    return arrow.makeVector(arrow.makeData({ type, length: 3 }))
  }
}

test('every type of apache-arrow', () => {
  const accepted = new Set()
  for (const [name, type] of TYPES) {
    const vector = vectorOf(type)
    for (const keyFormat of FORMATS) {
      let placed
      try {
        placed = [...java.partitionBatch(vector, { keyFormat })]
      } catch (error) {
        assert.equal(error.code, 'key_type', `${name}: ${error}`)
        continue
      }
      const singles = [...vector].map((key) => java.partition(key, { keyFormat }) ?? -1)
      assert.deepEqual(placed, singles, `${name} as ${keyFormat}`)
      accepted.add(name)
    }
  }
  assert.ok(TYPES.length > 50)
  const ofKeys = TYPES.map(([name]) => name).filter((name) =>
    /Utf8|Binary|^(Int|Uint)\d*$|Dictionary|Null/.test(name),
  )
  assert.deepEqual([...accepted], ofKeys)
})

test('a value of a dictionary that no row uses need not fit the format', () => {
  const ids = arrow.vectorFromArray(
    ['none', '42', null],
    new arrow.Dictionary(...ARGUMENTS.Dictionary),
  )
  const place = (keys) => [
    ...new Partitioner('java', 12).partitionBatch(keys, { keyFormat: 'long' }),
  ]
  assert.deepEqual(place(ids.slice(1)), [4, -1])
  assert.throws(() => place(ids), { code: 'key_type' })
})

const PARTITIONS = [2, 2, 5, 1, 4, 5]

function* refilled(pick) {
  const record = { key: Buffer.alloc(6) }
  for (const [at, partition] of PARTITIONS.entries()) {
    record.key.write(`user-${at + 1}`)
    yield pick(Object.assign(record, { partition }))
  }
}

test('a generator may fill one buffer again and again', () => {
  const keys = () => refilled(({ key }) => key)
  assert.deepEqual([...new Partitioner('java', 6).partitionBatch(keys())], PARTITIONS)
  assert.equal(verify(keys(), PARTITIONS, 6).rightRecords, 6)
  const records = refilled((record) => ({ ...record }))
  assert.equal(verify(records, 6).rightRecords, 6)
})
