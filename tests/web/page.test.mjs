// Tests the site in Chromium: the interactive page answers like the real clients and like the CLI, is
// accessible, and loads nothing from elsewhere. `SITE` is the built site, `TOOLS` the npm project with
// playwright-core and axe-core, and `COPARTITION` the CLI. Screenshots go to `SITE`-pictures.

import assert from 'node:assert/strict'
import { execSync, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { extname, join } from 'node:path'
import { after, afterEach, before, test } from 'node:test'
import { gzipSync } from 'node:zlib'

const { SITE, TOOLS, COPARTITION } = process.env
const require = createRequire(join(TOOLS, 'package.json'))
const { chromium } = require('playwright-core')
const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8')

const TYPES = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
}
const PHONE = { viewport: { width: 360, height: 780 } }
const CLIPBOARD = { permissions: ['clipboard-read', 'clipboard-write'] }
const EXAMPLE = 'examples/data/payments-switched.ndjson'

/** The paths for which the server answers with status 503. */
const unavailablePaths = new Set()

const server = createServer((request, response) => {
  const path = new URL(request.url, 'http://page').pathname
  if (unavailablePaths.has(path)) return void response.writeHead(503).end()
  const file = join(SITE, path, path.endsWith('/') ? 'index.html' : '')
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
  browser = await chromium.launch({
    executablePath: execSync('command -v chromium').toString().trim(),
  })
})
afterEach(() => {
  unavailablePaths.clear()
  return Promise.all(browser.contexts().map((context) => context.close()))
})
after(async () => {
  await browser.close()
  server.close()
})

/** Returns whether a console message is an error or a warning that no test has caused. */
function isComplaint(message) {
  if (unavailablePaths.size > 0 || message.text().endsWith('blocked by Playwright')) return false
  return ['error', 'warning'].includes(message.type())
}

/** Opens the interactive page, and waits for its first answers. */
async function open(options = {}, hash = '') {
  const context = await browser.newContext({ viewport: { width: 1280, height: 900 }, ...options })
  const page = await context.newPage()
  page.on('console', (message) => isComplaint(message) && wrong.push(message.text()))
  page.on('pageerror', (error) => wrong.push(String(error)))
  context.on('request', (request) => request.url().startsWith(address) || wrong.push(request.url()))
  await page.goto(address + hash)
  await answered(page)
  return page
}

/** Waits for the answers to everything that was asked. */
async function answered(page) {
  await page.waitForFunction(
    () => document.querySelector('#verdict:not(:empty)') && !document.querySelector('.waits'),
  )
}

/** Fills in fields by their ids, and waits for the answers. */
async function fill(page, values) {
  for (const [id, text] of Object.entries(values)) await page.fill(`#${id}`, String(text))
  await answered(page)
}

async function paste(page, text) {
  await page.fill('#pairs', text)
  await page.waitForSelector('#topic')
  await answered(page)
}

async function chooseFile(page, file) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.click('#choose')])
  await chooser.setFiles(file)
  await page.waitForSelector('#topic')
  await answered(page)
}

async function showExample(page) {
  await page.click('#example')
  await page.waitForSelector('#split .verdict')
  await answered(page)
}

/** Returns a real client's partition for each text key of its vectors. */
function realPartitions(client, partitioner, count) {
  const { partitions, rows } = JSON.parse(readFileSync(`tests/vectors/${client}.json`, 'utf8'))
  const column = partitions.indexOf(count)
  const isText = ({ key }) => /^([2-6][0-9a-f]|7[0-9a-e])+$/.test(key ?? '')
  return new Map(
    rows
      .filter(isText)
      .map((row) => [String(Buffer.from(row.key, 'hex')), row[partitioner][column]]),
  )
}

/** Returns lines such as `user-3,5` of a Java topic with 50 partitions, whose last one is empty. */
function javaPairs() {
  const pairs = [...realPartitions('java', 'java', 50)].filter(([key]) => key.startsWith('user-'))
  assert.ok(pairs.length > 5 && pairs.every(([, partition]) => partition < 49))
  return pairs.join('\n')
}

function csvFile(name, content) {
  return { name, mimeType: 'text/csv', buffer: Buffer.from(content) }
}

/** Returns a file whose fields have names that the page cannot recognize. */
function fileWithUnusualFields() {
  return csvFile('<i>.csv', `who,where\n${javaPairs()}\n`)
}

/**
 * Makes each worker stall from its first question of one kind on, as it does on a large file.
 * Returns a function that lets the workers continue.
 */
async function stallWorkers(page, kind) {
  await page.evaluate((kind) => {
    const send = Worker.prototype.postMessage
    const [stalled, held] = [new Set(), []]
    Worker.prototype.postMessage = function (message) {
      if (kind in message.question) stalled.add(this)
      if (stalled.has(this)) held.push(() => send.call(this, message))
      else send.call(this, message)
    }
    window.resume = () => {
      Worker.prototype.postMessage = send
      for (const release of held) release()
    }
  }, kind)
  return async () => {
    await page.evaluate(() => window.resume())
    await answered(page)
  }
}

