'use strict'

// Packs the keys of an array into one buffer, since reading them one by one through Node-API takes
// several times as long. It packs bytes, text or integers; a mix of them is read one by one.

const { packIntegers } = require('./pack_integers.cjs')

// Stored before other code can replace them.
const { Buffer, Int32Array, Reflect, TextEncoder, Uint8Array } = globalThis
const { apply } = Reflect
const allocate = Buffer?.allocUnsafeSlow ?? ((length) => new Uint8Array(length))
const { join } = Array.prototype
const { prototype } = Object.getPrototypeOf(Uint8Array)
const { set } = prototype
const [classOf, lengthOf] = [Symbol.toStringTag, 'length'].map(
  (name) => Object.getOwnPropertyDescriptor(prototype, name).get,
)
// jsdom has no TextEncoder, so the native module converts all text there.
const encoder = TextEncoder && new TextEncoder()
const encodeInto = encoder?.encodeInto

// Less than the longest string of V8.
const MOST_BYTES = 2 ** 28

// Longer strings that are not ASCII are converted faster one by one.
const MAX_MEAN_UTF16_LENGTH = 256

// V8 answers this at once for a string that has only Latin-1 characters.
const BEYOND_LATIN1 = /[^\0-\xff]/

// Packs the keys from `start` to before `end`; undefined if they must be read one by one. The result's
// `form` is 'bytes' or 'ascii' for `{ data, offsets, validity }`, 'utf16' for `{ text, offsets,
// validity }`, or 'integers', but that only if the key format takes them.
function pack(keys, start, end, takesIntegers) {
  const parts = []
  const offsets = new Int32Array(end - start + 1)
  let validity
  let bytes = 0
  let areTexts
  for (let row = 0; row < end - start; row++) {
    const key = keys[start + row]
    if (key === null || key === undefined) {
      validity ??= new Uint8Array((end - start + 7) >> 3).fill(255)
      validity[row >> 3] &= ~(1 << (row & 7))
    } else {
      if (areTexts === undefined && takesIntegers && (typeof key === 'number' || typeof key === 'bigint')) {
        return packIntegers(keys, start, end)
      }
      const isText = typeof key === 'string'
      if (isText !== (areTexts ??= isText)) return
      if (!isText && apply(classOf, key, []) !== 'Uint8Array') return
      const length = isText ? key.length : apply(lengthOf, key, [])
      // Not bytes, or detached.
      if (!isText && length === 0) return
      bytes += length
    }
    if (bytes > MOST_BYTES) return
    parts[row] = key
    offsets[row + 1] = bytes
  }
  const data = allocate(bytes)
  if (areTexts) {
    const text = apply(join, parts, [''])
    // Other characters have more bytes than UTF-16 units.
    const isAscii =
      encodeInto && !BEYOND_LATIN1.test(text) && apply(encodeInto, encoder, [text, data]).read === text.length
    if (!isAscii && bytes > parts.length * MAX_MEAN_UTF16_LENGTH) return
    if (!isAscii) return { form: 'utf16', text, offsets, validity }
  } else {
    for (let row = 0; row < parts.length; row++) {
      const part = parts[row]
      if (part === null || part === undefined) continue
      // A getter of a later key may have changed it.
      if (apply(lengthOf, part, []) !== offsets[row + 1] - offsets[row]) return
      apply(set, data, [part, offsets[row]])
    }
  }
  return { form: areTexts ? 'ascii' : 'bytes', data, offsets, validity }
}

module.exports = { pack }
