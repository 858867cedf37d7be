// @ts-check
'use strict'

// Explains a missing build. npm 12, pnpm, Yarn and Bun install the package from a checkout without
// running its build script, and report success. No script can make that installation fail. The
// entry points in `generated/` therefore call `explain` when they cannot load `dist/`, and the user
// gets the commands that install the package properly.

const { existsSync, readFileSync } = require('node:fs')
const { dirname, join, resolve } = require('node:path')

// npm comes last, because a project that has switched to another package manager often keeps npm's
// lock file.
const PACKAGE_MANAGERS = [
  { lockFile: 'pnpm-lock.yaml', addCommand: 'pnpm add' },
  { lockFile: 'yarn.lock', addCommand: 'yarn add' },
  { lockFile: 'bun.lock', addCommand: 'bun add' },
  { lockFile: 'bun.lockb', addCommand: 'bun add' },
  { lockFile: 'package-lock.json', addCommand: 'npm install' },
]

/**
 * Converts the error for a missing file of `dist/` to one that says how to build the package.
 * Returns any other error unchanged.
 *
 * @param {any} cause
 * @returns {Error}
 */
function explain(cause) {
  if (cause?.code !== 'MODULE_NOT_FOUND') return cause

  const { version } = require('../../package.json')
  const project = findProject()
  const addCommand = findAddCommand(project ?? process.cwd())
  const source = project ? findPackArguments(project).map(shellQuote).join(' ') : 'CHECKOUT'
  const message =
    'copartition is not compiled, because the package manager did not run its build. ' +
    `Run this in ${project ?? 'your project'} (it needs Rust, and takes a few minutes):\n` +
    `  npm pack --ignore-scripts=false ${source} && ${addCommand} ./copartition-${version}.tgz`
  return Object.assign(new Error(message), { code: 'native_module' })
}

/**
 * Returns the directory of the project that depends on copartition. It searches upward from the
 * working directory, and then from the main script.
 *
 * @returns {string | undefined}
 */
function findProject() {
  const mainScript = require.main?.filename ?? process.argv[1]
  const directories = listAncestors(process.cwd())
  if (mainScript) directories.push(...listAncestors(dirname(mainScript)))
  return directories.find(readDependencySpecifier)
}

/**
 * Returns the command that adds a package, judging by the nearest lock file.
 *
 * @param {string} project
 * @returns {string}
 */
function findAddCommand(project) {
  for (const directory of listAncestors(project)) {
    const manager = PACKAGE_MANAGERS.find(({ lockFile }) => existsSync(join(directory, lockFile)))
    if (manager) return manager.addCommand
  }
  return 'npm install'
}

/**
 * Returns a directory, followed by its ancestors up to the root.
 *
 * @param {string} directory
 * @returns {string[]}
 */
function listAncestors(directory) {
  const parent = dirname(directory)
  return parent === directory ? [directory] : [directory, ...listAncestors(parent)]
}

/**
 * Returns the version, path or URL that a directory's `package.json` has for copartition, if any.
 *
 * @param {string} directory
 * @returns {string | undefined}
 */
function readDependencySpecifier(directory) {
  try {
    const manifest = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8'))
    const { devDependencies, optionalDependencies, dependencies } = manifest
    return { ...devDependencies, ...optionalDependencies, ...dependencies }.copartition
  } catch {
    return undefined
  }
}

/**
 * Returns the checkout or the git URL from which a project installs copartition, as arguments for
 * `npm pack`. Returns the placeholder `CHECKOUT` if it is neither.
 *
 * @param {string} project
 * @returns {string[]}
 */
function findPackArguments(project) {
  const specifier = readDependencySpecifier(project) ?? ''
  const checkout = resolve(project, specifier.replace(/^(file|link|portal):/, ''))
  if (existsSync(join(checkout, 'Cargo.toml'))) return [checkout]

  // Given anything else, such as a version, `npm pack` would download a package of that name.
  const isGitUrl = /^git|^ssh:|\.git(#|$)/.test(specifier)
  // npm 12 refuses a git URL without this flag. The value `root` is not enough for `npm pack`.
  return isGitUrl ? ['--allow-git=all', specifier] : ['CHECKOUT']
}

/**
 * Quotes an argument for the platform's shell, if it has special characters.
 *
 * @param {string} argument
 * @returns {string}
 */
function shellQuote(argument) {
  if (/^[\w@+=:./-]+$/.test(argument)) return argument
  if (process.platform === 'win32') return `"${argument}"`
  return `'${argument.replaceAll("'", String.raw`'\''`)}'`
}

module.exports = { explain }
