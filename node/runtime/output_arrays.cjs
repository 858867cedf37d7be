// @ts-check
'use strict'

// Lists the typed arrays that the native module writes to when they are passed as arguments.
// WebAssembly works on a copy of each array, and `wasm.cjs` copies only these back.

/** @type {WeakSet<object>} */
const outputArrays = new WeakSet()

/**
 * Allows the native module to write to an array, and returns that array.
 *
 * @template {object} T
 * @param {T} array
 */
function asOutput(array) {
  outputArrays.add(array)
  return array
}

module.exports = { asOutput, outputArrays }
