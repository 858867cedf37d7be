'use strict'

// Loads the native module. Each platform has a package with its own, an optional dependency of this
// one, so that npm installs only the one that fits. Without it, WebAssembly gives the same answers.

const platform = !globalThis.Deno && require('./platform.cjs')

// Deno would ask for permissions to find and load a native module. Bundlers leave out a file that is
// required like this.
module.exports = platform ? load() : require('node:module').createRequire(__filename)('./wasm_browser.cjs')

function load() {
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
  return fallBack(notBuilt())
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
  const { version } = require('../package.json')
  return (
    `copartition needs its package for this platform, @copartition/${platform}, which is not installed. ` +
    'npm leaves it out with --omit=optional, and when node_modules or the lock file came from another platform. ' +
    `Install it with: npm install @copartition/${platform}@${version}`
  )
}

function notLoaded({ message }) {
  const [reason] = message.split('\n', 1)
  return `Node.js ${process.version} cannot load @copartition/${platform}: ${reason}`
}

function notBuilt() {
  const { optionalDependencies } = require('../package.json')
  const platforms = Object.keys(optionalDependencies).map((name) => name.split('/')[1])
  return `copartition has no package for ${platform}, only for ${platforms.join(', ')}`
}
