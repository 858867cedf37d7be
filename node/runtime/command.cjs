#!/usr/bin/env node
// @ts-check
'use strict'

// The command is installed separately, since it is as large as all the rest. npx and `npm run` find
// this script first, so it runs the command: that of the package copartition-cli, or the one on PATH.

const { spawn } = require('node:child_process')
const { accessSync, constants, realpathSync, statSync } = require('node:fs')
const { delimiter, resolve } = require('node:path')

// A file on PATH can be a package manager's wrapper that starts this script again. This variable
// lists the files that were tried, so that the script then goes on to the next one.
const TRIED = 'COPARTITION_COMMANDS_TRIED'

const packaged = findPackaged()
if (packaged) require(packaged)
else runFromPath()

/** @returns {string | undefined} */
function findPackaged() {
  try {
    return require.resolve('copartition-cli/copartition.cjs')
  } catch {
    return undefined
  }
}

function runFromPath() {
  const tried = process.env[TRIED]?.split(delimiter) ?? []
  const name = process.platform === 'win32' ? 'copartition.exe' : 'copartition'
  const command = (process.env.PATH ?? '')
    .split(delimiter)
    .filter(Boolean)
    .map((folder) => resolve(folder, name))
    .find((file) => !tried.includes(file) && isAnotherProgram(file))
  if (!command) fail('the command is installed separately: see docs/install.md in its repository')
  const env = { ...process.env, [TRIED]: [...tried, command].join(delimiter) }
  // Otherwise `watch` would go on after this process was stopped. The handlers come first, since a
  // signal can arrive as soon as the command has started.
  for (const signal of /** @type {const} */ (['SIGHUP', 'SIGINT', 'SIGTERM'])) {
    process.on(signal, () => child.kill(signal))
  }
  const child = spawn(command, process.argv.slice(2), { stdio: 'inherit', env })
  child.on('error', ({ message }) => fail(`cannot run ${command}: ${message}`))
  child.on('exit', (status, signal) => {
    if (signal) process.removeAllListeners(signal).kill(process.pid, signal)
    // Node.js ignores SIGPIPE, and then ends with the status that a shell gives.
    process.exitCode = signal ? 128 + require('node:os').constants.signals[signal] : (status ?? 2)
  })
}

/**
 * @param {string} file
 * @returns {boolean}
 */
function isAnotherProgram(file) {
  try {
    accessSync(file, constants.X_OK)
    return statSync(file).isFile() && realpathSync(file) !== __filename
  } catch {
    return false
  }
}

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  console.error(`copartition: ${message}`)
  process.exit(2)
}
