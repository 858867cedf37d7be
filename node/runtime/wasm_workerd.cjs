'use strict'

// Loads WebAssembly in Cloudflare Workers, which only run a module that was imported.

const { instantiate } = require('./wasm.cjs')

module.exports = instantiate(require('./wasm_module.mjs').default)
