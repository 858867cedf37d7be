'use strict'

// The package's functions, `partition` and `Partitioner` first. They pass their arguments on to the
// native module, whose source is crates/copartition-node.

const native = require('#native')
const { checkConfig, probeKeys, ...analysis } = require('./runtime/analysis.cjs')
const deprecated = require('./runtime/deprecated.cjs')
const { list } = require('./runtime/list.cjs')
const { formatted, isCallback, isObject, refuseOptions, withoutOptions, withoutStrayFormat } = require('./runtime/options.cjs')
const { pack } = require('./runtime/pack.cjs')
const { random } = require('./runtime/random.cjs')

// Stored before other code can replace it.
const { Float64Array, Int32Array, Uint32Array } = globalThis

// Looking these up in the module took a twentieth of each call.
const { partition: placeByRow, place } = native

// To pass a name to the native module and to look it up there takes longer than the hash. So this is
// done once for each name.
/** @type {Map<string | undefined, number>} */
const rows = new Map()

// A version can be written in any number of ways, and memory must stay bounded.
const MOST_NAMES = 1024

/** @type {string | undefined} */
let lastName
let lastRow = native.row(lastName)

/**
 * @param {unknown} key
 * @param {number} partitions
 * @param {any} [partitioner] It can be left out before the options.
 * @param {unknown} [options]
 * @param {unknown} [next]
 * @returns {number | null}
 */
function partition(key, partitions, partitioner, options, next) {
  if (next !== undefined) refuseOptions('partition', next)
  // A getter of the options may call this function again, so they are read before `lastRow` is set.
  if (options !== undefined) return partition(formatted(key, options), partitions, partitioner)
  if (partitioner !== lastName) {
    if (isOptions(partitioner)) return partition(key, partitions, undefined, partitioner)
    lastRow = rows.get(partitioner) ?? addRow(partitioner)
    lastName = partitioner
  }
  return placeByRow(key, partitions, lastRow)
}

/**
 * Options can come from another realm. An object such as the promise of a name has no members either,
 * and must not pass for empty options.
 *
 * @param {unknown} value
 */
function isOptions(value) {
  if (!isObject(value)) return false
  const names = Object.keys(value)
  if (names.length > 0) return names.some((name) => /^key/i.test(name))
  return Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) === null
}

/** @param {string | undefined} name */
function addRow(name) {
  const row = native.row(name)
  if (rows.size === MOST_NAMES) rows.clear()
  rows.set(name, row)
  return row
}

// A longer text is not looked up as a name, because `String.replace` passes it again for each match.
const MAX_NAME_LENGTH = 200

/**
 * Whether two arguments are a partition count and a partitioner's name. They then win over the offset and
 * the text from `String.replace`: `('a', 6, 'librdkafka')` names a partitioner, and `('a', 6, 'user: a')` does not.
 *
 * @param {number} count
 * @param {unknown} name
 */
function areCountAndName(count, name) {
  if (count === 0 || typeof name !== 'string' || name.length > MAX_NAME_LENGTH) return false
  return native.isPartitioner(name)
}

class Partitioner {
  // One number for a partitioner and a count. A native object would have to be unwrapped in each
  // call, which takes longer than the call itself. And JavaScript itself checks that `this` is a
  // Partitioner, since only that has this private field.
  #handle

  constructor(name, partitions, options) {
    refuseOptions('new Partitioner', options)
    this.#handle = native.open(this, name, partitions)
  }

