'use strict'

// The JavaScript API of the native functions. It only passes values on: all checks and error texts
// are in the core.

const native = require('#native')
const deprecated = require('./runtime/deprecated.cjs')
const { document } = require('./runtime/document.cjs')
const { copyOfRecord, list } = require('./runtime/list.cjs')
const { formatted, isCallback, isObject, refuseOptions, withoutOptions, withoutStrayFormat } = require('./runtime/options.cjs')
const { pack } = require('./runtime/pack.cjs')
const { partition } = require('./runtime/partition.cjs')
const { random } = require('./runtime/random.cjs')

const analysis = native.identify ? native : require('./runtime/no_analysis.cjs')

// Stored before other code can replace it.
const { entries } = Object
const { Float64Array, Int32Array, Uint32Array } = globalThis

// Looking it up in the module took a twentieth of each call.
const { place } = native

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
    if (!isLikeFunction || isCallback(key, count, name)) return formatted(key, count, name)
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

function identify(keys, observed, partitions, options) {
  if (areRecords(observed, partitions)) {
    const { keys: of, observed: at, ...log } = columns(keys)
    return identify(of, at, observed, { ...log, ...partitions })
  }
  return document(analysis.identify(list, keys, observed, partitions, options))
}

function splitKeys(keys, observed, partitions, options) {
  if (areRecords(observed, partitions)) {
    const { keys: of, observed: at, ...log } = columns(keys)
    return splitKeys(of, at, observed, { ...log, ...partitions })
  }
  return document(analysis.splitKeys(list, keys, observed, partitions, options))
}

function verify(keys, observed, partitions, partitioner, options) {
  if (areRecords(observed, partitions)) {
    const { keys: of, observed: at, tombstones, ...log } = columns(keys)
    const [by, others] = named(partitions, partitioner)
    return verify(of, at, observed, by, { ...log, ...others })
  }
  return document(analysis.verify(list, keys, observed, partitions, ...named(partitioner, options)))
}

function spread(keys, partitions, partitioner, options) {
  const [by, others] = named(partitioner, options)
  return document(analysis.spread(list, keys, partitions, by, deprecated.withUnassigned(others)))
}

function compare(topics, options) {
  const checked = list(topics)?.map((topic) => withoutStrayFormat(topic, 'keyFormat'))
  return document(analysis.compare(list, checked ?? topics, options))
}

function plan(options) {
  return document(analysis.plan(list, options))
}

function explain(key, partitions, options) {
  return document(analysis.explain(key, partitions, options))
}

function chooseKey(events, partitions, options) {
  return document(analysis.chooseKey(list, list(events, json) ?? events, partitions, options))
}

function keysFor(partitions, partitioner, options) {
  return document(analysis.keysFor(list, partitions, ...named(partitioner, options)))
}

function probeKeys(partitions) {
  return document(analysis.probeKeys(partitions))
}

function checkConfig(client, settings, like) {
  return document(analysis.checkConfig(list, client, written(settings), like))
}

// Whether a function was called with records and their partition count, not with two columns.
const areRecords = (observed, partitions) =>
  typeof observed !== 'object' && typeof partitions !== 'number'

// The partitioner and the options. The partitioner can be left out.
const named = (partitioner, options) =>
  typeof partitioner === 'object' && partitioner !== null && options === undefined
    ? [undefined, partitioner]
    : [partitioner, options]

// Makes columns of records. kafkajs has offsets and timestamps as text.
function columns(records) {
  const all = list(records, copyOfRecord)
  const first = all?.[0]
  if (isObject(first) && !all.some((record) => 'key' in Object(record))) {
    const why = `records must have a key, got one with ${Object.keys(first)}`
    throw Object.assign(new TypeError(why), { code: 'key_type' })
  }
  const column = (read) => all?.map(read)
  const long = (value) => (typeof value === 'string' ? BigInt(value) : value)
  return {
    keys: column((record) => record.key),
    observed: column((record) => record.partition),
    offsets: column((record) => long(record.offset)),
    timestamps: column((record) => long(record.timestamp)),
    tombstones: column(({ value }) => (value === undefined ? undefined : value === null)),
  }
}

// Writes an event as JSON, with BigInts as numbers.
const json = (event) =>
  JSON.stringify(event, (_, value) => (typeof value === 'bigint' ? String(value) : value))

// Makes an array for results. It throws if there is no memory; Node-API would end the process.
const int32s = (length) => new Int32Array(length)
const uint32s = (length) => new Uint32Array(length)
const float64s = (length) => new Float64Array(length)

// Writes an object of settings as lines of a properties file.
const written = (settings) =>
  typeof settings === 'object' && settings && !settings[Symbol.iterator]
    ? entries(settings).map(([name, value]) => `${name}=${value}`)
    : settings

const plain = withoutOptions(
  { groupPartition: native.groupPartition, partitioners, clients, settings, probeKeys, checkConfig },
  { groupPartition: 2, partitioners: 0, clients: 0, settings: 2, checkConfig: 3 },
)

// The counts include the options.
const checks = withoutOptions(
  { identify, splitKeys, verify, spread, compare, plan, explain, chooseKey, keysFor },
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
  ...deprecated.functions({ checkConfig: plain.checkConfig, plan, splitKeys }),
}
