// Most keys reach the native module through a request, a buffer that all calls reuse, and long keys as
// an argument. Both ways must give the same result for the same bytes, whatever came before.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as copartition from 'copartition'
import { createPartitioner } from 'copartition/kafkajs'
import { partitioner } from 'copartition/platformatic'
import { requireDev } from './checkout.mjs'

const javaMurmur2 = requireDev('kafkajs/src/producer/partitioners/default/murmur2.js')
const { partition, Partitioner } = copartition
const COUNT = 9973
const LONG = { keyFormat: 'long' }
const BOOLEAN = { keyFormat: 'boolean' }
// The longest `Uint8Array` and the longest string, in UTF-16 code units, that a request takes.
const MAX_BYTES = 8192
const MAX_UNITS = 1022
// The longest string for which the reader of a batch's elements has room at first.
const MAX_ELEMENT_UNITS = 170
// The longest result of a serializer that is copied byte by byte.
const MAX_COPIED_BYTES = 40
const java = new Partitioner('java', COUNT)
const partitionMetadata = Array.from({ length: COUNT }, (_, partitionId) => ({
  partitionId,
  leader: 1,
}))

/** Returns the functions that take a key and its options. */
function keyFunctions(name) {
  const instance = new Partitioner(name, COUNT)
  return [
    (key, options) => partition(key, COUNT, name, options),
    (key, options) => instance.partition(key, options),
    (key, options) => instance.hash(key, options),
  ]
}

const hashFunctions = ['murmur2', 'crc32', 'fnv1a', 'kafkajsLegacy'].map(
  (name) => copartition[name],
)

function dropIns(name, options) {
  const kafkajs = createPartitioner(name, options)()
  const platformatic = partitioner(name, options)
  return [
    (key) => kafkajs({ topic: 'orders', partitionMetadata, message: { key } }),
    (key) => platformatic({ topic: 'orders' }, key, {}),
  ]
}

/** Returns a call's result, or the code of its error. */
function outcome(call, ...args) {
  try {
    return call(...args)
  } catch (error) {
    assert.ok(error.code, error)
    return error.code
  }
}

const javaFunctions = [...keyFunctions('java'), ...hashFunctions]
const placeLikeJava = (bytes) => (javaMurmur2(bytes) & 0x7fffffff) % COUNT

/** Returns the lengths from `limit + 8` down to `limit - 8`. */
const lengthsAround = (limit) => Array.from({ length: 17 }, (_, index) => limit + 8 - index)

const digits = Array.from({ length: MAX_BYTES + 8 }, (_, index) => (index * 7) % 10).join('')

test('keys around the limits of a request are read whole, and no further', () => {
  const functions = [...javaFunctions, ...dropIns('java')]
  // Each key is shorter than the previous one, whose end is still in the buffer.
  for (const length of [MAX_BYTES, MAX_UNITS, 25, 8].flatMap(lengthsAround)) {
    const key = digits.slice(digits.length - length)
    const bytes = Buffer.from(key)
    for (const call of functions) assert.equal(call(bytes), call(key), `${length} bytes`)
    assert.equal(java.partition(bytes), placeLikeJava(bytes), `${length} bytes`)
  }
})

test('text around the limits is read whole, however wide its characters are', () => {
  for (const units of [MAX_UNITS, MAX_ELEMENT_UNITS].flatMap(lengthsAround)) {
    for (const key of ['語'.repeat(units), `${'a'.repeat(units - 2)}😀`]) {
      const expected = placeLikeJava(Buffer.from(key))
      assert.equal(java.partition(key), expected, `${units} units`)
      // The native module reads each element of a short iterable.
      assert.deepEqual(java.partitionBatch(new Set([key])), [expected], `${units} units`)
    }
  }
})