/** Clicks a button, and returns what it has copied. */
async function copyWith(page, button) {
  await page.evaluate(() => navigator.clipboard.writeText('nothing'))
  await button.click()
  await page.waitForFunction(async () => (await navigator.clipboard.readText()) !== 'nothing')
  return page.evaluate(() => navigator.clipboard.readText())
}

async function drop(page, file) {
  const dropped = await page.evaluateHandle(
    ([text, name]) => {
      const data = new DataTransfer()
      data.items.add(new File([text], name))
      return data
    },
    [readFileSync(file, 'utf8'), file.split('/').pop()],
  )
  await page.dispatchEvent('#drop', 'drop', { dataTransfer: dropped })
  await page.fill('#topic-partitions', '12')
  await page.waitForSelector('#split .verdict')
  await answered(page)
}

test('keys that are typed get the partitions of the real clients', async () => {
  const page = await open()
  await page.selectOption('#key-format', 'hex')
  const clients = [
    ['java', 'java'],
    ['librdkafka', 'librdkafka:consistent_random'],
    ['sarama', 'sarama:hash'],
  ]
  for (const n of [6, 50, 2147483647]) {
    const expected = {}
    for (const [client, partitioner] of clients) {
      const { partitions, rows } = JSON.parse(readFileSync(`tests/vectors/${client}.json`, 'utf8'))
      for (const row of rows.filter(({ key }) => key?.length > 0 && key.length < 200)) {
        expected[row.key] ??= {}
        expected[row.key][client] = row[partitioner][partitions.indexOf(n)]
      }
    }
    const keys = Object.keys(expected)
    assert.ok(keys.length > 100, `${keys.length} keys`)

    const shown = await page.evaluate(
      async ([keys, n, clients]) => {
        const type = (id, text) => {
          const field = document.getElementById(id)
          field.value = text
          field.dispatchEvent(new Event('input'))
        }
        const partitionOf = (client) => {
          const names = [...document.querySelectorAll('#places .first')]
          const group = names.find((it) => it.textContent.split(', ').includes(client))
          return Number(group?.closest('li').querySelector('.partition').textContent)
        }
        const came = {}
        type('partitions', n)
        for (const key of keys) {
          type('key', key)
          while (document.querySelector('.waits')) await new Promise((later) => setTimeout(later))
          came[key] = Object.fromEntries(clients.map(([client]) => [client, partitionOf(client)]))
        }
        return came
      },
      [keys, n, clients],
    )
    assert.deepEqual(shown, expected, `${n} partitions`)
  }
})

test('a file that is dropped is diagnosed as by the command', async () => {
  const page = await open()
  await drop(page, EXAMPLE)
  for (const [command, place] of [
    ['identify', '#identified'],
    ['split-keys', '#split'],
  ]) {
    const { stdout } = spawnSync(COPARTITION, [command, EXAMPLE, '-n', '12'], { encoding: 'utf8' })
    const said = stdout.split('\n\n')[0].replaceAll('\n', ' ')
    const name = `${EXAMPLE.split('/').pop()}: `
    assert.equal(name + (await page.textContent(`${place} .verdict`)), said)
  }
  assert.match(await page.textContent('#identified'), /partitioner=murmur2_random/)
  assert.equal(await page.locator('#topic').getByRole('heading', { name: 'What to do' }).count(), 1)
})

test('keys with partitions can be pasted', async () => {
  const page = await open()
  const pairs = [...realPartitions('sarama', 'sarama:hash', 12)]
  assert.ok(pairs.length > 20, `${pairs.length} pairs`)
  await fill(page, { pairs: pairs.join('\n'), 'topic-partitions': 12 })
  assert.match(await page.textContent('#identified .verdict'), /sarama/)
  await page.fill('#pairs', 'user-3')
  await page.waitForSelector('#identified .error')
  assert.match(
    await page.textContent('#identified .error'),
    /a key and its partition, such as user-3,5/,
  )
})

test('the error for a mistyped partition names its line', async () => {
  const page = await open()
  await paste(page, 'user-1,2\nuser-3,5\nuser-4,x')
  await fill(page, { 'topic-partitions': 6 })
  assert.match(await page.textContent('#identified .error'), /:3: .*\(0 to 5\).*user-4,x/)
})

test('text that replaces the pasted keys is another topic, and an edit is not', async () => {
  const page = await open()
  await paste(page, javaPairs())
  await fill(page, { 'topic-partitions': 50 })
  await page.press('#pairs', 'Control+End')
  await page.press('#pairs', 'Enter')
  assert.equal(await page.inputValue('#topic-partitions'), '50')

  await paste(page, readFileSync('examples/data/orders.ndjson', 'utf8'))
  assert.equal(await page.inputValue('#topic-partitions'), '')
  assert.match(await page.textContent('#identified'), /^How many partitions/)
})

test('the last pasted line counts without a line break', async () => {
  const page = await open()
  const [key, partition] = javaPairs().split('\n')[0].split(',')
  await paste(page, `${javaPairs()}\n${key},${partition === '1' ? 2 : 1}`)
  await fill(page, { 'topic-partitions': 50 })
  assert.match(await page.textContent('#split .verdict'), /^1 of \d+ keys? is on more than one/)
})

