// The option `keyFormat` in every call that takes it, and arrays of each length. The expected bytes
// are those that real serializers wrote, and kafkajs hashes them.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { explain, key, murmur2, Partitioner, partition, plan, spread, verify } from 'copartition'
import { hasAnalysis, requireDev, vectors } from './checkout.mjs'

const arrow = requireDev('apache-arrow')
const kafkajsMurmur2 = requireDev('kafkajs/src/producer/partitioners/default/murmur2')
const { rows } = JSON.parse(readFileSync(join(vectors, 'key_bytes.json'), 'utf8'))

const COUNT = 997
const java = new Partitioner('java', COUNT)
const UUID = '123e4567-e89b-12d3-a456-426614174000'
const UUID_BYTES = Buffer.from(UUID.replaceAll('-', ''), 'hex')
// An array is read key by key, or packed, or packed in two parts.
const LENGTHS = [1, 127, 128, 4097]

const javaPartition = (sent) => (kafkajsMurmur2(Buffer.from(sent)) & 0x7fffffff) % COUNT

function spellInteger(text) {
  const spellings = [BigInt(text), text]
  return Number.isSafeInteger(Number(text)) ? [...spellings, Number(text)] : spellings
}

function spellFloat(bits) {
  const bytes = Buffer.from(bits, 'hex')
  const number = bytes.length === 4 ? bytes.readFloatBE() : bytes.readDoubleBE()
  // JavaScript does not keep the bits of a NaN.
  return Number.isNaN(number) ? [] : [number]
}

// For each form in the vectors, the function that returns the JavaScript keys with a row's value.
const SPELLINGS = {
  short: spellInteger,
  int: spellInteger,
  long: spellInteger,
  float: spellFloat,
  double: spellFloat,
  kafkajs_number: spellFloat,
  boolean: (text) => [text === 'true', text],
  uuid: (digits) => [Buffer.from(digits, 'hex')],
}

function assertEveryCallSends(value, keyFormat, sent) {
  const options = { keyFormat }
  const expected = javaPartition(sent)
  const expectedHash = kafkajsMurmur2(Buffer.from(sent)) >>> 0
  assert.equal(partition(value, COUNT, options), expected)
  assert.equal(java.partition(value, options), expected)
  assert.equal(java.hash(value, options), expectedHash)
  assert.equal(murmur2(value, options), expectedHash)

  for (const length of LENGTHS) {
    const keys = Array(length).fill(value)
    assert.deepEqual(java.partitionBatch(keys, options), Array(length).fill(expected))
    assert.deepEqual(java.hashBatch(keys, options), Array(length).fill(expectedHash))
    assert.deepEqual(java.hashBatch([null, ...keys], options).slice(0, 2), [null, expectedHash])
    const { counts, unassigned } = java.countBatch([...keys, null], options)
    assert.deepEqual([counts.length, counts[expected], unassigned], [COUNT, length, 1])
  }
}

function assertEveryCallRefuses(value, keyFormat, message, name = 'java') {
  const place = new Partitioner(name, COUNT)
  const options = { keyFormat }
  assert.throws(() => partition(value, COUNT, name, options), message)
  assert.throws(() => place.partition(value, options), message)
  assert.throws(() => place.hash(value, options), message)
  if (hasAnalysis) {
    assert.throws(() => verify([value], [0], COUNT, name, options), message)
    assert.throws(() => spread([value], COUNT, name, options), message)
    const planOptions = { partitions: COUNT, toPartitioner: name, keys: [value], keyFormat }
    assert.throws(() => plan(planOptions), message)
  }
  for (const length of LENGTHS) {
    for (const method of ['partitionBatch', 'hashBatch', 'countBatch']) {
      assert.throws(() => place[method](Array(length).fill(value), options), message)
    }
  }
}

