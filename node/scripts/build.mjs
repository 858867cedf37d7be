// @ts-check
// Builds the npm package into `dist/`. Package managers run this script when they install from a
// checkout or a git URL.
//
// npm installs a checkout as a symbolic link, so the package is assembled in its own directory. In
// `node/`, this optimized module and the tests' unoptimized one would overwrite each other.

import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { compile, fail } from './cargo.mjs'

const NO_WASM_MESSAGE =
  'copartition was built without WebAssembly. If a bundler has built this program for Node.js, ' +
  'mark the package and its subpaths as external: in Rollup, external: [/^copartition/]. ' +
  'For a browser, Deno or a worker, install it with COPARTITION_WASM=1'

// An empty variable counts as unset, as in a shell.
const analysis = process.env.COPARTITION_ANALYSIS || 'on'
if (analysis !== 'on' && analysis !== 'off') {
  fail(`COPARTITION_ANALYSIS must be on or off, got ${JSON.stringify(analysis)}`)
}

process.chdir(fileURLToPath(new URL('../..', import.meta.url)))

const features = analysis === 'off' ? ['--no-default-features'] : []
const nativeModule = compile(['--profile=published', ...features])
let wasmModule
if (process.env.COPARTITION_WASM === '1') {
  wasmModule = compile(['--profile=web', '--target=wasm32-unknown-unknown', ...features])
}

rmSync('dist', { recursive: true, force: true })
const entryPoints = readdirSync('node').filter((name) => name.startsWith('index.'))
for (const name of [...entryPoints, 'clients', 'runtime', 'LICENSE-THIRD-PARTY', 'sbom.cdx.json']) {
  cpSync(`node/${name}`, `dist/${name}`, { recursive: true })
}
cpSync(nativeModule, 'dist/runtime/copartition.node')

// In browsers, the package loads the WebAssembly module from this JavaScript file.
const base64File = 'dist/runtime/copartition.base64.cjs'
if (wasmModule) {
  cpSync(wasmModule, 'dist/runtime/copartition.wasm')
  writeFileSync(base64File, `module.exports = '${readFileSync(wasmModule, 'base64')}'\n`)
} else {
  writeFileSync(base64File, `throw new Error('${NO_WASM_MESSAGE}')\n`)
}