test('the suggested partition count follows the topic, and a typed one stays', async () => {
  const page = await open()
  await showExample(page)
  await fill(page, { 'topic-partitions': 120 })
  await fill(page, { 'topic-partitions': 15 })
  assert.equal(await page.inputValue('#to'), '30')

  await fill(page, { to: 8, 'topic-partitions': 12 })
  assert.equal(await page.inputValue('#to'), '8')
})

test('a new topic gets its own suggested count, also after a reload', async () => {
  const page = await open()
  await showExample(page)
  await page.reload()
  await paste(page, javaPairs())
  await fill(page, { 'topic-partitions': 50 })
  assert.equal(await page.inputValue('#to'), '100')

  await fill(page, { to: 60 })
  await showExample(page)
  assert.equal(await page.inputValue('#to'), '24')
})

test('text is replaced even if its last line break is not selected', async () => {
  const page = await open()
  await paste(page, `${javaPairs()}\n`)
  await fill(page, { 'topic-partitions': 50 })
  await page.focus('#pairs')
  await page.$eval('#pairs', (pairs) => pairs.setSelectionRange(0, pairs.value.length - 1))
  await page.keyboard.insertText('user-3,5')
  await answered(page)
  assert.equal(await page.inputValue('#topic-partitions'), '')
})

test('the page asks for the count if it cannot confirm the format without it', async () => {
  const page = await open()
  await chooseFile(page, csvFile('numbers.csv', '1,2\n3,4\n5,1\n7,0\n'))
  assert.match(await page.textContent('#identified'), /^How many partitions.*cannot tell/)
})

test('the page asks for no count if the file has no key that it can read', async () => {
  const page = await open()
  const accents = Buffer.from('key,partition\nJosé,1\nMüller,2\nRenée,0\n', 'latin1')
  for (const [file, message] of [
    [csvFile('empty.csv', ''), /there are no records/],
    ['docs/report-dark.png', /binary data cannot be read/],
    [csvFile('accents.csv', accents), /lost the key bytes of 3 of 3 records/],
    [fileWithUnusualFields(), /cannot find the key field/],
  ]) {
    await chooseFile(page, file)
    const text = await page.textContent('#identified')
    assert.match(text, message)
    assert.doesNotMatch(text, /How many partitions|at least/)
  }
})

test('the plan uses the records exactly if the section above accepts them', async () => {
  const page = await open()
  const letter = 'Dear Ann\nThank you\nBob\n'
  for (const [name, text, isAccepted] of [
    ['', `${javaPairs()}\nuser-10,`, false],
    ['', letter, false],
    ['LETTER', letter, false],
    ['purchases.txt', `${javaPairs()}\n`, true],
  ]) {
    await (name ? chooseFile(page, csvFile(name, text)) : paste(page, text))
    await fill(page, { 'topic-partitions': 50 })
    assert.equal(await page.locator('#identified .error').count(), isAccepted ? 0 : 1, name)
    const source = isAccepted ? `For the records in ${name}` : 'For any keys'
    assert.equal(await page.textContent('#plan .source'), source)
  }
})

test('a mistyped key field is named', async () => {
  const page = await open()
  await showExample(page)
  await fill(page, { 'key-field': 'kye' })
  assert.match(await page.textContent('#identified .error'), /no record has the key field kye/)
})

test('a click on the logo keeps the input', async () => {
  const page = await open()
  await paste(page, javaPairs())
  await page.click('header .name')
  await answered(page)
  assert.equal(await page.inputValue('#pairs'), javaPairs())
})

test('a file that was edited after it was chosen must be chosen again', async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'page-'))
  t.after(() => rmSync(directory, { recursive: true }))
  const file = join(directory, 'keys.csv')
  writeFileSync(file, `key,partition\n${javaPairs()}\n`)
  const page = await open()
  await chooseFile(page, file)
  writeFileSync(file, 'key,partition\nuser-1,2\n')
  await fill(page, { 'topic-partitions': 50 })
  assert.match(await page.textContent('#identified .error'), /choose the file again/)
})

test('a button says so if the browser does not let it copy', async () => {
  const page = await open({ permissions: [] })
  await page.click('#share')
  await page.waitForSelector('#share:text-is("Not allowed to copy")')
})

test('the plan is shown if several partitioners explain the records', async () => {
  const page = await open()
  await paste(
    page,
    [...realPartitions('java', 'java', 16)]
      .slice(0, 200)
      .filter(([key]) => /^[\w-]+$/.test(key))
      .join('\n'),
  )
  await fill(page, { 'topic-partitions': 16, to: 24 })
  assert.match(await page.textContent('#plan'), /cannot tell which partitioner.*platformatic/s)
})

test('the address of a section keeps what was typed', async () => {
  const page = await open()
  await fill(page, { key: 'mine', partitions: 30 })
  await page.evaluate(async () => {
    location.hash = 'grow'
    await new Promise((changed) => addEventListener('hashchange', changed))
  })
  assert.equal(await page.inputValue('#key'), 'mine')
  assert.equal(await page.inputValue('#partitions'), '30')
})