test('a lone surrogate is refused on both sides of the limit, but a drop-in replaces it', () => {
  const [kafkajs] = dropIns('java')
  for (const units of lengthsAround(MAX_UNITS)) {
    const key = `${'a'.repeat(units - 1)}\ud83d`
    assert.throws(() => java.partition(key), { code: 'key_type' }, `${units} units`)
    assert.equal(kafkajs(key), placeLikeJava(Buffer.from(key)), `${units} units`)
  }
})

test('a schema id is prefixed to a payload of any length', () => {
  const prefix = Buffer.from('00fffffffe', 'hex')
  for (const length of [MAX_BYTES, MAX_UNITS, MAX_COPIED_BYTES, 8].flatMap(lengthsAround)) {
    const text = digits.slice(digits.length - length)
    const expected = Buffer.concat([prefix, Buffer.from(text)])
    for (const payload of [text, Buffer.from(text)]) {
      const key = copartition.key.schemaIdPrefix(2 ** 32 - 2, payload)
      assert.deepEqual(key, expected, `${length} bytes`)
    }
  }
})

test('a serialized key is not changed by later calls', () => {
  const { int, long, schemaIdPrefix } = copartition.key
  const keys = [long(-2), int(7), schemaIdPrefix(7, 'a'), schemaIdPrefix(7, 'a'.repeat(200))]
  java.partition(Buffer.alloc(MAX_BYTES))
  assert.deepEqual(
    keys.map((key) => key.toString('hex')),
    ['fffffffffffffffe', '00000007', '000000000761', `0000000007${'61'.repeat(200)}`],
  )
})

test('no call affects the next', () => {
  const [kafkajs, platformatic] = dropIns('java')
  const sarama = new Partitioner('sarama', 7)
  const calls = [
    () => java.partition('user-3'),
    () => java.partition('2a', { keyFormat: 'hex' }),
    () => java.partition(Buffer.from('user-4')),
    () => java.partition(Buffer.alloc(0)),
    () => java.partition(null),
    () => java.partition(42),
    () => java.partition(43, LONG),
    () => java.partition(44n, { keyFormat: 'int' }),
    () => java.partition(true, BOOLEAN),
    () => java.partition(false, BOOLEAN),
    () => sarama.partition('user-5'),
    () => sarama.hash('user-6'),
    () => copartition.crc32(null),
    () => copartition.key.long(45n),
    () => copartition.key.int(46n),
    () => copartition.key.short(2 ** 15),
    () => copartition.key.schemaIdPrefix(7, 'a'),
    () => copartition.key.schemaIdPrefix(8, Buffer.from('bc')),
    () => copartition.key.schemaIdPrefix(9, null),
    () => kafkajs('user-7'),
    () => platformatic('user-8'),
  ]

  const expected = calls.map((call) => outcome(call))
  for (const previous of [...calls, () => kafkajs(null)]) {
    for (const [index, call] of calls.entries()) {
      outcome(previous)
      assert.deepEqual(outcome(call), expected[index], `${call} after ${previous}`)
    }
  }
})

test('a sticky partition lasts for 10 ms, also when the time needs more than 32 bits', (t) => {
  let now = 1_800_000_000_000
  let draw = 0
  t.mock.method(Date, 'now', () => now)
  t.mock.method(Math, 'random', () => ++draw / 2 ** 32)
  const [kafkajs] = dropIns('java', { unassigned: 'sticky' })

  const first = kafkajs(null)
  now += 9
  assert.equal(kafkajs(null), first)
  now += 1
  assert.notEqual(kafkajs(null), first)
})

test("a record's own partition must be one that the topic has", () => {
  const kafkajs = createPartitioner('java')()
  const place = (own) =>
    kafkajs({ topic: 'orders', partitionMetadata, message: { partition: own } })
  assert.deepEqual([0, -0, COUNT - 1].map(place), [0, 0, COUNT - 1])
  for (const own of [-1, COUNT, 1.5]) assert.throws(() => place(own), { code: 'key_range' })
})

