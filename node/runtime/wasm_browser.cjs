'use strict'

// Loads WebAssembly in a browser. The module is text in a script, so that no bundler needs a setting, and
// no caller has to wait for a download.

const { instantiate } = require('./wasm.cjs')

const text = atob(require('./copartition.base64.cjs'))
const bytes = new Uint8Array(text.length).map((_, at) => text.charCodeAt(at))

module.exports = instantiate(new WebAssembly.Module(bytes))
