// @ts-check
// Shows what the WebAssembly module answers. This file has no partitioning rule and no client's name.

/**
 * The module's response. `crates/copartition-wasm/src/question.rs` describes its fields.
 * @typedef {Record<string, any>} Answer
 */

/**
 * The records of a topic: a file, or the address of one.
 * @typedef {File | { name: string, url: string }} Source
 */

/** How many clients of a group are shown in bold. */
const MAX_BOLD_NAMES = 5

/** The page's field for each CLI option that the module's messages can name. */
const OPTION_FIELDS = new Map([
  ['--key-field', 'key-field'],
  ['--partition-field', 'partition-field'],
])

/** Matches an option in {@link OPTION_FIELDS}, or a path such as `docs/health.md`. */
const REFERENCE = /(--(?:key|partition)-field|\bdocs\/[\w/-]+\.md)(?: NAME\b)?/

export const find = (/** @type {string} */ id) =>
  /** @type {HTMLElement} */ (document.getElementById(id))
export const field = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (find(id))
export const value = (/** @type {string} */ id) => field(id).value.trim()

/**
 * @param {string} name
 * @param {object} properties
 * @param {(Node | string)[]} children
 */
function element(name, properties, ...children) {
  const created = Object.assign(document.createElement(name), properties)
  created.append(...children)
  return created
}

export const paragraph = (/** @type {string} */ className, /** @type {string} */ text) =>
  element('p', { className }, text)

// Requests and reports

const worker = new Worker('worker.js')
/** @type {Map<number, (answer: Answer) => void>} */
const pendingRequests = new Map()
let requestCount = 0

worker.onmessage = ({ data: { id, answer } }) => {
  pendingRequests.get(id)?.(answer)
  pendingRequests.delete(id)
}

/**
 * @param {object} question
 * @param {Source} [file]
 * @returns {Promise<Answer>}
 */
function ask(question, file) {
  const id = ++requestCount
  worker.postMessage({ id, question, file })
  return new Promise((resolve) => pendingRequests.set(id, resolve))
}

/**
 * The question that each element is waiting for, by the element's id.
 * @type {Map<string, object>}
 */
const latestQuestions = new Map()

/**
 * The last request that was sent for each element, by the element's id.
 * @type {Map<string, Promise<Answer>>}
 */
const sentRequests = new Map()

/**
 * Dims an element until the answer for it arrives. Returns null if the answer is stale by then.
 * @param {string} id
 * @param {object} question
 * @param {Source} [file]
 */
export async function askFor(id, question, file) {
  latestQuestions.set(id, question)
  find(id).classList.add('waits')
  // Each request takes memory, so a question is dropped if a newer one comes before its turn.
  await sentRequests.get(id)
  if (latestQuestions.get(id) !== question) return null

  const request = ask(question, file)
  sentRequests.set(id, request)
  const answer = await request
  return latestQuestions.get(id) === question ? answer : null
}

/**
 * Replaces an element's content, and makes any answer that it is waiting for stale.
 * @param {string} id
 * @param {Node[]} children
 */
export function show(id, ...children) {
  latestQuestions.delete(id)
  find(id).classList.remove('waits')
  find(id).replaceChildren(...children)
}

/** Renders a report or an error. */
export function renderAnswer(/** @type {Answer} */ { error, html }) {
  // The module escapes every text in its HTML.
  const report = error ? paragraph('error', error) : element('div', { innerHTML: html })
  linkReferences(report)
  for (const code of report.querySelectorAll('pre')) {
    const button = element('button', { type: 'button', className: 'copy' }, 'Copy')
    button.onclick = () => copy(code.textContent, button, 'Copy')
    const wrapper = element('div', { className: 'code' })
    code.replaceWith(wrapper)
    wrapper.append(code, button)
  }
  return report
}

/** Turns each {@link REFERENCE} into a link, except in commands and where keys are shown. */
export function linkReferences(/** @type {Element} */ parent) {
  for (const node of Array.from(parent.childNodes)) {
    if (node instanceof Text) {
      // The references are at the odd positions.
      const parts = node.data.split(REFERENCE)
      node.replaceWith(...parts.map((part, index) => (index % 2 ? renderReference(part) : part)))
    } else if (node instanceof Element && !node.matches('pre, table, svg, .verdict')) {
      linkReferences(node)
    }
  }
}

/** Renders a link to a page of the docs, or to the field that replaces a CLI option. */
function renderReference(/** @type {string} */ reference) {
  const id = OPTION_FIELDS.get(reference)
  if (!id) return element('a', { href: reference.replace(/(\/README)?\.md$/, '/') }, reference)

  const link = element('a', { href: `#${id}` }, `“${find(id).parentElement?.textContent.trim()}”`)
  link.onclick = (event) => {
    event.preventDefault()
    find(id).focus()
  }
  return link
}