test('every partitioner gives bytes and numbers the outcome of their text', () => {
  for (const { name } of copartition.partitioners()) {
    for (const call of keyFunctions(name)) {
      for (const text of ['', 'user-3', 'tenant:7', ':7']) {
        assert.equal(outcome(call, Buffer.from(text)), outcome(call, text), `${name} ${text}`)
      }
      for (const keyFormat of ['utf8', 'short', 'int', 'long', 'float', 'double']) {
        for (const integer of [0n, -1n, 2n ** 15n, 2n ** 31n, 1n - 2n ** 53n]) {
          const expected = outcome(call, `${integer}`, { keyFormat })
          const label = `${name} ${keyFormat} ${integer}`
          assert.equal(outcome(call, integer, { keyFormat }), expected, label)
          assert.equal(outcome(call, Number(integer), { keyFormat }), expected, label)
        }
      }
    }
  }
})

test('a drop-in applies its policy to bytes that decide no partition', () => {
  for (const call of dropIns('librdkafka', { unassigned: 'error' })) {
    assert.equal(call(Buffer.from('user-3')), call('user-3'))
    assert.throws(() => call(Buffer.alloc(0)), { code: 'unassigned' })
  }
})

test('an integer is neither wrapped nor rounded', () => {
  for (const integer of [2n ** 63n - 1n, -(2n ** 63n), 2n ** 53n + 1n]) {
    const bytes = Buffer.alloc(8)
    bytes.writeBigInt64BE(integer)
    assert.equal(java.partition(integer, LONG), placeLikeJava(bytes))
  }
  for (const call of javaFunctions) {
    for (const key of [2n ** 63n, -(2n ** 63n) - 1n, 2n ** 64n + 5n, 2 ** 53, 1.5, NaN]) {
      assert.throws(() => call(key, LONG), { code: /^key_(type|range)$/ }, `${key}`)
    }
  }
})

test('the hash with all bits set is a result like any other', () => {
  assert.equal(copartition.crc32(Buffer.from('ffffffff', 'hex')), 2 ** 32 - 1)
})

test('an invalid partition count is refused, and not converted', () => {
  const converted = { valueOf: () => assert.fail('the count was converted') }
  for (const count of [0, -1, 6.5, 2 ** 31, 2 ** 32 + 6, NaN, '6', 6n, true, converted]) {
    assert.throws(() => partition(Buffer.from('user-3'), count), { code: 'partition_count' })
    assert.throws(() => partition(42, count, LONG), { code: 'partition_count' })
  }
})

test('an array that is not a key is refused after a valid key', () => {
  const detached = new Uint8Array(6)
  detached.buffer.transfer()
  const outOfBounds = new Uint8Array(new ArrayBuffer(6, { maxByteLength: 6 }), 0, 6)
  outOfBounds.buffer.resize(5)
  const lookalikes = [
    new Int8Array(6),
    new Uint8ClampedArray(6),
    new Proxy(new Uint8Array(6), {}),
    Object.create(Uint8Array.prototype),
    { length: 1, 0: 1, [Symbol.toStringTag]: 'Uint8Array' },
  ]

  for (const call of javaFunctions) {
    for (const key of [detached, outOfBounds, ...lookalikes]) {
      call(Buffer.from('user-3'))
      assert.throws(() => call(key), { code: 'key_type' })
    }
  }
})

test('the properties of a key are not read', () => {
  const key = Buffer.from('user-3')
  for (const name of ['length', 'byteLength', 'buffer', Symbol.toStringTag, Symbol.iterator]) {
    Object.defineProperty(key, name, { get: () => assert.fail(`${String(name)} was read`) })
  }
  for (const call of [...javaFunctions, ...dropIns('java')]) assert.equal(call(key), call('user-3'))
})

test('a getter of the options can place another key', () => {
  const options = {
    get keyFormat() {
      partition(Buffer.from('another key'), 7, 'sarama')
      partition(7n, 5, 'librdkafka', { keyFormat: 'int' })
      return 'long'
    },
  }
  for (const call of javaFunctions) assert.equal(call(42, options), call('42', LONG))
})
