// @ts-check
// `npm run build` runs this script. It compiles the native module with cargo's dev profile, and puts
// it where the package in `node/` loads it from.

import { cpSync, rmSync } from 'node:fs'
import { compile } from './cargo.mjs'

const destination = new URL('../runtime/copartition.node', import.meta.url)

// After a failed build, the tests must not pass with an outdated module.
rmSync(destination, { force: true })

// With these options, the build shares its compiled dependencies with `cargo test`.
const library = compile(['--package=workspace-hack', '--features=copartition-analysis/schema'])
cpSync(library, destination)
