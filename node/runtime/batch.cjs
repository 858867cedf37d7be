// @ts-check
'use strict'

// Runs the batch methods of `Partitioner`. The native module fills typed arrays, and only packed
// keys get those as the result. All other keys get plain arrays, in which "no partition" is null:
// kafkajs drops a record whose partition is -1, and a typed array's `map` can only return numbers.

const native = require('#native')
const { list } = require('./list.cjs')
const { withoutStrayFormat } = require('./options.cjs')
const { pack } = require('./pack.cjs')

// Captured at load time, before other code can replace them.
const { Array, Float64Array, Int32Array, Uint8Array, Uint32Array } = globalThis
const { isArray } = Array

/** V8 ends the process, and does not throw, if an array gets about 134 million elements. */
const MAX_ARRAY_LENGTH = 100_000_000

/** @typedef {(keys: any, options: unknown, handle: number) => unknown} BatchFunction */

/** @type {BatchFunction} */
function partitionBatch(keys, options, handle) {
  const partitions = native.placeBatch(
    list,
    pack,
    int32s,
    withoutStrayFormat(keys),
    options,
    handle,
  )
  if (isPacked(keys)) return partitions

  const result = createArray(partitions.length)
  for (let row = 0; row < result.length; row++) {
    result[row] = partitions[row] === -1 ? null : partitions[row]
  }
  return result
}

/** @type {BatchFunction} */
function hashBatch(keys, options, handle) {
  const allocateFlags = isPacked(withoutStrayFormat(keys)) ? undefined : uint8s
  const { hashes, isNull } = native.hashBatch(
    list,
    pack,
    uint32s,
    allocateFlags,
    keys,
    options,
    handle,
  )
  if (!isNull) return hashes

  const result = createArray(hashes.length)
  for (let row = 0; row < result.length; row++) result[row] = isNull[row] ? null : hashes[row]
  return result
}

/** @type {BatchFunction} */
function countBatch(keys, options, handle) {
  const counted = native.countBatch(list, pack, float64s, withoutStrayFormat(keys), options, handle)
  if (isPacked(keys)) return counted

  const counts = createArray(counted.counts.length)
  for (let index = 0; index < counts.length; index++) counts[index] = counted.counts[index]
  return { counts, unassigned: counted.unassigned }
}

/**
 * Returns whether keys are `{ data, offsets }`. An Arrow vector's `data` is a plain array.
 *
 * @param {any} keys
 */
const isPacked = (keys) => !isArray(keys) && keys?.offsets !== undefined && !isArray(keys.data)

/**
 * Returns an array to fill, or throws if it would be too long.
 *
 * @param {number} length
 * @returns {(number | null)[]}
 */
function createArray(length) {
  if (length <= MAX_ARRAY_LENGTH) return Array(length)
  const message =
    `the result has ${length} elements, and a plain array can have ${MAX_ARRAY_LENGTH}: ` +
    'pass packed keys, { data, offsets }, to get a typed array'
  throw Object.assign(new RangeError(message), { code: 'memory' })
}

// These allocate the native module's results. They throw if there is no memory, whereas Node-API
// would end the process.
/** @param {number} length */
const int32s = (length) => new Int32Array(length)
/** @param {number} length */
const uint8s = (length) => new Uint8Array(length)
/** @param {number} length */
const uint32s = (length) => new Uint32Array(length)
/** @param {number} length */
const float64s = (length) => new Float64Array(length)

module.exports = { countBatch, hashBatch, partitionBatch }
