// @ts-check
'use strict'

// The fast path of the calls that happen once per record. Each call is written to one buffer, the
// request, which the native module reads much faster than arguments. Its fields are those of
// `Request` in crates/copartition-node/src/raw/request.rs.
//
// These functions never throw. They return undefined if the call fails or its key is too long, and
// the caller then passes the same arguments to a native function.
//
// None of the user's code may run between the first write and the read of the result, because that
// code could place another key.
//
// The native module keeps the buffer's address, which would dangle if the buffer were detached. So
// neither the buffer nor a view of it may leave this file, and only functions that were captured at
// load time may receive them.

const { bindRequest, KeyType, Outcome, Task, requestLayout } = require('#native')

// The enums are dictionaries to V8, so each code is read only once.
const { Compute, PlaceUnassigned, PrefixSchemaId, SerializeNumber } = Task
const { BigInt: BIGINT_KEY, Boolean: BOOLEAN_KEY, Bytes: BYTES_KEY } = KeyType
const { Null: NULL_KEY, Number: NUMBER_KEY, Text: TEXT_KEY } = KeyType
const { Bytes: HAS_BYTES, Number: HAS_NUMBER, Unassigned: IS_UNASSIGNED } = Outcome

const layout = requestLayout()
const buffer = new ArrayBuffer(layout.size)
const answer = bindRequest(buffer)
const doubles = new Float64Array(buffer)
const bigints = new BigInt64Array(buffer)
const words = new Uint32Array(buffer)
/** The field `bytes`, which holds a serializer's result until the next request. */
const bytes = new Uint8Array(buffer, layout.bytes)

// The indices of the fields in `doubles` and `bigints`.
const NUMBER = layout.number / 8
const BIGINT = layout.bigint / 8
const NOW_MS = layout.nowMs / 8
// The indices of the fields in `words`.
const TASK = layout.task / 4
const OPERATION = layout.operation / 4
const HANDLE = layout.handle / 4
const PARTITIONS = layout.partitions / 4
const FORMAT = layout.format / 4
const KEY_TYPE = layout.keyType / 4
const BOOLEAN = layout.boolean / 4
const SCHEMA_ID = layout.schemaId / 4
const DRAW = layout.draw / 4
const TOPIC = layout.topic / 4
const OUTCOME = layout.outcome / 4
const RESULT = layout.result / 4
const LENGTH = layout.length / 4

/** The number of words in the state of a topic's unassigned records. */
const TOPIC_LENGTH = layout.topicLength
const MAX_KEY_LENGTH = bytes.length
/** A value of the field `format` that is not the index of a format. */
const NO_FORMAT = -1
/** The largest number of bytes that a loop copies faster than `set` does. */
const MAX_LOOP_LENGTH = 40

// Captured at load time. They read what a key really is, whatever its own properties say.
const { asIntN } = BigInt
const { apply } = Reflect
const ByteView = Uint8Array
const { prototype } = Object.getPrototypeOf(Uint8Array)
const { set } = prototype
const [classOf, lengthOf] = [Symbol.toStringTag, 'length'].map(
  (name) => /** @type {Function} */ (Object.getOwnPropertyDescriptor(prototype, name)?.get),
)

/**
 * Returns the partition or the hash of a key, or null if the key does not decide the partition.
 *
 * @param {number} operation
 * @param {unknown} key
 * @param {number} handle
 * @param {unknown} partitions
 * @param {number | undefined} format
 */
function compute(operation, key, handle, partitions, format) {
  if (!isUint32(partitions) || !writeKey(key)) return undefined
  words[TASK] = Compute
  words[OPERATION] = operation
  words[HANDLE] = handle
  words[PARTITIONS] = partitions
  words[FORMAT] = format ?? NO_FORMAT
  answer(key)

  const outcome = words[OUTCOME]
  if (outcome === HAS_NUMBER) return words[RESULT]
  return outcome === IS_UNASSIGNED ? null : undefined
}

