'use strict'

// Loads the native module. A package that was built from the sources has it beside this file, and a
// release has a package for each platform. Without it, WebAssembly gives the same answers.
//
// The package has its own loader and types, because napi's loader for browsers is asynchronous, and its
// types describe only the native module.

const platform = !globalThis.Deno && require('./platform.cjs')

// Deno would ask for permissions to find and load a native module. Bundlers leave out a file that is
// required like this.
module.exports = platform ? load() : require('node:module').createRequire(__filename)('./wasm_browser.cjs')

function load() {
  try {
    return require('./copartition.node')
  } catch (cause) {
    if (cause.code !== 'MODULE_NOT_FOUND') return fallBack(notLoaded(cause), cause)
  }
  try {
    // Bundlers find only names that are written out, and allow a missing package only inside `try`.
    switch (platform) {
      case 'darwin-arm64':
        return require('@copartition/darwin-arm64')
      case 'darwin-x64':
        return require('@copartition/darwin-x64')
      case 'linux-arm64-gnu':
        return require('@copartition/linux-arm64-gnu')
      case 'linux-arm64-musl':
        return require('@copartition/linux-arm64-musl')
      case 'linux-x64-gnu':
        return require('@copartition/linux-x64-gnu')
      case 'linux-x64-musl':
        return require('@copartition/linux-x64-musl')
      case 'win32-x64':
        return require('@copartition/win32-x64')
    }
  } catch (cause) {
    return fallBack(cause.code === 'MODULE_NOT_FOUND' ? notInstalled() : notLoaded(cause), cause)
  }
  return fallBack(notInstalled())
}

function fallBack(why, cause) {
  let compiled
  try {
    const file = require('node:path').join(__dirname, 'copartition.wasm')
    compiled = new WebAssembly.Module(require('node:fs').readFileSync(file))
  } catch {
    throw Object.assign(new Error(why, { cause }), { code: 'native_module' })
  }
  // On a platform without a package, there is nothing to fix.
  if (cause) process.emitWarning('copartition uses WebAssembly, which is slower', { code: 'native_module', detail: why })
  return require('./wasm.cjs').instantiate(compiled)
}

function notInstalled() {
  return (
    `copartition has no native module for ${platform}. ` +
    'If the program is bundled, let the bundler copy copartition.node, or mark copartition as external. ' +
    'Otherwise the package was installed for another platform, or without its optional packages: install it ' +
    'again on this one. See docs/node.md in its repository'
  )
}

function notLoaded({ message }) {
  const [reason] = message.split('\n', 1)
  return (
    `Node.js ${process.version} on ${platform} cannot load the native module of copartition: ${reason}. ` +
    'If it was built for another platform or a newer glibc, build it for this one: see docs/install.md in its repository'
  )
}
