// @ts-check
'use strict'

// The functions of the namespace `key`, which `index.d.ts` documents. A native function does not
// tell its number of parameters, so each is wrapped in a function that names them.

const { key } = require('#native')

/** @type {Record<keyof typeof key, (...args: any[]) => unknown>} */
module.exports = {
  boolean: (value) => key.boolean(value),
  byteBuffer: (array, options) => key.byteBuffer(array, options),
  candidates: (bytes) => key.candidates(bytes),
  double: (number) => key.double(number),
  float: (number) => key.float(number),
  int: (number) => key.int(number),
  jsonString: (text) => key.jsonString(text),
  kafkajsNumber: (number) => key.kafkajsNumber(number),
  kafkajsString: (text) => key.kafkajsString(text),
  kafkajsUint8Array: (bytes) => key.kafkajsUint8Array(bytes),
  long: (number) => key.long(number),
  rawDouble: (number) => key.rawDouble(number),
  schemaIdHeader: (guid, indexes) => key.schemaIdHeader(guid, indexes),
  schemaIdPrefix: (schemaId, payload) => key.schemaIdPrefix(schemaId, payload),
  schemaIdPrefixProtobuf: (schemaId, indexes, payload, options) =>
    key.schemaIdPrefixProtobuf(schemaId, indexes, payload, options),
  sessionWindowed: (inner, start, end) => key.sessionWindowed(inner, start, end),
  short: (number) => key.short(number),
  string: (text) => key.string(text),
  timeWindowed: (inner, start) => key.timeWindowed(inner, start),
  uuid: (uuid) => key.uuid(uuid),
}