/**
 * Copies a text, and says so on the button for a moment.
 * @param {string} text
 * @param {HTMLElement} button
 * @param {string} label The button's usual text.
 */
async function copy(text, button, label) {
  await navigator.clipboard.writeText(text.trim())
  button.textContent = 'Copied'
  setTimeout(() => (button.textContent = label), 1500)
}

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

  const answer = await askFor('places', { explain: query })
  if (!answer) return
  if (answer.error) return showKeyMessage('error', answer.error)
  if (isKeyMissing()) return showKeyMessage('prompt', 'Enter a key.')

  find('verdict').className = 'verdict'
  find('verdict').textContent = `${describeKey(query.key)}: ${answer.verdict}`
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
  find('verdict').textContent = text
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
  const { clients = [], partitioners = [] } = await ask({ names: {} })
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

// Who wrote my topic?

/** @type {typeof import('./topic.js') | undefined} */
let topic

/** Loads this section's code when it is first used, which keeps the page's first load small. */
async function loadTopic() {
  topic ??= await import('./topic.js')
  return topic
}

// Can I add partitions?

export async function planGrowth() {
  writeLink()
  const [partitions, to] = [value('from'), value('to')]
  if (!partitions || !to) return show('plan', paragraph('prompt', 'Enter both partition counts.'))

  // With another partition count, the question is not about the source's topic.
  if (topic?.source && partitions === value('topic-partitions')) {
    const { source, readOptions } = topic
    const title = paragraph('source', `For the records in ${source.name}`)
    const answer = await askFor('plan', { 'plan-topic': { to, topic: readOptions() } }, source)
    if (!answer) return
    // An error in the source is shown in its own section.
    if (!answer.error) return show('plan', title, renderAnswer(answer))
  }

  const answer = await askFor('plan', { plan: { partitions, to } })
  if (answer) show('plan', paragraph('source', 'For any keys'), renderAnswer(answer))
}

// The link holds what was chosen, and the key only if the user wants that.

const LINKED_FIELDS = ['partitions', 'key-format', 'client', 'like', 'from', 'to']
const DEFAULTS = new Map([...LINKED_FIELDS, 'key'].map((id) => [id, value(id)]))

/** Sets the fields to the values in the page's address, and shows their answers. */
function openLink() {
  const link = new URLSearchParams(location.hash.slice(1))
  for (const [id, defaultValue] of DEFAULTS) setField(id, link.get(id) ?? defaultValue)
  // The sample key is text, so it does not fit another format.
  if (!link.has('key') && value('key-format') !== 'utf8') field('key').value = ''
  field('share-key').checked = link.has('key')

  explainKey()
  matchClients()
  planGrowth()
}

/**
 * Sets a field's value. A list that lacks the value gets an entry for it, so that the module can
 * answer for it or say what is wrong with it.
 * @param {string} id
 * @param {string} text
 */
function setField(id, text) {
  const target = field(id)
  target.value = text
  if (target.matches('select') && target.value !== text) {
    target.append(new Option(text, text, false, true))
  }
}

function writeLink() {
  const link = new URLSearchParams(LINKED_FIELDS.map((id) => [id, value(id)]))
  if (field('share-key').checked) link.set('key', field('key').value)
  history.replaceState(null, '', `#${link}`)
}

/**
 * @param {string} event
 * @param {string[]} ids
 * @param {() => void} listener
 */
export function on(event, ids, listener) {
  for (const id of ids) find(id).addEventListener(event, listener)
}

on('input', ['key', 'key-format', 'partitions'], explainKey)
on('toggle', ['other-bytes'], showOtherBytes)
on('input', ['client', 'like'], matchClients)
on('input', ['pairs'], async () => (await loadTopic()).readPairs())
on('input', ['from', 'to'], planGrowth)
on('change', ['share-key'], writeLink)
on('click', ['share'], () => copy(location.href, find('share'), 'Copy link'))
on('click', ['choose'], () => find('file').click())
on('click', ['example'], async () => (await loadTopic()).readExample())
on('change', ['file'], async () => (await loadTopic()).readChosenFile())
for (const form of document.forms) form.onsubmit = () => false

// An address such as `#grow` only scrolls to its section.
addEventListener('hashchange', () => location.hash.includes('=') && openLink())
addEventListener('dragover', (event) => event.preventDefault())
addEventListener('drop', async (event) => {
  event.preventDefault()
  const file = event.dataTransfer?.files[0]
  if (!file) return
  const { setSource } = await loadTopic()
  setSource(file)
  find('topic').scrollIntoView()
})

openLink()
listNames()
navigator.serviceWorker?.register('service-worker.js')
