// @ts-check
// Runs cargo for the build scripts.

import { spawnSync } from 'node:child_process'

// Rust links musl statically by default, and then makes no shared library.
const SHARED_MUSL = `target.'cfg(target_env="musl")'.rustflags=["-Ctarget-feature=-crt-static"]`

/**
 * Compiles the module and returns its path, which depends on the platform and on cargo's settings.
 * @param {string[]} options
 * @returns {string}
 */
export function compile(options) {
  const build = [
    'build',
    '--locked',
    '--package=copartition-node',
    '--config',
    SHARED_MUSL,
    ...options,
  ]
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
 * Prints the message and ends the process with an error.
 * @param {string} message
 * @returns {never}
 */
export function fail(message) {
  console.error(message)
  process.exit(1)
}
