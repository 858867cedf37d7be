// @ts-check
'use strict'

// pnpm, Yarn and Bun install a checkout without running its build, and report success. No script can
// stop them, so loading the package fails with the commands that install it.

const { existsSync, readFileSync } = require('node:fs')
const { dirname, join, resolve } = require('node:path')

// npm is last, since a project that has left it often keeps its lock file.
const ADD_BY_LOCK_FILE = [
  ['pnpm-lock.yaml', 'pnpm add'],
  ['yarn.lock', 'yarn add'],
  ['bun.lock', 'bun add'],
  ['bun.lockb', 'bun add'],
  ['package-lock.json', 'npm install'],
]

/**
 * Returns the error to throw for one that came from loading a file of `dist/`.
 * @param {any} cause
 * @returns {Error}
 */
function explain(cause) {
  if (cause?.code !== 'MODULE_NOT_FOUND') return cause
  const { version } = require('../../package.json')
  const script = require.main?.filename ?? process.argv[1]
  const folders = [...upFrom(process.cwd()), ...(script ? upFrom(dirname(script)) : [])]
  const project = folders.find(dependency)
  const [, add = 'npm install'] =
    upFrom(project ?? process.cwd())
      .map((folder) => ADD_BY_LOCK_FILE.find(([file]) => existsSync(join(folder, file))))
      .find(Boolean) ?? []
  const message =
    'copartition is not compiled, because the package manager did not run its build. ' +
    `Run this in ${project ?? 'your project'} (it needs Rust, and takes a few minutes):\n` +
    `  npm pack --ignore-scripts=false ${project ? quoted(source(project)) : 'CHECKOUT'}` +
    ` && ${add} ./copartition-${version}.tgz`
  return Object.assign(new Error(message), { code: 'native_module' })
}

/**
 * Returns a folder and those above it.
 * @param {string} folder
 * @returns {string[]}
 */
function upFrom(folder) {
  const parent = dirname(folder)
  return parent === folder ? [folder] : [folder, ...upFrom(parent)]
}

/**
 * Returns how the manifest in a folder names copartition, if it does.
 * @param {string} folder
 * @returns {string | undefined}
 */
function dependency(folder) {
  try {
    const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
    const all = { ...manifest.devDependencies, ...manifest.optionalDependencies }
    return { ...all, ...manifest.dependencies }.copartition
  } catch {
    return undefined
  }
}

/**
 * Returns the checkout or the git URL that a project has copartition from, as npm takes it.
 * @param {string} project
 * @returns {string}
 */
function source(project) {
  const named = dependency(project) ?? ''
  const path = named.replace(/^(file|link|portal):/, '')
  if (existsSync(resolve(project, path, 'Cargo.toml'))) return resolve(project, path)
  // Anything else, such as a version, would make npm download a package of this name.
  return /^git|^ssh:|\.git(#|$)/.test(named) ? named : 'CHECKOUT'
}

/**
 * Returns a word as a shell takes it.
 * @param {string} word
 * @returns {string}
 */
function quoted(word) {
  if (/^[\w@+:./-]+$/.test(word)) return word
  return process.platform === 'win32' ? `"${word}"` : `'${word.replaceAll("'", String.raw`'\''`)}'`
}

module.exports = { explain }
