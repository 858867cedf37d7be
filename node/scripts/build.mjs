// @ts-check
// Builds the package into `dist/`. Package managers run this for a checkout or a git URL.
// npm only links a checkout, so the package is a copy: in `node/`, the tests' unoptimized module and
// this one would replace each other.

import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { compile, fail } from './cargo.mjs'

const NO_WASM = 'copartition was built without WebAssembly: install it with COPARTITION_WASM=1'

// An empty variable counts as not set, as in a shell.
const analysis = process.env.COPARTITION_ANALYSIS || 'on'
if (analysis !== 'on' && analysis !== 'off') {
  fail(`COPARTITION_ANALYSIS must be on or off, got ${JSON.stringify(analysis)}`)
}

process.chdir(fileURLToPath(new URL('../..', import.meta.url)))

const features = analysis === 'off' ? ['--no-default-features'] : []
const native = compile(['--profile=published', ...features])
const wasm =
  process.env.COPARTITION_WASM === '1' &&
  compile(['--profile=web', '--target=wasm32-unknown-unknown', ...features])

rmSync('dist', { recursive: true, force: true })
const entries = readdirSync('node').filter((name) => name.startsWith('index.'))
for (const name of [...entries, 'clients', 'runtime']) {
  cpSync(`node/${name}`, `dist/${name}`, { recursive: true })
}
cpSync('node/LICENSE-THIRD-PARTY', 'dist/LICENSE-THIRD-PARTY')
cpSync(native, 'dist/runtime/copartition.node')
if (wasm) cpSync(wasm, 'dist/runtime/copartition.wasm')
writeFileSync(
  'dist/runtime/copartition.base64.cjs',
  wasm ? `module.exports = '${readFileSync(wasm, 'base64')}'\n` : `throw new Error('${NO_WASM}')\n`,
)
