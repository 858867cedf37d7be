// @ts-check

// Java's partitioner in plain JavaScript: the few lines that a user could write instead of
// installing a package. The benchmarks compare copartition with it.

const SEED = 0x9747b28c
const MULTIPLIER = 0x5bd1e995

/**
 * Returns the partition of a key. A string is encoded as UTF-8 first.
 *
 * @param {string | Uint8Array} key
 * @param {number} partitions
 * @returns {number}
 */
export function partition(key, partitions) {
  const bytes = typeof key === 'string' ? Buffer.from(key) : key
  return (murmur2(bytes) & 0x7fffffff) % partitions
}

/**
 * Returns Kafka's murmur2 hash of the bytes, as a signed 32-bit integer.
 *
 * @param {Uint8Array} bytes
 * @returns {number}
 */
function murmur2(bytes) {
  const length = bytes.length
  const tail = length & ~3
  let hash = SEED ^ length
  for (let i = 0; i < tail; i += 4) {
    let word = bytes[i] | (bytes[i + 1] << 8) | (bytes[i + 2] << 16) | (bytes[i + 3] << 24)
    word = Math.imul(word, MULTIPLIER)
    word = Math.imul(word ^ (word >>> 24), MULTIPLIER)
    hash = Math.imul(hash, MULTIPLIER) ^ word
  }
  const remaining = length - tail
  if (remaining > 2) hash ^= bytes[tail + 2] << 16
  if (remaining > 1) hash ^= bytes[tail + 1] << 8
  if (remaining > 0) hash = Math.imul(hash ^ bytes[tail], MULTIPLIER)
  hash = Math.imul(hash ^ (hash >>> 13), MULTIPLIER)
  return hash ^ (hash >>> 15)
}
