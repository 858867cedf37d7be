#!/usr/bin/env node
'use strict'

// The command is in a package of its own, since it is as large as all the rest: this script
// runs it if it is installed.

let command
try {
  command = require.resolve('copartition-cli/copartition.cjs')
} catch {
  console.error('copartition: the command is installed separately: see docs/install.md in its repository')
  process.exit(2)
}
require(command)
