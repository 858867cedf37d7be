'use strict'

// Packs the keys of an array into one buffer, since reading them one by one through Node-API takes
// several times as long. It only packs bytes and ASCII text; other keys are read one by one.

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
// jsdom has no TextEncoder, so texts are read one by one there.
const encoder = TextEncoder && new TextEncoder()
const encodeInto = encoder?.encodeInto

// Less than the longest string of V8.
const MOST_BYTES = 2 ** 28

// `{ data, offsets, validity }` of the keys from `start` to before `end`; undefined if they must be
// read one by one.
function pack(keys, start, end) {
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
    if (!encodeInto) return
    const text = apply(join, parts, [''])
    // Other characters have more bytes than UTF-16 units.
    if (apply(encodeInto, encoder, [text, data]).read !== text.length) return
  } else {
    for (let row = 0; row < parts.length; row++) {
      const part = parts[row]
      if (part === null || part === undefined) continue
      // A getter of a later key may have changed it.
      if (apply(lengthOf, part, []) !== offsets[row + 1] - offsets[row]) return
      apply(set, data, [part, offsets[row]])
    }
  }
  return { data, offsets, validity }
}

module.exports = { pack }
