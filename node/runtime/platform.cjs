'use strict'

// The platform of this process, such as `linux-x64-gnu`: how the packages with native modules are
// named. The C library matters on Linux only.

const { closeSync, openSync, readSync } = require('node:fs')

// The name of the C library's loader is near the start of Node's own program, if no packager has moved
// it. A process report has the C library too, but takes longer than all else here.
function libc() {
  const start = Buffer.alloc(4096)
  let program
  try {
    program = openSync(process.execPath)
    readSync(program, start)
  } catch {
    // Node's permission model or the file's mode can forbid reading it. The report needs no file.
  } finally {
    if (program !== undefined) closeSync(program)
  }
  if (start.includes('/ld-linux-')) return 'gnu'
  if (start.includes('/ld-musl-')) return 'musl'
  const { excludeNetwork } = process.report
  process.report.excludeNetwork = true
  const { header } = process.report.getReport()
  process.report.excludeNetwork = excludeNetwork
  return header.glibcVersionRuntime ? 'gnu' : 'musl'
}

const { platform, arch } = process

module.exports = platform === 'linux' ? `${platform}-${arch}-${libc()}` : `${platform}-${arch}`
