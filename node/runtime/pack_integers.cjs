// @ts-check
'use strict'

// Copies the numbers and bigints of an array into a typed array, which the native module can read
// with one call.

// Captured at load time, before other code can replace them.
const { BigInt, BigInt64Array, Uint8Array } = globalThis
const { asIntN } = BigInt
const { isSafeInteger } = Number
const { is } = Object

/**
 * Packs the keys from `start` to before `end`. Returns undefined unless each one is null, undefined
 * or an integer that keeps its meaning as 64 bits.
 *
 * @param {unknown[]} keys
 * @param {number} start
 * @param {number} end
 */
function packIntegers(keys, start, end) {
  const integers = new BigInt64Array(end - start)
  let validity
  for (let row = 0; row < end - start; row++) {
    const key = keys[start + row]
    // The formats `float` and `double` keep the sign of -0.
    if (typeof key === 'number' && isSafeInteger(key) && !is(key, -0)) {
      integers[row] = BigInt(key)
    } else if (typeof key === 'bigint' && asIntN(64, key) === key) {
      integers[row] = key
    } else if (key === null || key === undefined) {
      validity ??= new Uint8Array((end - start + 7) >> 3).fill(255)
      validity[row >> 3] &= ~(1 << (row & 7))
    } else {
      return undefined
    }
  }
  return { form: 'integers', integers, validity }
}

module.exports = { packIntegers }
