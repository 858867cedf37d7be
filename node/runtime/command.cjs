#!/usr/bin/env node
// @ts-check
'use strict'

// The `copartition` executable of this npm package. It only forwards to the real CLI, which is
// installed separately because it is as large as the whole package. npx and `npm run` find this
// script first, so it runs the CLI of the package copartition-cli, or else the one on PATH.

const { spawn } = require('node:child_process')
const { accessSync, constants, realpathSync, statSync } = require('node:fs')
const { delimiter, resolve } = require('node:path')

// A file on PATH can be a package manager's shim that starts this script again. This environment
// variable lists the files that were tried, so that the script then moves on to the next one.
const TRIED_VARIABLE = 'COPARTITION_COMMANDS_TRIED'

/** The exit status if the CLI cannot be run. */
const ERROR_STATUS = 2
/** A shell reports a process that a signal has ended with this plus the signal's number. */
const SIGNAL_STATUS_BASE = 128

const cliPackageScript = findCliPackage()
if (cliPackageScript) require(cliPackageScript)
else runFromPath()

/**
 * Returns the path of the launcher in the package copartition-cli, if that package is installed.
 *
 * @returns {string | undefined}
 */
function findCliPackage() {
  try {
    return require.resolve('copartition-cli/copartition.cjs')
  } catch {
    return undefined
  }
}

/** Runs the CLI from PATH with this process's arguments, and exits in the same way as it does. */
function runFromPath() {
  const triedFiles = process.env[TRIED_VARIABLE]?.split(delimiter) ?? []
  const executable = findOnPath(triedFiles)
  if (!executable)
    fail('the command is installed separately: see docs/install.md in its repository')

  // Signals are forwarded, or `copartition watch` would outlive this process. The handlers are
  // installed first, because a signal can arrive as soon as the CLI has started.
  for (const signal of /** @type {const} */ (['SIGHUP', 'SIGINT', 'SIGTERM'])) {
    process.on(signal, () => child.kill(signal))
  }

  const env = { ...process.env, [TRIED_VARIABLE]: [...triedFiles, executable].join(delimiter) }
  const child = spawn(executable, process.argv.slice(2), { stdio: 'inherit', env })
  child.on('error', ({ message }) => fail(`cannot run ${executable}: ${message}`))
  child.on('exit', (status, signal) => {
    if (!signal) {
      process.exitCode = status ?? ERROR_STATUS
      return
    }
    // A signal has ended the CLI. Remove the forwarding handler, and end with the same signal.
    process.removeAllListeners(signal)
    process.kill(process.pid, signal)
    // This process survives a signal that Node.js ignores, such as SIGPIPE. It then exits with the
    // status that a shell would report.
    process.exitCode = SIGNAL_STATUS_BASE + require('node:os').constants.signals[signal]
  })
}

/**
 * Returns the first `copartition` executable on PATH that is not in `triedFiles`.
 *
 * @param {string[]} triedFiles
 * @returns {string | undefined}
 */
function findOnPath(triedFiles) {
  const fileName = process.platform === 'win32' ? 'copartition.exe' : 'copartition'
  return (process.env.PATH ?? '')
    .split(delimiter)
    .filter(Boolean)
    .map((directory) => resolve(directory, fileName))
    .find((file) => !triedFiles.includes(file) && isOtherExecutable(file))
}

/**
 * Returns whether a file is executable, and is neither this script nor a link to it.
 *
 * @param {string} file
 * @returns {boolean}
 */
function isOtherExecutable(file) {
  try {
    accessSync(file, constants.X_OK)
    return statSync(file).isFile() && realpathSync(file) !== __filename
  } catch {
    return false
  }
}

/**
 * Prints an error, and exits with `ERROR_STATUS`.
 *
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  console.error(`copartition: ${message}`)
  process.exit(ERROR_STATUS)
}
