// @ts-check
// Compiles the crate copartition-node with cargo, for `build.mjs` and `build_dev.mjs`.

import { spawnSync } from 'node:child_process'

// By default, Rust links musl statically, and then cannot build a shared library.
const DYNAMIC_MUSL_CONFIG = `target.'cfg(target_env="musl")'.rustflags=["-Ctarget-feature=-crt-static"]`

/**
 * Compiles the native module and returns its path. Exits the process if the build fails.
 *
 * @param {string[]} options Further arguments for `cargo build`.
 * @returns {string}
 */
export function compile(options) {
  const args = [
    'build',
    '--locked',
    '--package=copartition-node',
    '--config',
    DYNAMIC_MUSL_CONFIG,
    ...options,
    '--message-format=json-render-diagnostics',
  ]
  const cargo = spawnSync('cargo', args, {
    encoding: 'utf8',
    maxBuffer: Infinity,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  if (cargo.error) {
    fail('copartition needs Rust, but cargo is not on PATH: install it from https://rustup.rs')
  }
  if (cargo.status !== 0) fail('copartition could not be compiled: see the error of cargo above')

  return (
    findSharedLibrary(cargo.stdout) ??
    fail('cargo made no shared library of copartition for this platform')
  )
}

/**
 * Returns the path of the compiled module from cargo's JSON messages. The path depends on the
 * platform and on cargo's settings.
 *
 * @param {string} cargoOutput
 * @returns {string | undefined}
 */
function findSharedLibrary(cargoOutput) {
  /** @type {{ target?: { name: string }, filenames?: string[] }[]} */
  const messages = cargoOutput
    .split('\n')
    .filter((line) => line.startsWith('{'))
    .map((line) => JSON.parse(line))
  const files = messages.find(({ target }) => target?.name === 'copartition_node')?.filenames
  return files?.find((file) => /\.(so|dylib|dll|wasm)$/.test(file))
}

/**
 * Prints an error, and exits with status 1.
 *
 * @param {string} message
 * @returns {never}
 */
export function fail(message) {
  console.error(message)
  process.exit(1)
}
