'use strict'

// Loads WebAssembly in a browser. The module is text in a script, so that no bundler needs a setting, and
// no caller has to wait for a download.

// Jest with jsdom asks for the browser's files too, but runs them in Node.js, and the package may have
// been built without WebAssembly. Bundlers do not follow a `require` that is found like this.
const isJest = !globalThis.Deno && globalThis.process?.env?.JEST_WORKER_ID
const requireInJest = isJest && Reflect.get(module, 'require')

module.exports = requireInJest ? requireInJest.call(module, './native.cjs') : load()

function load() {
  const text = atob(require('./copartition.base64.cjs'))
  const bytes = new Uint8Array(text.length).map((_, at) => text.charCodeAt(at))
  return require('./wasm.cjs').instantiate(new WebAssembly.Module(bytes))
}
