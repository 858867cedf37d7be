// @ts-check
// `npm run build` runs this script. It compiles the native module with cargo's dev profile, and
// copies it to `node/runtime/`, where the tests load it.

import { cpSync, rmSync } from 'node:fs'
import { compile } from './cargo.mjs'

const destination = new URL('../runtime/copartition.node', import.meta.url)

// The old module is removed first, so that the tests cannot pass with it after a failed build.
rmSync(destination, { force: true })

// With these options, the build shares its compiled dependencies with `cargo test`.
const library = compile(['--package=workspace-hack', '--features=copartition-analysis/schema'])
cpSync(library, destination)
