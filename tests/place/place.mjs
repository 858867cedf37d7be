// Places the keys that stand on stdin, `NAME<TAB>N<TAB>KEY` a line, with the npm package of the
// project in the current folder. The protocol is in tests/README.md.

import { createRequire } from 'node:module'
import { text } from 'node:stream/consumers'

const { Partitioner } = createRequire(`${process.cwd()}/package.json`)('copartition')

const partitioners = new Map()

function partitioner(name, partitions) {
  const asked = `${name}\t${partitions}`
  if (!partitioners.has(asked)) {
    partitioners.set(asked, new Partitioner(name, Number(partitions)))
  }
  return partitioners.get(asked)
}

function place(line) {
  const [name, partitions, key] = line.split('\t')
  const bytes = key === 'null' ? null : Buffer.from(key.replace('text:', ''), 'hex')
  const given = key.startsWith('text:') ? bytes.toString() : bytes
  if (partitions === 'hash') return partitioner(name, 1).hash(given)
  try {
    return partitioner(name, partitions).partition(given) ?? 'unassigned'
  } catch (error) {
    if (error.code !== 'refused') throw error
    return 'refused'
  }
}

const lines = (await text(process.stdin)).split('\n').filter((line) => line !== '')
process.stdout.write(lines.map((line) => `${place(line)}\n`).join(''))
