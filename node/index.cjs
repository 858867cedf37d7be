'use strict'

// The package's functions, `partition` and `Partitioner` first. They pass their arguments on to the
// native module, whose source is crates/copartition-node.

const native = require('#native')
const analysis = require('./runtime/analysis.cjs')
const batch = require('./runtime/batch.cjs')
const key = require('./runtime/key.cjs')
const { formatted, isObject, refuseExtra, withArity } = require('./runtime/options.cjs')
const { random } = require('./runtime/random.cjs')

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
 * @param {unknown[]} extras
 * @returns {number | null}
 */
function partition(key, partitions, partitioner, options, ...extras) {
  if (extras.length > 0) refuseExtra('partition', extras)
  if (options === undefined && isObject(partitioner) && 'keyFormat' in partitioner) {
    return partition(key, partitions, undefined, partitioner)
  }
  // A getter of the options may call this function again, so they are read before `lastRow` is set.
  const bytes = options === undefined ? key : native.formattedKey(key, options)
  if (partitioner !== lastName) {
    lastRow = rows.get(partitioner) ?? addRow(partitioner)
    lastName = partitioner
  }
  return placeByRow(bytes, partitions, lastRow)
}

/** @param {string | undefined} name */
function addRow(name) {
  const row = native.row(name)
  if (rows.size === MOST_NAMES) rows.clear()
  rows.set(name, row)
  return row
}

class Partitioner {
  // One number for a partitioner and a count. A native object would have to be unwrapped in each
  // call, which takes longer than the call itself. And JavaScript itself checks that `this` is a
  // Partitioner, since only that has this private field.
  #handle

  constructor(name, partitions, ...extras) {
    refuseExtra('new Partitioner', extras)
    this.#handle = native.open(this, name, partitions)
  }

  partition(key, options, ...extras) {
    return place(formatted('partition', key, options, extras), this.#handle)
  }

  hash(key, options, ...extras) {
    return native.hash(formatted('hash', key, options, extras), this.#handle)
  }

  partitionBatch(keys, options, ...extras) {
    refuseExtra('partitionBatch', extras)
    return batch.partitionBatch(keys, options, this.#handle)
  }

  hashBatch(keys, options, ...extras) {
    refuseExtra('hashBatch', extras)
    return batch.hashBatch(keys, options, this.#handle)
  }

  countBatch(keys, options, ...extras) {
    refuseExtra('countBatch', extras)
    return batch.countBatch(keys, options, this.#handle)
  }

  toString() {
    return `Partitioner('${this.name}', ${this.partitions})`
  }
}

class RoundRobin {
  #state

  constructor(options, ...extras) {
    refuseExtra('new RoundRobin', extras)
    this.#state = native.openRoundRobin(options)
  }

  partition(partitions, options, ...extras) {
    refuseExtra('partition', extras)
    return native.roundRobinPartition(this.#state, partitions, options)
  }
}

class StickyCache {
  #state

  constructor(options, ...extras) {
    refuseExtra('new StickyCache', extras)
    this.#state = native.openStickyCache(options)
  }

  partition(partitions, options, ...extras) {
    refuseExtra('partition', extras)
    return native.stickyCachePartition(this.#state, random, partitions, options)
  }

  onNewBatch(prev, partitions, options, ...extras) {
    refuseExtra('onNewBatch', extras)
    return native.stickyCacheOnNewBatch(this.#state, random, prev, partitions, options)
  }

  place(partitions, hasRoom, options, ...extras) {
    refuseExtra('place', extras)
    return native.stickyCachePlace(this.#state, random, partitions, hasRoom, options)
  }
}

function hashing(name) {
  const hash = native[name]
  return (key, options, ...extras) => hash(formatted(name, key, options, extras))
}

const javaPartitionOrder = (topic, partitions, total) => native.javaPartitionOrder(topic, partitions, total)

module.exports = {
  partition,
  Partitioner,
  murmur2: hashing('murmur2'),
  crc32: hashing('crc32'),
  fnv1a: hashing('fnv1a'),
  kafkajsLegacy: hashing('kafkajsLegacy'),
  ...withArity({
    groupPartition: (group, partitions) => native.groupPartition(group, partitions),
    partitioners: () => native.partitioners(),
    clients: () => native.clients(),
    settings: (client, like) => native.settings(client, like),
    ...analysis,
  }),
  key: withArity(key),
  assign: { RoundRobin, StickyCache, ...withArity({ javaPartitionOrder }) },
  version: native.version(),
}
