// @ts-check
'use strict'

// The functions of the namespace `key`, which `index.d.ts` documents. A native function does not
// tell its number of parameters, so each is wrapped in a function that names them.

const { key, keyFormats } = require('#native')
const { asOutput } = require('./output_arrays.cjs')
const request = require('./request.cjs')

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
  if (result > request.MAX_LOOP_LENGTH) bytes.set(output.subarray(0, result))
  else for (let index = 0; index < result; index++) bytes[index] = output[index]
  return bytes
}

/**
 * Returns a serializer of numbers that tries the fast path of `request.cjs` first.
 *
 * @param {'double' | 'float' | 'int' | 'long' | 'short'} name The serializer and its key format.
 * @returns {(number: any) => unknown}
 */
function createNumberSerializer(name) {
  const format = keyFormats().indexOf(name)
  // Every key format for numbers takes a BigInt, but only one of these serializers does.
  const takesBigInt = name === 'long'
  return (number) => {
    if (typeof number === 'number' || (takesBigInt && typeof number === 'bigint')) {
      const length = request.serializeNumber(number, format)
      if (length !== undefined) return request.copyResult(allocate(length), length)
    }
    return toBuffer(key[name](output, number))
  }
}

/** @type {(schemaId: number, payload: unknown) => unknown} */
function schemaIdPrefix(schemaId, payload) {
  const length = request.prefixSchemaId(schemaId, payload)
  if (length !== undefined) return request.copyResult(allocate(length), length)
  return toBuffer(key.schemaIdPrefix(output, schemaId, payload))
}

/** @type {Record<keyof typeof key, (...args: any[]) => unknown>} */
module.exports = {
  boolean: (value) => toBuffer(key.boolean(output, value)),
  byteBuffer: (array, options) => toBuffer(key.byteBuffer(output, array, options)),
  candidates: (bytes) => key.candidates(bytes),
  double: createNumberSerializer('double'),
  float: createNumberSerializer('float'),
  int: createNumberSerializer('int'),
  jsonString: (text) => toBuffer(key.jsonString(output, text)),
  kafkajsNumber: (number) => toBuffer(key.kafkajsNumber(output, number)),
  kafkajsString: (text) => toBuffer(key.kafkajsString(output, text)),
  kafkajsUint8Array: (bytes) => toBuffer(key.kafkajsUint8Array(output, bytes)),
  long: createNumberSerializer('long'),
  rawDouble: (number) => toBuffer(key.rawDouble(output, number)),
  schemaIdHeader: (guid, indexes) => toBuffer(key.schemaIdHeader(output, guid, indexes)),
  schemaIdPrefix,
  schemaIdPrefixProtobuf: (schemaId, indexes, payload, options) =>
    toBuffer(key.schemaIdPrefixProtobuf(output, schemaId, indexes, payload, options)),
  sessionWindowed: (inner, start, end) => toBuffer(key.sessionWindowed(output, inner, start, end)),
  short: createNumberSerializer('short'),
  string: (text) => toBuffer(key.string(output, text)),
  timeWindowed: (inner, start) => toBuffer(key.timeWindowed(output, inner, start)),
  uuid: (uuid) => toBuffer(key.uuid(output, uuid)),
}
