// The npm package outside of Node.js: one program gives the answers of real clients in every host.
// `PROJECT` has the package, installed from its tarball without a native module; `TOOLS` has the hosts.

import assert from 'node:assert/strict'
import { execSync, spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { test } from 'node:test'

const { PROJECT, TOOLS } = process.env
const tool = createRequire(join(TOOLS, 'package.json'))
const program = (name) => join(TOOLS, 'node_modules/.bin', name)
const write = (file, text) => writeFileSync(join(PROJECT, file), text)

const cases = ['java', 'librdkafka', 'sarama'].flatMap((family) => {
  const { rows, partitions } = JSON.parse(readFileSync(`tests/vectors/${family}.json`))
  return rows.flatMap(({ key, ...answers }) =>
    Object.entries(answers).map(([name, placed]) => [key, name, placed[partitions.indexOf(12)]]),
  )
})
assert.ok(cases.length > 3000)
const records = readFileSync('examples/data/payments.ndjson', 'utf8').trim().split('\n')

write(
  'answers.mjs',
  `import { identify, partition, Partitioner, verify } from 'copartition'
  const bytes = (hex) => hex === null ? null : Uint8Array.from(hex.match(/../g) ?? [], (it) => parseInt(it, 16))
  const ago = (minutes) => Date.now() - minutes * 60000
  const timed = () => [{ key: 'user-3', partition: 0, timestamp: ago(90) }, { key: 'user-3', partition: 5, timestamp: ago(1) }]
  export default () => JSON.stringify({
    right: ${JSON.stringify(cases)}.filter(([key, name, placed]) => partition(bytes(key), 12, name) === placed).length,
    batch: new Partitioner('java', 6).partitionBatch(Array(100).fill('user-3'))[99],
    sentence: identify([${records}], 12).sentence,
    since: ['1h', '2h'].map((since) => verify(timed(), 6, { since }).passed),
  })`,
)
write('print.mjs', "import answers from './answers.mjs'\nconsole.log(answers())")

const areRight = (printed) =>
  assert.deepEqual(JSON.parse(printed), {
    right: cases.length,
    batch: 5,
    sentence: 'matches librdkafka (crc32) for all 40 keys',
    since: [true, false],
  })

function run(command, ...words) {
  const env = { PATH: process.env.PATH, HOME: PROJECT, DENO_NO_UPDATE_CHECK: '1' }
  const ran = spawnSync(command, words, { cwd: PROJECT, env, encoding: 'utf8' })
  assert.equal(ran.status, 0, ran.error ?? ran.stderr)
  return ran
}

test('Node.js without the native module answers, and says how to install it', () => {
  const { stdout, stderr } = run(process.execPath, 'print.mjs')
  areRight(stdout)
  assert.match(stderr, /uses WebAssembly, which is slower\n.*install it again on this one/)
})

test('the runtime has exactly the functions that the module imports', (t) => {
  const runtime = join(PROJECT, 'node_modules/copartition/runtime')
  const compiled = new WebAssembly.Module(readFileSync(join(runtime, 'copartition.wasm')))
  const { mock } = t.mock.method(WebAssembly, 'Instance')
  tool(join(runtime, 'wasm.cjs')).instantiate(compiled)
  const imported = WebAssembly.Module.imports(compiled).map(({ name }) => name)
  assert.deepEqual(Object.keys(mock.calls[0].arguments[1].env).sort(), imported.sort())
})

test('Deno needs no permission', () => areRight(run(program('deno'), 'run', 'print.mjs').stdout))

test('Bun answers', () => areRight(run(program('bun'), 'print.mjs').stdout))

test("Cloudflare's runtime answers", async () => {
  write('worker.mjs', "import answers from './answers.mjs'\nexport default { test() { console.log(answers()) } }")
  // The conditions of wrangler.
  await tool('esbuild').build({
    entryPoints: [join(PROJECT, 'worker.mjs')],
    outdir: join(PROJECT, 'worker'),
    bundle: true,
    format: 'esm',
    conditions: ['workerd', 'worker', 'browser'],
    loader: { '.wasm': 'copy' },
    assetNames: '[name]',
  })
  write(
    'worker/config.capnp',
    `using Workerd = import "/workerd/workerd.capnp";
    const config :Workerd.Config = (services = [(name = "main", worker = (compatibilityDate = "2025-01-01", modules = [
      (name = "worker.js", esModule = embed "worker.js"),
      (name = "copartition.wasm", wasm = embed "copartition.wasm"),
    ]))]);`,
  )
  areRight(run(program('workerd'), 'test', 'worker/config.capnp').stdout)
})

test('a Vite project needs no setting, in development and when it is built', async (t) => {
  const vite = await import(tool.resolve('vite'))
  write('main.mjs', "import answers from './answers.mjs'\ndocument.querySelector('p').textContent = answers()")
  write('index.html', '<p></p><script type="module" src="/main.mjs"></script>')
  const executablePath = execSync('command -v chromium').toString().trim()
  const browser = await tool('playwright-core').chromium.launch({ executablePath })
  t.after(() => browser.close())
  const options = { root: PROJECT, logLevel: 'error' }
  await vite.build(options)
  const servers = [await vite.preview(options), await (await vite.createServer(options)).listen()]
  t.after(() => Promise.all(servers.map((server) => server.close())))
  for (const server of servers) {
    const page = await browser.newPage()
    page.on('pageerror', (error) => t.diagnostic(String(error)))
    await page.goto(server.resolvedUrls.local[0])
    areRight(await page.textContent('p:not(:empty)'))
  }
})
