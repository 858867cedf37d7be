// Columns of a table that have one of Arrow's extension types.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { Partitioner } from 'copartition'
import { requireDev, vectors } from './checkout.mjs'

const arrow = requireDev('apache-arrow')
const { rows } = JSON.parse(readFileSync(join(vectors, 'key_bytes.json'), 'utf8'))
const uuids = rows.filter(({ form, value }) => form === 'uuid' && value !== null)
const stored = [null, ...uuids.map(({ value }) => Buffer.from(value, 'hex'))]
const sentByJava = [null, ...uuids.map(({ bytes }) => Buffer.from(bytes, 'hex'))]
const fixed = arrow.vectorFromArray(stored, new arrow.FixedSizeBinary(16))
const java = new Partitioner('java', 1000)
const column = 'id'

function table({ type, length, data: [data] }, name, parameters = '') {
  const metadata = new Map([
    ['ARROW:extension:name', name],
    ['ARROW:extension:metadata', parameters],
  ])
  const fields = [
    new arrow.Field('plain', type, true),
    new arrow.Field(column, type, true, metadata),
  ]
  const struct = arrow.makeData({ type: new arrow.Struct(fields), length, children: [data, data] })
  const batch = new arrow.RecordBatch(new arrow.Schema(fields), struct)
  return new arrow.Table(batch)
}

test("a UUID is the key that Java's serializer writes", () => {
  assert.ok(uuids.length >= 3)
  const ids = table(fixed, 'arrow.uuid')
  const dictionary = arrow.makeData({
    type: new arrow.Dictionary(fixed.type, new arrow.Int32()),
    data: Int32Array.of(2, 1),
    dictionary: fixed,
  })
  for (const [keys, sent] of [
    [ids, sentByJava],
    [arrow.tableFromIPC(arrow.tableToIPC(ids)), sentByJava],
    [ids.batches[0], sentByJava],
    [arrow.makeVector(ids.data), sentByJava],
    [ids.slice(2).concat(ids), [...sentByJava.slice(2), ...sentByJava]],
    [table(arrow.makeVector(dictionary), 'arrow.uuid'), [sentByJava[2], sentByJava[1]]],
  ]) {
    assert.deepEqual(java.partitionBatch(keys, { column }), java.partitionBatch(sent))
  }
})

test('the stored bytes are the keys with uuid-bytes, and without a known extension type', () => {
  const ids = table(fixed, 'arrow.uuid')
  for (const [keys, options] of [
    [ids, { column, keyFormat: 'uuid-bytes' }],
    [ids, { column: 'plain' }],
    [table(fixed, 'example.unknown'), { column }],
  ]) {
    assert.deepEqual(java.partitionBatch(keys, options), java.partitionBatch(stored))
  }
})

test('an extension type without key bytes is refused', () => {
  const huge = table(fixed, 'arrow.opaque', '{"type_name":"hugeint","vendor_name":"DuckDB"}')
  assert.throws(() => java.partitionBatch(huge, { column }), {
    code: 'key_type',
    message: /"hugeint": cast it/,
  })
  const flags = table(arrow.makeVector(Int8Array.of(0, 1)), 'arrow.bool8')
  assert.throws(() => java.countBatch(flags, { column, keyFormat: 'int' }), {
    code: 'key_type',
    message: /got booleans/,
  })
})
