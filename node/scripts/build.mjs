// @ts-check
// Builds the package into `dist/`. Package managers run this for a checkout or a git URL.
// npm only links a checkout, so the package is a copy: in `node/`, the tests' unoptimized module and
// this one would replace each other.

import { spawnSync } from 'node:child_process'
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

const NO_WASM = 'copartition was built without WebAssembly: install it with COPARTITION_WASM=1'

// An empty variable counts as not set, as in a shell.
const analysis = process.env.COPARTITION_ANALYSIS || 'on'
if (analysis !== 'on' && analysis !== 'off') {
  fail(`COPARTITION_ANALYSIS must be on or off, got ${JSON.stringify(analysis)}`)
}

process.chdir(fileURLToPath(new URL('../..', import.meta.url)))

// Rust links musl statically by default, and then makes no shared library.
const sharedMusl = `target.'cfg(target_env="musl")'.rustflags=["-Ctarget-feature=-crt-static"]`
const native = compile(['--profile=published', '--config', sharedMusl])
const wasm =
  process.env.COPARTITION_WASM === '1' &&
  compile(['--profile=web', '--target=wasm32-unknown-unknown'])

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

/**
 * Compiles the module and returns its path, which depends on the platform and on cargo's settings.
 * @param {string[]} options
 * @returns {string}
 */
function compile(options) {
  const build = ['build', '--locked', '--package=copartition-node', ...options]
  if (analysis === 'off') build.push('--no-default-features')
  const cargo = spawnSync('cargo', [...build, '--message-format=json-render-diagnostics'], {
    encoding: 'utf8',
    maxBuffer: Infinity,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  if (cargo.error) {
    fail('copartition needs Rust, but cargo is not on PATH: install it from https://rustup.rs')
  }
  if (cargo.status !== 0) fail('copartition could not be compiled: see the error of cargo above')
  /** @type {{ target?: { name: string }, filenames?: string[] }[]} */
  const messages = cargo.stdout
    .split('\n')
    .filter((line) => line.startsWith('{'))
    .map((line) => JSON.parse(line))
  const files = messages.find(({ target }) => target?.name === 'copartition_node')?.filenames
  return (
    files?.find((file) => /\.(so|dylib|dll|wasm)$/.test(file)) ??
    fail('cargo made no shared library of copartition for this platform')
  )
}

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  console.error(message)
  process.exit(1)
}