for (const [form, spell] of Object.entries(SPELLINGS)) {
  test(`a value gets the bytes of the real serializer: ${form}`, () => {
    const formRows = rows.filter((row) => row.form === form)
    assert.notEqual(formRows.length, 0)
    for (const row of formRows) {
      for (const value of spell(row.value)) {
        assertEveryCallSends(value, form.replace('_', '-'), Buffer.from(row.bytes, 'hex'))
      }
    }
  })
}

test('a number in utf8 is the text that JavaScript prints', () => {
  for (const number of [0, -0, -1, 1.5, 2 ** 53 - 1, 2 ** 60, 1e21, -(2n ** 63n), 2n ** 63n]) {
    assertEveryCallSends(number, 'utf8', String(number))
  }
})

test('-0 is 0 for an integer, and keeps its sign for a double', () => {
  assertEveryCallSends(-0, 'long', Buffer.alloc(8))
  assertEveryCallSends(-0, 'double', Buffer.from('8000000000000000', 'hex'))
})

test('an integer format ends with its range', () => {
  for (const [keyFormat, bits] of Object.entries({ short: 16, int: 32, long: 64 })) {
    const limit = 2n ** BigInt(bits - 1)
    assertEveryCallSends(limit - 1n, keyFormat, Buffer.alloc(bits / 8, 0xff).fill(0x7f, 0, 1))
    assertEveryCallSends(-limit, keyFormat, Buffer.alloc(bits / 8).fill(0x80, 0, 1))
    assertEveryCallRefuses(limit, keyFormat, new RegExp(`${bits}-bit integer`))
    assertEveryCallRefuses(-limit - 1n, keyFormat, new RegExp(`${bits}-bit integer`))
  }
  assertEveryCallSends(2 ** 53 - 1, 'long', Buffer.from('001fffffffffffff', 'hex'))
  assertEveryCallRefuses(2 ** 53, 'long', { code: 'key_range' })
  assertEveryCallRefuses(1.5, 'long', /64-bit integer/)
  assertEveryCallRefuses(true, 'long', /got boolean/)
})

test('the error of a short array names the row', () => {
  const keys = [1, 2 ** 31]
  assert.throws(() => java.partitionBatch(keys, { keyFormat: 'int' }), /key 1 of the batch$/)
})

test('a null key has no hash, wherever it is in a short array', () => {
  const hash = kafkajsMurmur2(Buffer.from('a')) >>> 0
  assert.deepEqual(java.hashBatch(['a', null, undefined, 'a']), [hash, null, null, hash])
  assert.deepEqual(java.hashBatch([null, 'a']), [null, hash])
  assert.throws(() => new Partitioner('kafka-go', 6).hashBatch([null]), { code: 'no_hash' })
})

test('long text that is not ASCII is placed like each of its keys', () => {
  for (const length of [256, 257]) {
    const keys = Array.from({ length: 200 }, (_, row) => `é${row}`.padEnd(length, 'x'))
    assert.deepEqual(java.partitionBatch(keys), keys.map(javaPartition))
  }
})

test('options that change between two calls are read again', () => {
  const options = { keyFormat: 'long' }
  assert.equal(java.partition(42, options), javaPartition([0, 0, 0, 0, 0, 0, 0, 42]))
  options.keyFormat = 'utf8'
  assert.equal(java.partition(42, options), javaPartition('42'))
  options.partitions = 6
  assert.throws(() => java.partition(42, options), /one with "partitions"/)
  assert.throws(() => java.partitionBatch([42], options), /one with "partitions"/)
})

test('an array of text that is not ASCII is placed like each of its keys', () => {
  for (const special of ['müller', 'ユーザー', '😀', '\ufffd']) {
    const keys = Array.from({ length: 5000 }, (_, row) => (row % 7 ? `user-${row}` : special + row))
    assert.deepEqual(java.partitionBatch([...keys, null]), [...keys.map(javaPartition), null])
  }
  // The two halves of a surrogate pair must not be joined across keys.
  const halves = [...Array(200).fill('a'), '\ud83d', '\ude00']
  assert.throws(() => java.partitionBatch(halves), /keys\[200\] must be text without lone/)
})

