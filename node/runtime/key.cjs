// @ts-check
'use strict'

// The functions of the namespace `key`, which `index.d.ts` documents. A native function does not
// tell its number of parameters, so each is wrapped in a function that names them.

const { key } = require('#native')
const { asOutput } = require('./output_arrays.cjs')

/** The length in bytes of the longest key that is faster to copy here than to allocate natively. */
const MAX_COPIED_LENGTH = 128

// Captured at load time, before other code can replace them. Browsers have no `Buffer`.
const { Buffer, Uint8Array } = globalThis
/** @type {(length: number) => Uint8Array} */
const allocate = Buffer?.allocUnsafe ?? ((length) => new Uint8Array(length))

/** The array to which the native functions write a short key. */
const output = asOutput(new Uint8Array(MAX_COPIED_LENGTH))

/**
 * Returns the key that a native function has made.
 *
 * @param {unknown} result The key itself, or the number of its bytes in `output`.
 */
function toBuffer(result) {
  if (typeof result !== 'number') return result
  const bytes = allocate(result)
  for (let index = 0; index < result; index++) bytes[index] = output[index]
  return bytes
}

/** @type {Record<keyof typeof key, (...args: any[]) => unknown>} */
module.exports = {
  boolean: (value) => toBuffer(key.boolean(output, value)),
  byteBuffer: (array, options) => toBuffer(key.byteBuffer(output, array, options)),
  candidates: (bytes) => key.candidates(bytes),
  double: (number) => toBuffer(key.double(output, number)),
  float: (number) => toBuffer(key.float(output, number)),
  int: (number) => toBuffer(key.int(output, number)),
  jsonString: (text) => toBuffer(key.jsonString(output, text)),
  kafkajsNumber: (number) => toBuffer(key.kafkajsNumber(output, number)),
  kafkajsString: (text) => toBuffer(key.kafkajsString(output, text)),
  kafkajsUint8Array: (bytes) => toBuffer(key.kafkajsUint8Array(output, bytes)),
  long: (number) => toBuffer(key.long(output, number)),
  rawDouble: (number) => toBuffer(key.rawDouble(output, number)),
  schemaIdHeader: (guid, indexes) => toBuffer(key.schemaIdHeader(output, guid, indexes)),
  schemaIdPrefix: (schemaId, payload) => toBuffer(key.schemaIdPrefix(output, schemaId, payload)),
  schemaIdPrefixProtobuf: (schemaId, indexes, payload, options) =>
    toBuffer(key.schemaIdPrefixProtobuf(output, schemaId, indexes, payload, options)),
  sessionWindowed: (inner, start, end) => toBuffer(key.sessionWindowed(output, inner, start, end)),
  short: (number) => toBuffer(key.short(output, number)),
  string: (text) => toBuffer(key.string(output, text)),
  timeWindowed: (inner, start) => toBuffer(key.timeWindowed(output, inner, start)),
  uuid: (uuid) => toBuffer(key.uuid(output, uuid)),
}
