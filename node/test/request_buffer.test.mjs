// The native module keeps the address of the request's buffer, so the buffer must stay alive, and
// no other code may be able to detach it. WebAssembly copies the request instead.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { test } from 'node:test'

const entry = import.meta.resolve('copartition')
const isWebAssembly = existsSync(new URL('runtime/copartition.wasm', entry))

/** Runs a function in a new process, and returns what it prints. It gets the package. */
function run(program, ...options) {
  const source = `import(${JSON.stringify(entry)}).then(${program})`
  return execFileSync(process.execPath, [...options, '-e', source], { encoding: 'utf8' })
}

test('the bound function keeps its buffer alive', { skip: isWebAssembly }, () => {
  const program = async () => {
    const native = Object.values(require.cache).find(({ exports }) => exports?.bindRequest).exports
    const { size, outcome } = native.requestLayout()
    const weak = new WeakRef(new ArrayBuffer(size))
    const answer = native.bindRequest(weak.deref())
    await new Promise(setImmediate)
    globalThis.gc()

    const words = new Uint32Array(weak.deref())
    words[outcome / 4] = 99
    answer()
    console.log(`${words[outcome / 4] === native.Outcome.NoAnswer}`)
    for (const wrong of [new ArrayBuffer(size - 8), new ArrayBuffer(size + 8), {}]) {
      require('node:assert').throws(() => native.bindRequest(wrong))
    }
  }
  assert.equal(run(program, '--expose-gc'), 'true\n')
})

test('results stay right while garbage is collected and workers end', () => {
  const program = async ({ partition }) => {
    const { Worker } = require('node:worker_threads')
    const file = Object.keys(require.cache).find((name) => name.endsWith('index.cjs'))
    const inWorker = `const { partition } = require(${JSON.stringify(file)})
      gc()
      require('node:worker_threads').parentPort.postMessage(partition(Buffer.from('user-1'), 6))`
    for (let round = 0; round < 3; round++) {
      const worker = new Worker(inWorker, { eval: true })
      const [placed] = await require('node:events').once(worker, 'message')
      await worker.terminate()
      globalThis.gc()
      console.log(`${placed} ${partition(Buffer.from('user-3'), 6)}`)
    }
  }
  assert.equal(run(program, '--expose-gc'), '2 5\n'.repeat(3))
})

test('no replaced function of typed arrays receives the buffer', { skip: isWebAssembly }, () => {
  const program = ({ key, partition }) => {
    const { prototype } = Object.getPrototypeOf(Uint8Array)
    const bufferOf = Object.getOwnPropertyDescriptor(prototype, 'buffer').get
    const payload = Buffer.alloc(100, 'a')
    const seen = new Set()
    for (const name of ['set', 'subarray', 'slice', 'fill', 'at', 'copyWithin']) {
      const original = prototype[name]
      prototype[name] = function spy(...args) {
        for (const view of [this, ...args]) {
          if (ArrayBuffer.isView(view)) seen.add(bufferOf.call(view))
        }
        return original.apply(this, args)
      }
    }
    const results = [key.long(42), key.schemaIdPrefix(7, payload), partition(payload, 6)]
    for (const result of results) if (ArrayBuffer.isView(result)) seen.add(result.buffer)

    const native = Object.values(require.cache).find(({ exports }) => exports?.bindRequest).exports
    const sizes = [...seen].map(({ byteLength }) => byteLength)
    console.log(`${sizes.length > 0} ${sizes.includes(native.requestLayout().size)}`)
  }
  assert.equal(run(program), 'true false\n')
})

test('WebAssembly frees its copies, and works after an error', { skip: !isWebAssembly }, () => {
  const program = ({ key, partition }) => {
    const megabytes = (count) => new Uint8Array(count << 20)
    for (let call = 0; call < 200; call++) partition(megabytes(1), 6)
    // The first has no room for its argument. The second has none for its result, and so traps.
    const calls = [() => partition(megabytes(80), 6), () => key.schemaIdPrefix(7, megabytes(40))]
    for (const call of calls) {
      require('node:assert').throws(call, { code: 'memory' })
      partition(megabytes(40), 6)
      const placed = [partition('user-3', 6), partition(Buffer.from('user-1'), 6)]
      console.log(`${placed} ${key.long(42).toString('hex')}`)
    }
  }
  const in64Megabytes = '--wasm-max-mem-pages=1024'
  assert.equal(run(program, in64Megabytes), '5,2 000000000000002a\n'.repeat(2))
})
