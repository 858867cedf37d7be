// The real clients, each release installed in a folder of its own.

import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { requireDev, vectors } from './checkout.mjs'

/** Returns `[version, require]` of each package. `node/package.json` has aliases for old releases. */
export function releases(...packages) {
  return packages.map((name) => {
    // `resolve` would fail for a package that does not export its manifest.
    const candidates = requireDev.resolve.paths(name).map((folder) => join(folder, name, 'package.json'))
    const manifest = candidates.find((candidate) => existsSync(candidate))
    if (!manifest) throw new Error(`${name} is not installed: run \`npm ci\` in node/`)
    return [JSON.parse(readFileSync(manifest)).version.replace(/^v/, ''), createRequire(manifest)]
  })
}

/** Every answer of the real clients: name, key (a Buffer or null), count and placement. */
export function* answers() {
  for (const name of FILES) {
    const { partitions, rows, sources } = JSON.parse(readFileSync(join(vectors, name), 'utf8'))
    for (const source of Object.keys(sources)) {
      for (const row of rows.filter((row) => row[source])) {
        const key = row.key === null ? null : Buffer.from(row.key, 'hex')
        for (const [at, n] of partitions.entries()) yield [source, key, n, row[source][at]]
      }
    }
  }
}

// Each way to reduce a hash, an ignored and an empty key, one that is refused, and wide digests.
const FILES = [
  'erlang.json',
  'java.json',
  'kafka-go.json',
  'kafkajs.json',
  'librdkafka.json',
  'platformatic.json',
  'pykafka.json',
  'python.json',
  'sarama.json',
  'telegraf.json',
]
