// @ts-check
// Written by `cargo xtask generate`.
'use strict'

try {
  // @ts-ignore: only the build makes this file.
  module.exports = require('../../../dist/clients/confluent.cjs')
} catch (error) {
  throw require('../not_compiled.cjs').explain(error)
}
