// Times the npm package with WebAssembly, beside its native module and peers in plain JavaScript.
//
// `node wasm.mjs STAGE PEERS FLOOR`, as for single.mjs. The project with WebAssembly is beside STAGE.

import { createRequire } from 'node:module'
import { join, resolve } from 'node:path'
import { loop, measure } from './rounds.mjs'

const [stage, peers, floorPath] = process.argv.slice(2).map(path => resolve(path))
const from = project => createRequire(join(project, 'package.json'))
const java = project => new (from(project)('copartition').Partitioner)('java', 12)
const { threadTime } = from(stage)(floorPath)

const CANDIDATES = {
  native: [java(stage), 'f.partition(key)'],
  WebAssembly: [java(join(stage, '../wasm')), 'f.partition(key)'],
  'murmur2-partitioner': [from(peers)('murmur2-partitioner').partition, 'f(key, 12)'],
  kafkajs: [from(peers)('kafkajs/src/producer/partitioners/default/murmur2'), '(f(key) & 0x7fffffff) % 12']
}

function batch(name) {
  const [partitioner] = CANDIDATES[name]
  return {
    name: `${name} batch`,
    answers: true,
    partition: key => partitioner.partitionBatch([key])[0],
    nanoseconds(keys, from, to) {
      const some = keys.slice(from, to)
      const started = threadTime()
      partitioner.partitionBatch(some)
      return (threadTime() - started) / some.length
    }
  }
}

console.log(`version\tNode.js\t${process.versions.node}`)
for (const kind of ['Buffer', 'string']) {
  const loops = Object.entries(CANDIDATES).map(([name, made]) => loop(threadTime, name, ...made))
  loops.push(batch('native'), batch('WebAssembly'))
  for (const size of [8, 36, 100]) measure(kind, size, [size, size], loops)
}
