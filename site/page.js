// @ts-check
// Starts the page, and has its sections about one key and two clients. They show what the
// WebAssembly module answers: no script of the page has a partitioning rule or a client's name.

/** @import { Answer } from './requests.js' */
import { element, field, find, on, paragraph, value } from './dom.js'
import { planGrowth } from './growth.js'
import { isKeyLeftOut, readLink, setField, writeLink } from './link.js'
import { copy, renderAnswer } from './reports.js'
import { ask, askFor, show, takeDownloadFailure } from './requests.js'
import { diagnoseTopic } from './topic.js'

/** How many clients of a group are shown in bold. */
const MAX_BOLD_NAMES = 5

// Which partition does my key go to?

/** Returns whether a key must still be typed. Only in text does a blank field mean an empty key. */
function isKeyMissing() {
  return field('key').value === '' && !['utf8', 'none'].includes(value('key-format'))
}

function readKey() {
  const [format, partitions] = [value('key-format'), value('partitions')]
  if (format === 'none') return { partitions }
  // Spaces are a part of the key. Without a key, the module still checks the format.
  return { key: isKeyMissing() ? undefined : field('key').value, key_format: format, partitions }
}

async function explainKey() {
  field('key').disabled = value('key-format') === 'none'
  writeLink()
  const query = readKey()
  if (!query.partitions) return showKeyMessage('prompt', 'Enter the number of partitions.')

  const answer = await askFor('verdict', { explain: query })
  if (!answer) return
  if (answer.error) return showKeyMessage('error', answer.error)
  if (isKeyLeftOut && query.key_format) {
    return showKeyMessage('prompt', 'The link does not include its key. Enter a key.')
  }
  if (isKeyMissing()) return showKeyMessage('prompt', 'Enter a key.')

  find('verdict').className = 'verdict'
  show('verdict', `${describeKey(query.key)}: ${answer.verdict}`)
  const digits = String(Number(query.partitions) - 1).length
  find('places').style.setProperty('--digits', String(digits))
  show('places', ...answer.by_partition.map(renderPartition))

  // The report's summary repeats the list above, so only its details are shown.
  const details = renderAnswer(answer).querySelectorAll('details > :not(summary)')
  show('every-setting-report', element('div', { className: 'copartition' }, ...details))
  find('every-setting').hidden = false
  find('other-bytes').hidden = query.key === undefined
  showOtherBytes()
}

/**
 * Shows a prompt or an error instead of the key's partitions.
 * @param {'prompt' | 'error'} className
 * @param {string} text
 */
function showKeyMessage(className, text) {
  find('verdict').className = `verdict ${className}`
  show('verdict', text)
  show('places')
  find('every-setting').hidden = true
  find('other-bytes').hidden = true
}

function describeKey(/** @type {string | undefined} */ key) {
  if (key === undefined) return 'no key'
  if (key === '') return 'empty key'
  return key === key.trim() ? key : `"${key}"`
}

/** Renders a partition with its clients. */
function renderPartition(/** @type {Answer} */ { partition, clients }) {
  const number = element('span', { className: 'partition' }, partition ?? '–')
  return element('li', {}, number, element('div', {}, ...clients.map(renderClientGroup)))
}

/**
 * Renders clients that have the same rule.
 * @param {{ names: string[], conditions: Answer[], rule: string, coincidence: string | null }} group
 */
function renderClientGroup({ names, conditions, rule, coincidence }) {
  const unconditional = names.filter((name) => conditions.every(({ client }) => client !== name))
  const [first, rest] = [
    unconditional.slice(0, MAX_BOLD_NAMES),
    unconditional.slice(MAX_BOLD_NAMES),
  ]

  const group = element('div', { className: coincidence ? 'clients also' : 'clients' })
  group.append(element('p', { className: 'first' }, ...joinNames(first)), element('code', {}, rule))
  if (rest.length) group.append(element('p', { className: 'more' }, ...joinNames(rest)))
  for (const { client, condition } of conditions) {
    group.append(paragraph('more', `${client} ${condition}`))
  }
  if (coincidence) group.append(paragraph('more', coincidence))
  return group
}

/** Joins names with commas, so that no line breaks at a name's hyphen. */
function joinNames(/** @type {string[]} */ names) {
  return names.flatMap((name, index) => [
    index ? ', ' : '',
    element('span', { className: 'whole' }, name),
  ])
}

async function showOtherBytes() {
  if (!find('other-bytes').matches('[open]:not([hidden])')) return show('other-bytes-report')
  const answer = await askFor('other-bytes-report', { key: readKey() })
  if (answer) show('other-bytes-report', renderAnswer(answer))
}

// Make two clients match

async function listNames() {
  const { error, clients, partitioners } = await ask({ names: {} })
  if (error) return
  fillList('client', clients)
  fillList('like', partitioners)
}

/**
 * Replaces the entries of a list, and keeps its selection.
 * @param {string} id
 * @param {{ name: string, condition: string | null }[]} names
 */
function fillList(id, names) {
  const selected = value(id)
  names.sort((one, other) => (one.name < other.name ? -1 : 1))
  const options = names.map(({ name, condition }) => {
    return new Option(condition ? `${name} (${condition})` : name, name)
  })
  find(id).replaceChildren(...options)
  setField(id, selected)
}

async function matchClients() {
  writeLink()
  const question = { settings: { client: value('client'), like: value('like') } }
  const answer = await askFor('settings', question)
  if (answer) show('settings', renderAnswer(answer))
}

// The whole page

/** Asks the questions that need no file, and waits for their answers. */
function answerAll() {
  return Promise.all([explainKey(), matchClients(), planGrowth()])
}

function retryDownloads() {
  if (!takeDownloadFailure()) return
  answerAll()
  diagnoseTopic()
  listNames()
}

function copyLink() {
  // The address may be that of a section.
  writeLink()
  copy(location.href, find('share'), 'Copy link')
}

on('input', ['key', 'key-format', 'partitions'], explainKey)
on('toggle', ['other-bytes'], showOtherBytes)
on('input', ['client', 'like'], matchClients)
on('change', ['share-key'], writeLink)
on('click', ['share'], copyLink)
addEventListener('input', retryDownloads)
for (const form of document.forms) form.onsubmit = () => false

addEventListener('hashchange', () => {
  // An address such as `#grow` only scrolls to its section.
  if (!location.hash.includes('=')) return
  readLink()
  answerAll()
})

// The answers move the sections down, so the page scrolls to a linked one after they have arrived.
const linkedSection = document.getElementById(location.hash.slice(1))
readLink()
answerAll().then(() => linkedSection?.scrollIntoView())
listNames()
navigator.serviceWorker?.register('service-worker.js')
