// The page of the site in Chromium: it answers like the real clients and like the command, shows nothing
// wrong to anybody, and loads nothing from elsewhere. `PAGE` is its folder, `TOOLS` the npm project with
// playwright-core and axe-core, `COPARTITION` the command. Pictures go to the folder `PAGE`-pictures.

import assert from 'node:assert/strict'
import { execSync, spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { createRequire } from 'node:module'
import { extname, join } from 'node:path'
import { after, before, test } from 'node:test'
import { gzipSync } from 'node:zlib'

const { PAGE, TOOLS, COPARTITION } = process.env
const require = createRequire(join(TOOLS, 'package.json'))
const { chromium } = require('playwright-core')
const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8')

const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css', '.svg': 'image/svg+xml' }
const EXAMPLE = 'examples/data/payments-switched.ndjson'

const server = createServer((request, response) => {
  const path = new URL(request.url, 'http://page').pathname
  const file = join(PAGE, path === '/' ? 'index.html' : path)
  try {
    const content = readFileSync(file)
    response.writeHead(200, { 'content-type': TYPES[extname(file)] ?? 'application/octet-stream' })
    response.end(content)
  } catch {
    response.writeHead(404).end()
  }
})
const wrong = []
let browser, address

before(async () => {
  await new Promise((listens) => server.listen(0, '127.0.0.1', listens))
  address = `http://127.0.0.1:${server.address().port}/`
  browser = await chromium.launch({ executablePath: execSync('command -v chromium').toString().trim() })
})
after(async () => {
  await browser.close()
  server.close()
})

async function open(options = {}, hash = '') {
  const context = await browser.newContext({ viewport: { width: 1280, height: 900 }, ...options })
  const page = await context.newPage()
  page.on('console', (message) => ['error', 'warning'].includes(message.type()) && wrong.push(message.text()))
  page.on('pageerror', (error) => wrong.push(String(error)))
  context.on('request', (request) => request.url().startsWith(address) || wrong.push(request.url()))
  await page.goto(address + hash)
  await answered(page)
  return page
}

/** Waits for the answers to everything that was asked. */
async function answered(page) {
  await page.waitForFunction(() => document.querySelector('#places li') && !document.querySelector('.waits'))
}

async function drop(page, file) {
  const dropped = await page.evaluateHandle(([text, name]) => {
    const data = new DataTransfer()
    data.items.add(new File([text], name))
    return data
  }, [readFileSync(file, 'utf8'), file.split('/').pop()])
  await page.dispatchEvent('#drop', 'drop', { dataTransfer: dropped })
  await page.waitForSelector('#split .verdict')
  await answered(page)
}

test('keys that are typed get the partitions of the real clients', async () => {
  const page = await open()
  await page.selectOption('#key-format', 'hex')
  let compared = 0
  for (const [client, partitioner] of [
    ['java', 'java'],
    ['librdkafka', 'librdkafka:consistent_random'],
    ['sarama', 'sarama:hash'],
  ]) {
    const { partitions, rows } = JSON.parse(readFileSync(`tests/vectors/${client}.json`, 'utf8'))
    const keys = rows.filter(({ key }) => key?.length > 0 && key.length < 200)
    for (const n of [6, 50, 2147483647]) {
      const column = partitions.indexOf(n)
      const shown = await page.evaluate(async ([keys, n, client]) => {
        const type = (id, text) => {
          const field = document.getElementById(id)
          field.value = text
          field.dispatchEvent(new Event('input'))
        }
        const came = []
        type('partitions', n)
        for (const key of keys) {
          type('key', key)
          while (document.querySelector('.waits')) await new Promise((later) => setTimeout(later))
          const places = [...document.querySelectorAll('#places li')]
          const names = (place) => [...place.querySelectorAll('.first')].flatMap((it) => it.textContent.split(', '))
          const place = places.find((it) => names(it).includes(client))
          came.push(place && Number(place.querySelector('.partition').textContent))
        }
        return came
      }, [keys.map(({ key }) => key), n, client])
      assert.deepEqual(shown, keys.map((row) => row[partitioner][column]), `${client}, ${n} partitions`)
      compared += shown.length
    }
  }
  assert.ok(compared > 500, `${compared} keys`)
})

test('a file that is dropped is diagnosed as by the command', async () => {
  const page = await open()
  await drop(page, EXAMPLE)
  for (const [command, place] of [['identify', '#identified'], ['split-keys', '#split']]) {
    const { stdout } = spawnSync(COPARTITION, [command, EXAMPLE, '-n', '12'], { encoding: 'utf8' })
    const said = stdout.split('\n\n')[0].replaceAll('\n', ' ')
    const name = `${EXAMPLE.split('/').pop()}: `
    assert.equal(name + (await page.textContent(`${place} .verdict`)), said)
  }
  assert.equal(await page.inputValue('#topic-partitions'), '12')
  assert.match(await page.textContent('#identified'), /partitioner=murmur2_random/)
  assert.equal(await page.locator('#topic').getByRole('heading', { name: 'What to do' }).count(), 1)
})

test('keys with partitions can be pasted', async () => {
  const page = await open()
  const { partitions, rows } = JSON.parse(readFileSync('tests/vectors/sarama.json', 'utf8'))
  const column = partitions.indexOf(12)
  const isText = ({ key }) => /^([2-6][0-9a-f]|7[0-9a-e])+$/.test(key ?? '')
  const pairs = rows.filter(isText).map((row) => `${Buffer.from(row.key, 'hex')},${row['sarama:hash'][column]}`)
  assert.ok(pairs.length > 20, `${pairs.length} pairs`)
  await page.fill('#pairs', pairs.join('\n'))
  await page.waitForSelector('#identified .verdict')
  await answered(page)
  assert.match(await page.textContent('#identified .verdict'), /sarama/)
  await page.fill('#pairs', 'user-3')
  await page.waitForSelector('#identified .error')
  assert.match(await page.textContent('#identified .error'), /a key and its partition, such as user-3,5/)
})

test('every way to write a key is known', async () => {
  const page = await open()
  const formats = await page.$$eval('#key-format option', (options) => options.map(({ value }) => value))
  for (const format of formats) {
    await page.selectOption('#key-format', format)
    const key = { 'uuid-bytes': '00000000-0000-0000-0000-000000000000', boolean: 'true', base64: 'YWI=' }[format]
    if (format !== 'none') await page.fill('#key', key ?? '1000')
    await answered(page)
    assert.equal(await page.$('#verdict.error'), null, format)
    const [shownKey] = (await page.textContent('#verdict')).split(': ')
    assert.equal(shownKey, format === 'none' ? 'no key' : (key ?? '1000'), format)
  }
})

test('a link has the key only if the user wants that', async () => {
  const page = await open({}, '#partitions=12&client=kafkajs&like=librdkafka')
  await page.fill('#key', 'secret')
  assert.equal(await page.inputValue('#partitions'), '12')
  assert.equal(await page.inputValue('#client'), 'kafkajs')
  assert.doesNotMatch(page.url(), /secret/)
  await page.check('#share-key')
  const again = await open({}, new URL(page.url()).hash)
  assert.equal(await again.inputValue('#key'), 'secret')
})

test('the page answers without a network after it was opened once', async () => {
  const page = await open()
  await page.evaluate(() => navigator.serviceWorker.ready)
  await page.context().setOffline(true)
  await page.reload()
  await answered(page)
  assert.equal(await page.textContent('#places .partition'), '5')
})

test('everybody can use it, on a phone and on a screen, in light and in dark', async () => {
  for (const colorScheme of ['light', 'dark']) {
    for (const [device, width, height] of [['phone', 390, 844], ['screen', 1280, 900]]) {
      // A result that is still fading in would have too little contrast.
      const page = await open({ colorScheme, viewport: { width, height }, reducedMotion: 'reduce' })
      const picture = (name) => ({ path: `${PAGE}-pictures/${device}-${colorScheme}-${name}.png` })
      await page.screenshot(picture('first'))
      await drop(page, EXAMPLE)
      await page.screenshot({ ...picture('all'), fullPage: true })
      await page.$$eval('details', (all) => all.forEach((details) => { details.open = true }))
      await page.waitForSelector('#other-bytes .verdict')
      await answered(page)
      await page.evaluate(axe)
      const { violations, passes } = await page.evaluate(() => window.axe.run())
      const found = violations.map(({ help, nodes }) => `${help}: ${nodes.map(({ html }) => html).join(' ')}`)
      assert.deepEqual(found, [], `${device}, ${colorScheme}`)
      assert.ok(passes.length > 20)
      const wide = await page.evaluate(() => document.documentElement.scrollWidth)
      assert.ok(wide <= width, `${device}: ${wide} pixels wide`)
    }
  }
})

test('it is small, complains about nothing and loads nothing from elsewhere', () => {
  // As servers send them. The module for files is loaded in the background.
  const first = readdirSync(PAGE).filter((file) => !['copartition.wasm', 'example.ndjson'].includes(file))
  const bytes = first.reduce((sum, file) => sum + gzipSync(readFileSync(join(PAGE, file)), { level: 9 }).length, 0)
  assert.ok(bytes < 200_000, `${bytes} bytes`)
  assert.deepEqual(wrong, [])
})