test('a question is not sent if a newer one has replaced it', async () => {
  const page = await open()
  await page.evaluate(() => {
    const send = Worker.prototype.postMessage
    window.sentKeys = []
    Worker.prototype.postMessage = function (message) {
      window.sentKeys.push(message.question.explain.key)
      send.call(this, message)
    }
    const field = document.getElementById('key')
    for (field.value of ['a', 'b', 'c']) field.dispatchEvent(new Event('input'))
  })
  await answered(page)
  assert.deepEqual(await page.evaluate(() => window.sentKeys), ['c'])
})

test('every way to write a key is known', async () => {
  const page = await open()
  const formats = await page.$$eval('#key-format option', (options) =>
    options.map(({ value }) => value),
  )
  for (const format of formats) {
    await page.selectOption('#key-format', format)
    const key = {
      'uuid-bytes': '00000000-0000-0000-0000-000000000000',
      boolean: 'true',
      base64: 'YWI=',
    }[format]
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

test('a client with several partitioners can be matched by each of them', async () => {
  const page = await open()
  for (const like of [
    'redpanda-connect:redpanda',
    'confluent-kafka-javascript:kafkajs',
    'kafka-go:murmur2',
  ]) {
    await page.selectOption('#like', like)
    await answered(page)
    assert.equal(await page.textContent('#settings pre'), "'partitioner': 'murmur2_random'", like)
  }
  assert.match(
    await page.textContent('#like [value="redpanda-connect:fnv1a_hash"]'),
    /with the output kafka/,
  )
})

test('every entry of both lists has an answer', async () => {
  const page = await open()
  for (const id of ['client', 'like']) {
    const answers = await page.$eval(`#${id}`, async (list) => {
      const [answers, selected] = [[], list.value]
      for (const name of [...Array.from(list.options, ({ value }) => value), selected]) {
        list.value = name
        list.dispatchEvent(new Event('input'))
        while (document.querySelector('.waits')) await new Promise((later) => setTimeout(later))
        answers.push([name, document.querySelector('#settings .verdict')?.textContent])
      }
      return answers
    })
    assert.ok(answers.length > 50, `${answers.length} entries`)
    assert.deepEqual(
      answers.filter(([, verdict]) => !verdict || verdict.includes('--like')),
      [],
    )
  }
})

test('a client with two partitioners is shown on both partitions, with the conditions', async () => {
  const page = await open()
  for (const [line, client, partitioner] of [
    [/^redpanda-connect with the output kafka$/, 'redpanda-connect', 'redpanda-connect:fnv1a_hash'],
    [/^redpanda-connect with the output redpanda/, 'franz-go', 'franz-go'],
    [/^confluent-kafka-javascript with no kafkaJS/, 'librdkafka', 'librdkafka:consistent_random'],
    [/^confluent-kafka-javascript with a kafkaJS/, 'librdkafka', 'librdkafka:murmur2_random'],
  ]) {
    const place = page.locator('#places li', { has: page.getByText(line) })
    const expected = realPartitions(client, partitioner, 6).get('user-3')
    assert.deepEqual(await place.locator('.partition').allTextContents(), [String(expected)])
  }
})

test('there is no verdict on a topic before its partition count is known', async () => {
  const page = await open()
  await paste(page, javaPairs())
  assert.equal(await page.inputValue('#topic-partitions'), '')
  assert.equal(await page.locator('#topic .verdict').count(), 0)
  const highest = Math.max(...javaPairs().match(/\d+$/gm))
  assert.match(
    await page.textContent('#identified'),
    new RegExp(`How many partitions.* at least ${highest + 1}\\.`),
  )
  assert.match(await page.textContent('#plan .source'), /any keys/)

  await fill(page, { 'topic-partitions': 50 })
  assert.match(await page.textContent('#identified .verdict'), /matches java/)
})

test('the pairs of the placeholder are those of Java', async () => {
  const page = await open()
  const java = realPartitions('java', 'java', 6)
  for (const line of (await page.getAttribute('#pairs', 'placeholder')).split('\n')) {
    const [key, partition] = line.split(',')
    assert.equal(Number(partition), java.get(key), key)
  }
})

test('a deleted partition count stays blank, and the plan follows the new one', async () => {
  const page = await open()
  await showExample(page)
  await fill(page, { 'topic-partitions': '' })
  assert.equal(await page.inputValue('#topic-partitions'), '')
  assert.equal(await page.locator('#topic .verdict').count(), 0)

  await page.locator('#topic-partitions').pressSequentially('16')
  await answered(page)
  assert.equal(await page.inputValue('#topic-partitions'), '16')
  assert.equal(await page.inputValue('#from'), '16')
})

test('each report names its file, also when that file is chosen again', async () => {
  const page = await open()
  const titles = () => page.locator('.source').allTextContents()
  const titlesFor = (name) =>
    ['Partitioners', 'Split keys', 'For the records'].map((title) => `${title} in ${name}`)
  await chooseFile(page, EXAMPLE)
  // A browser reports no change for the file that the field already holds.
  assert.equal(await page.inputValue('#file'), '')
  await showExample(page)
  assert.deepEqual(await titles(), titlesFor('example.ndjson'))

  await chooseFile(page, EXAMPLE)
  assert.equal(await page.locator('#topic .verdict').count(), 0)
  await fill(page, { 'topic-partitions': 12 })
  assert.deepEqual(await titles(), titlesFor('payments-switched.ndjson'))
})

test('the plan is for any keys with another partition count, or once the file is removed', async () => {
  const page = await open()
  await showExample(page)
  await fill(page, { from: 6, to: 8 })
  assert.match(await page.textContent('#plan'), /^For any keys\s*75\.0% of all keys/)

  await fill(page, { from: 12, to: 24 })
  assert.match(await page.textContent('#plan .source'), /example\.ndjson/)
  await page.click('#remove')
  await answered(page)
  assert.match(await page.textContent('#plan'), /^For any keys\s*50\.0% of all keys/)
  assert.ok(await page.isHidden('#topic'))
})

test('an answer that arrives after its file was removed is not shown', async () => {
  const page = await open()
  await showExample(page)
  await page.evaluate(() => {
    document.getElementById('topic-partitions').dispatchEvent(new Event('input'))
    document.getElementById('remove').click()
  })
  // These requests are sent after those of the example.
  await paste(page, javaPairs())
  assert.doesNotMatch(await page.textContent('main'), /example\.ndjson/)
  assert.equal(await page.locator('#topic .verdict').count(), 0)
})

test('a partition with many digits is on one line, also on a phone', async () => {
  const page = await open(PHONE)
  for (const partitions of [1000, 2147483647]) {
    await fill(page, { partitions })
    const [text, lines] = await page.$eval('#places .partition', (number) => {
      const range = new Range()
      range.selectNodeContents(number)
      return [number.textContent, range.getClientRects().length]
    })
    assert.deepEqual(
      [Number(text), lines],
      [realPartitions('java', 'java', partitions).get('user-3'), 1],
    )
    assert.ok(
      (await page.evaluate(() => document.documentElement.scrollWidth)) <= PHONE.viewport.width,
    )
  }
})

test('a link opens on its answer in a tab that shows the page already', async () => {
  const page = await open({}, '#like=sarama')
  await page.goto(`${address}#partitions=50&key=user-4&client=kafkajs&from=6&to=8`)
  await page.waitForSelector('#verdict:has-text("user-4")')
  await answered(page)
  assert.equal(
    Number(await page.textContent('#places .partition')),
    realPartitions('java', 'java', 50).get('user-4'),
  )
  assert.match(await page.textContent('#settings .verdict'), /^kafkajs.* matches java/)
  assert.match(await page.textContent('#plan .verdict'), /^75\.0%/)
})

test('a link without its key asks for one, and a link with an unknown value names it', async () => {
  const page = await open()
  await page.selectOption('#key-format', 'long')
  await fill(page, { key: 42 })
  for (const format of ['long', 'utf8']) {
    await page.selectOption('#key-format', format)
    const withoutKey = await open({}, new URL(page.url()).hash)
    assert.match(await withoutKey.textContent('#verdict'), /does not include its key/)
    assert.equal(await withoutKey.locator('.error, #places li').count(), 0)
    await fill(withoutKey, { key: 42 })
    assert.match(await withoutKey.textContent('#verdict'), /^42: /)
  }

  const unknown = await open({}, '#key-format=json&like=nobody')
  assert.match(await unknown.textContent('#verdict.error'), /"json"/)
  assert.match(await unknown.textContent('#settings .error'), /"nobody"/)
})

test('a message names the fields of the page, whose values apply to one file only', async () => {
  const page = await open()
  await chooseFile(page, fileWithUnusualFields())
  assert.doesNotMatch(await page.textContent('#identified .error'), /--/)
  await page.locator('#identified').getByRole('link', { name: 'Key field' }).first().click()
  await page.keyboard.type('who')
  await fill(page, { 'partition-field': 'where', 'topic-partitions': 50 })
  assert.match(await page.textContent('#identified'), /^Partitioners in <i>\.csv\s*matches java/)

  await showExample(page)
  assert.equal(await page.inputValue('#key-field'), '')
})

test('a path of the docs is a link to that page', async () => {
  const page = await open()
  await showExample(page)
  const links = await page.$$eval('.answer a', (all) => all.map(({ pathname }) => pathname))
  assert.ok(
    links.includes('/docs/drop-in/') && links.includes('/docs/tasks/new-topic/'),
    String(links),
  )
  assert.deepEqual(
    links.filter((path) => !existsSync(join(SITE, path, 'index.html'))),
    [],
  )
})

test('blank fields get a name or a prompt', async () => {
  const page = await open()
  await fill(page, { key: '' })
  assert.match(await page.textContent('#verdict'), /^empty key: /)
  await fill(page, { partitions: '', to: '' })
  assert.equal(await page.textContent('#verdict'), 'Enter the number of partitions.')
  assert.equal(await page.textContent('#plan'), 'Enter both partition counts.')
})

test('one click shows the other settings', async () => {
  const page = await open()
  await page.click('#every-setting > summary')
  assert.ok(await page.getByRole('heading', { name: 'Every partitioner' }).isVisible())
})

test('a button that was clicked twice gets its label back', async () => {
  const page = await open({ permissions: ['clipboard-write'] })
  await page.clock.install()
  await page.clock.pauseAt(Date.now() + 3_600_000)
  for (let clicks = 0; clicks < 2; clicks++) {
    await page.click('#share')
    await page.waitForSelector('#share:text-is("Copied")')
  }
  await page.clock.runFor(60_000)
  assert.equal(await page.textContent('#share'), 'Copy link')
})

test('the other serializers and the empty key of a plan name their partitioner', async () => {
  const page = await open()
  await page.click('#other-bytes > summary')
  const partition = realPartitions('java', 'java', 6).get('user-3')
  assert.match(
    await page.textContent('#other-bytes .verdict'),
    new RegExp(`on partition ${partition} with java$`),
  )
  assert.match(await page.textContent('#plan dt:text-is("empty key") + dd'), /with java/)
})

test('a key gets its answer while a file is being checked', async () => {
  const page = await open()
  await showExample(page)
  const resume = await stallWorkers(page, 'plan-topic')
  await page.fill('#to', '16')
  await page.fill('#partitions', '50')
  const partition = realPartitions('java', 'java', 50).get('user-3')
  await page.waitForSelector(`#places li:first-child .partition:text-is("${partition}")`)
  await page.waitForSelector('#plan:text-is("Checking…"), #plan > :text-is("Checking…")')

  // The plan for any keys needs no file either.
  await page.fill('#from', '8')
  await page.waitForSelector('#plan .source:text-is("For any keys")')
  await resume()
})

test('the partitions of a key are dimmed until the new ones arrive', async () => {
  const page = await open({ reducedMotion: 'reduce' })
  const opacities = () =>
    page.$$eval('#places, #every-setting', (all) => all.map((it) => getComputedStyle(it).opacity))
  const resume = await stallWorkers(page, 'explain')
  await page.fill('#partitions', '50')
  assert.deepEqual(await opacities(), ['0.5', '0.5'])
  await page.waitForSelector('#verdict > :text-is("Checking…")')
  await resume()
  assert.deepEqual(await opacities(), ['1', '1'])
})

test('a slow check replaces the question for the count, and the old verdict', async () => {
  const page = await open()
  await chooseFile(page, EXAMPLE)
  for (const count of ['12', '24']) {
    const resume = await stallWorkers(page, 'identify')
    await page.fill('#topic-partitions', count)
    await page.waitForSelector('#identified > .working')
    assert.equal(await page.textContent('#identified'), 'Checking…')
    assert.equal(await page.locator('#topic .verdict').count(), 0)
    await resume()
    assert.equal(await page.locator('#topic .verdict').count(), 2)
  }
})

test('a new setting comes with the warning that keys move, and a link to the steps', async () => {
  const page = await open()
  const warning = page.locator('#settings dt:text-is("warning") + dd')
  assert.match(await warning.textContent(), /move nearly every key/)
  const { pathname, hash } = new URL(await warning.getByRole('link').getAttribute('href'), address)
  const steps = readFileSync(join(SITE, pathname, 'index.html'), 'utf8')
  assert.ok(hash && steps.includes(`id="${hash.slice(1)}"`), hash)
})

test('a plan for fewer partitions is not green, and says that it needs a new topic', async () => {
  const page = await open({}, '#from=8&to=6')
  assert.match(await page.textContent('#plan .verdict'), /cannot remove partitions.*new topic/)
  assert.equal(await page.locator('#plan .verdict.fine').count(), 0)
})

test('without a key, most clients choose at send time, and the link has no key', async () => {
  const page = await open()
  await fill(page, { key: 'secret' })
  await page.check('#share-key')
  await page.selectOption('#key-format', 'none')
  await answered(page)
  assert.equal(
    await page.textContent('#verdict'),
    'no key: most clients choose a partition at send time',
  )
  const rules = await page.locator('#places li:last-child code').allTextContents()
  assert.ok(rules.includes('one partition for a while'), String(rules))
  assert.doesNotMatch(String(rules), /none:|built in|caller|sticky/)
  assert.doesNotMatch(page.url(), /secret/)
})

test('a client without a matching setting is told to change the other producers', async () => {
  const page = await open()
  for (const client of ['beats', 'maxwell', 'telegraf', 'ticdc']) {
    await page.selectOption('#client', client)
    await answered(page)
    assert.ok(await page.getByText(`make the other producers match ${client}`).isVisible(), client)
  }
})

test('links open in another tab, and no input is stored outside this one', async () => {
  const page = await open()
  await fill(page, { key: 'secret' })
  await paste(page, `secret,1\n${javaPairs()}`)
  for (const link of ['nav a', '#settings a', 'body > footer a']) {
    const [docs] = await Promise.all([page.waitForEvent('popup'), page.click(link)])
    await docs.waitForURL(/\/docs\//)
    await docs.close()
  }
  assert.equal(await page.inputValue('#key'), 'secret')
  assert.match(await page.inputValue('#pairs'), /^secret,1/)

  const state = await page.context().storageState({ indexedDB: true })
  assert.doesNotMatch(JSON.stringify(state) + page.url(), /secret/)
})

test('a failed download gives a plain message, and the next input tries again', async () => {
  for (const path of ['/worker.js', '/copartition-keys.wasm']) {
    unavailablePaths.add(path)
    const page = await open({ serviceWorkers: 'block' })
    for (const id of ['verdict', 'settings', 'plan']) {
      assert.match(await page.textContent(`#${id}`), /could not be downloaded/, path)
    }

    unavailablePaths.clear()
    await fill(page, { partitions: 50 })
    await page.waitForSelector('#like [value="sarama"]', { state: 'attached' })
    assert.equal(await page.locator('.error').count(), 0, path)
    assert.equal(await page.locator('.verdict').count(), 3, path)
  }
})

test('a failed download for a file is tried again too', async () => {
  for (const path of ['/copartition.wasm', '/example.ndjson']) {
    const page = await open({ serviceWorkers: 'block' })
    unavailablePaths.add(path)
    await page.click('#example')
    assert.match(await page.textContent('#identified .error'), /could not be downloaded/, path)
    await answered(page)

    unavailablePaths.clear()
    await fill(page, { key: 'user-4' })
    await page.waitForSelector('#split .verdict')
    assert.match(await page.textContent('#plan .source'), /example\.ndjson/, path)
  }
})

test('a file puts the pasted keys aside until it is removed', async () => {
  const page = await open()
  await paste(page, javaPairs())
  await fill(page, { 'topic-partitions': 50 })
  await chooseFile(page, EXAMPLE)
  assert.ok(await page.isHidden('#pairs'))

  await page.click('#remove')
  await answered(page)
  assert.equal(await page.inputValue('#pairs'), javaPairs())
  assert.equal(await page.textContent('#source-name'), 'the pasted keys')
  assert.match(await page.textContent('#identified .verdict'), /matches java/)

  await page.click('#remove')
  assert.equal(await page.inputValue('#pairs'), '')
  assert.ok((await page.isVisible('#pairs')) && (await page.isHidden('#topic')))
})

test('the address of a section opens on it, and the copied link still has the form', async () => {
  const page = await open(CLIPBOARD, '#grow')
  const { y } = await page.locator('#grow').boundingBox()
  assert.ok(y >= -1 && y < page.viewportSize().height - 100, `at ${y} pixels`)

  await fill(page, { partitions: 50 })
  await page.goto(`${address}#match`)
  assert.match(await copyWith(page, page.locator('#share')), /#partitions=50&/)
})

test('the button of a setting in a report copies only that setting', async () => {
  const page = await open(CLIPBOARD)
  await showExample(page)
  const fix = page.locator('#identified dd').getByRole('button').first()
  assert.equal(await copyWith(page, fix), "'partitioner': 'murmur2_random'")

  await page.$$eval('#identified details', (all) => all.forEach((it) => (it.open = true)))
  const step = page.locator('#identified ol > li', { hasText: 'Make the librdkafka producers' })
  const copied = []
  for (const button of await step.getByRole('button').all()) {
    copied.push(await copyWith(page, button))
  }
  assert.ok(copied.includes("'partitioner': 'murmur2_random'"), String(copied))
  assert.ok(copied.includes('partitioner=murmur2_random'), String(copied))
})

test('the button of an example in the docs copies no prompt and no output', async () => {
  const page = await browser.newPage(CLIPBOARD)
  for (const [path, file] of [
    ['docs/python/', 'docs/python.md'],
    ['docs/words/', 'docs/words.md'],
    ['docs/tasks/scan-a-cluster/', 'docs/tasks/scan-a-cluster.md'],
    ['docs/clients/hashed-input/', 'docs/clients/hashed-input.md'],
  ]) {
    const prompt = /^(?:>>>|\.\.\.|\$)(?: |$)/
    const sessions = readFileSync(file, 'utf8').matchAll(/^```\w+\n((?:>>>|\$) .*?)^```/gms)
    const expected = Array.from(sessions, ([, session]) => {
      const commands = session.split('\n').filter((line) => prompt.test(line))
      return commands.map((line) => line.replace(prompt, '')).join('\n')
    })
    assert.ok(expected.length > 0, file)

    await page.goto(address + path)
    const blocks = page.locator('.language-pycon, .language-console')
    const copied = []
    for (const block of await blocks.all()) {
      copied.push(await copyWith(page, block.getByRole('button')))
    }
    assert.deepEqual(copied, expected)
  }
})

test('on a phone, no command is broken inside an option', async () => {
  const page = await open(PHONE)
  await showExample(page)
  await page.$$eval('details', (all) => all.forEach((details) => (details.open = true)))
  // Each option's text is measured, whichever elements it is in.
  const options = await page.$$eval('pre, .answer dd', (blocks) => {
    const found = []
    for (const block of blocks) {
      const pattern = block.matches('pre') ? /(?<!\S)-\S+/g : /--[a-z-]+/g
      const texts = document.createTreeWalker(block, NodeFilter.SHOW_TEXT)
      while (texts.nextNode()) {
        for (const { 0: option, index } of texts.currentNode.data.matchAll(pattern)) {
          const range = new Range()
          range.setStart(texts.currentNode, index)
          range.setEnd(texts.currentNode, index + option.length)
          found.push({ option, lines: range.getClientRects().length })
        }
      }
    }
    return found
  })
  assert.ok(options.length > 50, `${options.length} options`)
  assert.deepEqual(
    options.filter(({ lines }) => lines > 1),
    [],
  )
})

test('every picture of every page exists', () => {
  const pictures = []
  for (const file of readdirSync(SITE, { recursive: true }).filter((file) =>
    file.endsWith('.html'),
  )) {
    const html = readFileSync(join(SITE, file), 'utf8')
    for (const [, target] of html.matchAll(/<(?:img|source)\b[^>]*? src(?:set)?="([^"]*)"/g)) {
      pictures.push(new URL(target, address + file).pathname)
    }
  }
  assert.ok(
    pictures.includes('/docs/report-dark.png') && pictures.includes('/docs/report-light.png'),
  )
  assert.deepEqual(
    pictures.filter((path) => !existsSync(join(SITE, path))),
    [],
  )
})

test('every link leads to a file of the site, also if that is served under a path', () => {
  const root = 'https://host/project/'
  const broken = []
  for (const file of readdirSync(SITE, { recursive: true })) {
    if (!file.endsWith('.html')) continue
    const html = readFileSync(join(SITE, file), 'utf8')
    for (const [, target] of html.matchAll(/<(?:a|link|script)\b[^>]*? (?:href|src)="([^"]*)"/g)) {
      const { origin, pathname } = new URL(target, root + file)
      const path = (origin + pathname).replace(root, '')
      if (origin === 'https://host' && !existsSync(join(SITE, path))) broken.push([file, target])
    }
  }
  assert.deepEqual(broken, [])
})

test('on a phone, code in a table of the docs breaks only between words', async () => {
  const page = await browser.newPage(PHONE)
  await page.goto(`${address}start/`)
  const lines = await page
    .locator('td code', { hasText: 'NewMurmur2Partitioner' })
    .evaluate((code) => code.getClientRects().length)
  assert.ok(lines <= 3, `${lines} lines`)
})

test('a search for "hot partition" finds the page on choosing a key', async () => {
  const page = await browser.newPage()
  await page.goto(`${address}start/`)
  await page.click('.md-search__button')
  await page.getByRole('combobox').fill('hot partition')
  await page
    .locator('a[href*="choose-a-key/"]', { hasText: /hot partition/ })
    .first()
    .waitFor()
})

test('the page answers without a network after it was opened once', async () => {
  const page = await open()
  await page.evaluate(() => navigator.serviceWorker.ready)
  await page.context().setOffline(true)
  for (const load of [() => page.reload(), () => page.goto(`${address}index.html`)]) {
    await load()
    await answered(page)
    assert.equal(await page.textContent('#places .partition'), '5')
  }
  await showExample(page)
})

test('the first visit can read a file after the network has gone', async () => {
  const page = await open()
  await page.waitForFunction(() => navigator.serviceWorker.controller)
  await page.context().setOffline(true)
  await showExample(page)
  assert.match(await page.textContent('#identified .source'), /example\.ndjson/)
})

test('everybody can use it, on a phone and on a screen, in light and in dark', async () => {
  for (const colorScheme of ['light', 'dark']) {
    for (const [device, width, height] of [
      ['phone', 360, 780],
      ['screen', 1280, 900],
    ]) {
      // A result that is still fading in would have too little contrast.
      const page = await open({ colorScheme, viewport: { width, height }, reducedMotion: 'reduce' })
      const picture = (name) => ({ path: `${SITE}-pictures/${device}-${colorScheme}-${name}.png` })
      await page.screenshot(picture('first'))
      await drop(page, EXAMPLE)
      await page.screenshot({ ...picture('all'), fullPage: true })
      await page.$$eval('details', (all) =>
        all.forEach((details) => {
          details.open = true
        }),
      )
      await page.waitForSelector('#other-bytes .verdict')
      await answered(page)
      await page.evaluate(axe)
      const { violations, passes } = await page.evaluate(() => window.axe.run())
      const found = violations.map(
        ({ help, nodes }) => `${help}: ${nodes.map(({ html }) => html).join(' ')}`,
      )
      assert.deepEqual(found, [], `${device}, ${colorScheme}`)
      assert.ok(passes.length > 20)
      const wide = await page.evaluate(() => document.documentElement.scrollWidth)
      assert.ok(wide <= width, `${device}: ${wide} pixels wide`)
    }
  }
})

test('it is small, complains about nothing and loads nothing from elsewhere', async () => {
  // The service worker loads the code for files in the background, after the first answer.
  const page = await browser.newPage({ serviceWorkers: 'block' })
  const files = new Set(['service-worker.js'])
  page
    .context()
    .on('request', (request) => files.add(new URL(request.url()).pathname.slice(1) || 'index.html'))
  await page.goto(address)
  await answered(page)
  assert.ok(files.has('copartition-keys.wasm'))

  // Servers send the files compressed.
  const sizes = [...files].map(
    (file) => gzipSync(readFileSync(join(SITE, file)), { level: 9 }).length,
  )
  const bytes = sizes.reduce((sum, size) => sum + size)
  assert.ok(bytes < 220_000, `${bytes} bytes`)
  assert.deepEqual(wrong, [])
})