test('each result of a serializer has its own bytes, whatever its length', () => {
  const results = [0, 1, 128, 129].map((length) => [length, key.string('a'.repeat(length))])
  key.long(-1)
  for (const [length, bytes] of results) assert.deepEqual(bytes, Buffer.alloc(length, 'a'))
})

test('a binary UUID has 16 bytes', () => {
  for (const value of [UUID.toUpperCase(), Buffer.from(UUID), UUID_BYTES]) {
    assertEveryCallSends(value, 'uuid', UUID)
    assertEveryCallSends(value, 'uuid-bytes', UUID_BYTES)
  }
  assert.equal(java.partition(UUID_BYTES), javaPartition(UUID_BYTES))
  const vector = arrow.vectorFromArray([UUID_BYTES], new arrow.FixedSizeBinary(16))
  assert.deepEqual(java.partitionBatch(vector, { keyFormat: 'uuid' }), [javaPartition(UUID)])

  assertEveryCallRefuses(Buffer.alloc(15), 'uuid', /got 15 bytes/)
  assertEveryCallRefuses(Buffer.alloc(17), 'uuid', /got 17 bytes/)
  assertEveryCallRefuses('0123456789abcdef', 'uuid', /must be 36 characters/)
})

test('json-string quotes text and refuses bytes', () => {
  const options = { keyFormat: 'json-string' }
  for (const text of ['user-3', 'müller']) {
    const sent = JSON.stringify(text)
    assertEveryCallSends(text, 'json-string', sent)
    assertEveryCallRefuses(Buffer.from(sent), 'json-string', /got bytes: leave out the format/)
    // apache-arrow encodes strings with a dictionary by default.
    assert.deepEqual(java.partitionBatch(arrow.vectorFromArray([text]), options), [
      javaPartition(sent),
    ])
  }
  const binary = arrow.vectorFromArray([UUID_BYTES], new arrow.Binary())
  assert.throws(() => java.partitionBatch(binary, options), /got bytes/)
})

test('Spring Cloud Stream 5.0 refuses the format of an object, and takes a String', () => {
  const name = 'spring-cloud-stream@5.0'
  assertEveryCallRefuses(42, 'long', /use key format utf8/, name)
  assertEveryCallRefuses(UUID, 'uuid', /use key format utf8/, name)
  const spring = new Partitioner(name, 12)
  for (const value of [300, 300n, true]) {
    assert.throws(() => partition(value, 12, name), /only that of a String/)
    assert.throws(() => spring.partition(value), /only that of a String/)
    assert.throws(() => spring.hash(value), /only that of a String/)
  }
  if (hasAnalysis) {
    const explained = explain(300, 12, { keyFormat: 'long' }).answers
    assert.equal(explained.find((it) => it.partitioner === name).partition, null)
  }

  const answers = JSON.parse(readFileSync(join(vectors, 'spring-cloud-stream.json'), 'utf8'))
  const placed = answers.partitions.map((count) => partition(1, count, name, { keyFormat: 'utf8' }))
  assert.deepEqual(placed, answers.rows.find((row) => row.key === '31')[name])
})

test('Debezium takes a UUID, and neither takes nor suggests a format for a number', () => {
  const name = 'debezium:partition_routing'
  const refusal = /only the hash of a text column/
  assertEveryCallRefuses(42, 'long', refusal, name)
  const debezium = new Partitioner(name, 12)
  assert.equal(debezium.partition(UUID, { keyFormat: 'uuid' }), debezium.partition(UUID))

  for (const keys of [[42], Int32Array.of(42), arrow.makeVector(Int32Array.of(42))]) {
    assert.throws(() => debezium.partitionBatch(keys), refusal)
    if (hasAnalysis) assert.throws(() => spread(keys, 12, name), refusal)
  }
})