/**
 * Returns the partition of the next unassigned record of a topic whose partitions all have a
 * leader, and updates `state`.
 *
 * @param {Uint32Array} state
 * @param {number} handle
 * @param {number} partitions
 * @param {number} nowMs
 * @param {number} draw
 */
function placeUnassigned(state, handle, partitions, nowMs, draw) {
  words[TASK] = PlaceUnassigned
  words[HANDLE] = handle
  words[PARTITIONS] = partitions
  doubles[NOW_MS] = nowMs
  words[DRAW] = draw
  for (let index = 0; index < TOPIC_LENGTH; index++) words[TOPIC + index] = state[index]
  answer()

  if (words[OUTCOME] !== HAS_NUMBER) return undefined
  for (let index = 0; index < TOPIC_LENGTH; index++) state[index] = words[TOPIC + index]
  return words[RESULT]
}

/**
 * Writes a number in a key format to `bytes`, and returns how many bytes it has.
 *
 * @param {number | bigint} number
 * @param {number} format
 */
function serializeNumber(number, format) {
  if (!writeKey(number)) return undefined
  words[TASK] = SerializeNumber
  words[FORMAT] = format
  answer()
  return words[OUTCOME] === HAS_BYTES ? words[LENGTH] : undefined
}

/**
 * Writes a schema id and its payload to `bytes`, and returns how many bytes they have.
 *
 * @param {unknown} schemaId
 * @param {unknown} payload
 */
function prefixSchemaId(schemaId, payload) {
  if (!isUint32(schemaId) || !writeKey(payload)) return undefined
  words[TASK] = PrefixSchemaId
  words[SCHEMA_ID] = schemaId
  answer(payload)
  return words[OUTCOME] === HAS_BYTES ? words[LENGTH] : undefined
}

/**
 * Fills `target` with the first `length` bytes of a serializer's result, and returns it.
 *
 * @param {Uint8Array} target
 * @param {number} length
 */
function copyResult(target, length) {
  if (length > MAX_LOOP_LENGTH) apply(set, target, [new ByteView(buffer, layout.bytes, length)])
  else for (let index = 0; index < length; index++) target[index] = bytes[index]
  return target
}

/**
 * Returns whether a value can be written to `words` without a change.
 *
 * @param {unknown} value
 * @returns {value is number}
 */
const isUint32 = (value) => typeof value === 'number' && value >>> 0 === value

/**
 * Writes the key if the request can hold it, and returns whether it did. For a string, only the
 * type is written.
 *
 * @param {unknown} key
 */
function writeKey(key) {
  if (typeof key === 'string') {
    words[KEY_TYPE] = TEXT_KEY
  } else if (typeof key === 'number') {
    words[KEY_TYPE] = NUMBER_KEY
    doubles[NUMBER] = key
  } else if (key === null || key === undefined) {
    words[KEY_TYPE] = NULL_KEY
  } else if (typeof key === 'bigint' && asIntN(64, key) === key) {
    words[KEY_TYPE] = BIGINT_KEY
    bigints[BIGINT] = key
  } else if (typeof key === 'boolean') {
    words[KEY_TYPE] = BOOLEAN_KEY
    words[BOOLEAN] = key ? 1 : 0
  } else {
    return writeBytes(key)
  }
  return true
}

/**
 * Writes the key if it is a `Uint8Array` that fits, and returns whether it did.
 *
 * @param {unknown} key
 */
function writeBytes(key) {
  if (apply(classOf, key, []) !== 'Uint8Array') return false
  const length = apply(lengthOf, key, [])
  if (length > MAX_KEY_LENGTH) return false

  try {
    apply(set, bytes, [key])
  } catch {
    // The key is detached or out of bounds, or another thread has just made it longer.
    return false
  }
  words[KEY_TYPE] = BYTES_KEY
  words[LENGTH] = length
  return true
}

module.exports = {
  MAX_LOOP_LENGTH,
  TOPIC_LENGTH,
  compute,
  copyResult,
  placeUnassigned,
  prefixSchemaId,
  serializeNumber,
}