  partition(key, options, next, last) {
    const isAlone = options === undefined && next === undefined
    return place(isAlone ? key : this.#formatted(key, options, next, last), this.#handle)
  }

  hash(key, options, next, last) {
    return native.hash(this.#formatted(key, options, next, last), this.#handle)
  }

  // A method may be called like the function, with a count and a name, if they agree with this object.
  #formatted(key, count, name, options) {
    const isLikeFunction = typeof count === 'number' && (typeof name === 'string' || isObject(name))
    if (!isLikeFunction) return formatted(key, count, name)
    if (isCallback(key, count, name) && !areCountAndName(count, name)) return key
    if (isObject(name)) return this.#formatted(formatted(key, name, options), count, this.name)
    const [bytes, named] = [formatted(key, options), new Partitioner(name, count)]
    const isSameRule = count === this.partitions && named.keyed === this.keyed
    // Two clients with one rule can still differ for an empty or a null key.
    if (isSameRule && place(bytes, named.#handle) === place(bytes, this.#handle)) return bytes
    const why = `${this} got the arguments of ${named}: pass only the key, or call partition(key, count, name)`
    throw Object.assign(new TypeError(why), { code: 'key_type' })
  }

  partitionBatch(keys, options, next) {
    refuseOptions('partitionBatch', next)
    return native.placeBatch(list, pack, int32s, withoutStrayFormat(keys), options, this.#handle)
  }

  hashBatch(keys, options, next) {
    refuseOptions('hashBatch', next)
    return native.hashBatch(list, pack, uint32s, withoutStrayFormat(keys), options, this.#handle)
  }

  countBatch(keys, options, next) {
    refuseOptions('countBatch', next)
    const counted = native.countBatch(list, pack, float64s, withoutStrayFormat(keys), options, this.#handle)
    return deprecated.withMember(counted, 'unkeyed')
  }

  toString() {
    return `Partitioner('${this.name}', ${this.partitions})`
  }
}

deprecated.withMember(Partitioner.prototype, 'missingKey')

class RoundRobin {
  #state

  constructor(options) {
    this.#state = native.openRoundRobin(options)
  }

  partition(partitions, options) {
    return native.roundRobinPartition(this.#state, partitions, options)
  }
}

class StickyCache {
  #state

  constructor(options) {
    this.#state = native.openStickyCache(options)
  }

  partition(partitions, options) {
    return native.stickyCachePartition(this.#state, random, partitions, options)
  }

  onNewBatch(prev, partitions, options) {
    return native.stickyCacheOnNewBatch(this.#state, random, prev, partitions, options)
  }

  place(partitions, hasRoom, options) {
    return native.stickyCachePlace(this.#state, random, partitions, hasRoom, options)
  }
}

const hashing = (hash) => (key, options, next) => hash(formatted(key, options, next))

const withMissingKey = (row) => deprecated.withMember(row, 'missingKey')
const partitioners = () => native.partitioners().map(withMissingKey)
const clients = () => native.clients().map(withMissingKey)
const settings = (client, like) =>
  deprecated.withMember(native.settings(client, like), 'missingKeyDiffers')

// Makes an array for results. It throws if there is no memory; Node-API would end the process.
const int32s = (length) => new Int32Array(length)
const uint32s = (length) => new Uint32Array(length)
const float64s = (length) => new Float64Array(length)

const plain = withoutOptions(
  { groupPartition: native.groupPartition, partitioners, clients, settings, probeKeys, checkConfig },
  { groupPartition: 2, partitioners: 0, clients: 0, settings: 2, checkConfig: 3 },
)

// The counts include the options.
const checks = withoutOptions(
  analysis,
  { identify: 4, splitKeys: 4, verify: 5, spread: 4, compare: 2, explain: 3, chooseKey: 3, keysFor: 3 },
)

// For `byteBuffer` and `schemaIdPrefixProtobuf`, the count includes their options.
const key = withoutOptions(native.key, {
  byteBuffer: 2,
  schemaIdHeader: 2,
  schemaIdPrefix: 2,
  schemaIdPrefixProtobuf: 4,
  sessionWindowed: 3,
  timeWindowed: 2,
})

const { javaPartitionOrder } = withoutOptions(
  { javaPartitionOrder: native.javaPartitionOrder },
  { javaPartitionOrder: 3 },
)

module.exports = {
  partition,
  Partitioner,
  murmur2: hashing(native.murmur2),
  crc32: hashing(native.crc32),
  fnv1a: hashing(native.fnv1a),
  kafkajsLegacy: hashing(native.kafkajsLegacy),
  ...plain,
  ...checks,
  key,
  assign: { RoundRobin, StickyCache, javaPartitionOrder },
  version: native.version(),
  ...deprecated.functions({ ...analysis, checkConfig: plain.checkConfig }),
}
