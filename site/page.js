// Shows what the WebAssembly module answers. It has no rule and no client's name itself.

const find = (id) => document.getElementById(id)
const value = (id) => find(id).value.trim()

const worker = new Worker('worker.js')
const waiting = new Map()
let asked = 0

worker.onmessage = ({ data: { id, answer } }) => {
  waiting.get(id)(answer)
  waiting.delete(id)
}

function ask(question, file) {
  const id = ++asked
  worker.postMessage({ id, question, file })
  return new Promise((resolve) => waiting.set(id, resolve))
}

function element(name, properties, ...children) {
  const made = Object.assign(document.createElement(name), properties)
  made.append(...children)
  return made
}

/** Asks, and shows the report in `place`, unless there was a later question for the same place. */
async function show(place, question, file) {
  const turn = (place.turn = (place.turn ?? 0) + 1)
  place.classList.add('waits')
  const answer = await ask(question, file)
  if (turn !== place.turn) return {}
  place.classList.remove('waits')
  if (answer.error) {
    place.replaceChildren(element('p', { className: 'error' }, answer.error))
    return answer
  }
  // The module escapes every text in it.
  place.innerHTML = answer.html
  const notes = place.id === 'identified' ? (answer.notes ?? []) : []
  place.append(...notes.map((note) => element('p', {}, element('small', {}, note))))
  for (const code of place.querySelectorAll('pre')) {
    const copy = element('button', { type: 'button', className: 'copy' }, 'Copy')
    copy.onclick = () => copied(code.textContent, copy)
    code.before(element('div', { className: 'code' }, copy))
    code.previousSibling.prepend(code)
  }
  return answer
}

async function copied(text, told) {
  const before = told.textContent
  await navigator.clipboard.writeText(text.trim())
  told.textContent = 'Copied'
  setTimeout(() => { told.textContent = before }, 1500)
}

// Which partition does my key go to?

function typedKey() {
  const [format, partitions] = [value('key-format'), value('partitions')]
  // Spaces are a part of the key.
  return format === 'none' ? { partitions } : { key: find('key').value, key_format: format, partitions }
}

async function placeKey() {
  const hasKey = value('key-format') !== 'none'
  find('key').disabled = !hasKey
  find('other-bytes').hidden = !hasKey
  writeLink()
  const [verdict, places] = [find('verdict'), find('places')]
  const typed = typedKey()
  const answer = await show(find('every-setting').querySelector('.answer'), { explain: typed })
  if (answer.error) {
    verdict.textContent = answer.error
    places.replaceChildren()
  } else if (answer.html) {
    verdict.textContent = `${typed.key ?? 'no key'}: ${answer.verdict}`
    places.replaceChildren(...answer.by_partition.map(placeItem))
  }
  verdict.classList.toggle('error', Boolean(answer.error))
  find('every-setting').hidden = Boolean(answer.error)
  showOtherBytes()
}

/** A partition with its clients. */
function placeItem({ partition, clients }) {
  const number = element('span', { className: 'partition' }, partition ?? '–')
  const lines = clients.map(({ names, rule, coincidence }) => {
    const [first, rest] = [names.slice(0, MOST_NAMES), names.slice(MOST_NAMES)]
    const line = element('div', { className: coincidence ? 'clients also' : 'clients' })
    line.append(element('p', { className: 'first' }, ...list(first)), element('code', {}, rule))
    if (rest.length) line.append(element('p', { className: 'more' }, ...list(rest)))
    if (coincidence) line.append(element('p', { className: 'more' }, coincidence))
    return line
  })
  return element('li', {}, number, element('div', {}, ...lines))
}

const MOST_NAMES = 5

/** Names with commas. None is broken at its hyphens. */
function list(names) {
  return names.flatMap((name, at) => [at ? ', ' : '', element('span', { className: 'whole' }, name)])
}

function showOtherBytes() {
  const other = find('other-bytes')
  if (other.open && !other.hidden) show(other.querySelector('.answer'), { key: typedKey() })
}

// Make two clients match

async function listClients() {
  const { by_partition: places } = await ask({ explain: { key: 'any', partitions: 1 } })
  const names = [...new Set(places.flatMap(({ clients }) => clients.flatMap(({ names }) => names)))].sort()
  for (const id of ['client', 'like']) {
    find(id).append(...names.map((name) => element('option', {}, name)))
  }
  find('client').value = link.get('client') ?? 'confluent-kafka'
  find('like').value = link.get('like') ?? 'java'
  matchClients()
}

function matchClients() {
  writeLink()
  show(find('settings'), { settings: { client: value('client'), like: value('like') } })
}

// Who wrote my topic?

let topic = null

/** How to read the topic's records. */
function records(partitions) {
  const given = { name: topic.name, partitions }
  if (value('key-field')) given.key_field = value('key-field')
  if (value('partition-field')) given.partition_field = value('partition-field')
  return given
}

async function readTopic(file) {
  topic = file
  find('topic').hidden = !topic
  find('topic-partitions').value = ''
  if (topic) await diagnose()
  planGrowth()
}

async function diagnose() {
  const partitions = value('topic-partitions') || undefined
  const { answer } = await show(find('identified'), { identify: records(partitions) }, topic)
  if (!answer) return find('split').replaceChildren()
  if (!partitions) {
    find('topic-partitions').value = answer.partitions
    find('from').value = answer.partitions
    find('to').value = 2 * answer.partitions
  }
  await show(find('split'), { 'split-keys': records(value('topic-partitions')) }, topic)
  removeRepeatedSteps()
}

/** Both reports about a topic say what to do, and once is enough. */
function removeRepeatedSteps() {
  const [first, second] = ['identified', 'split'].map((id) => find(id).querySelector('h2 + ol'))
  if (!second || second.textContent !== first?.textContent) return
  second.previousElementSibling.remove()
  second.remove()
}

function readPairs() {
  const text = find('pairs').value
  readTopic(text.trim() ? new File([text], 'the pasted keys') : null)
}

async function readExample() {
  const response = await fetch('example.ndjson')
  readTopic(new File([await response.blob()], 'example.ndjson'))
}

// Can I add partitions?

function planGrowth() {
  writeLink()
  const [partitions, to] = [value('from'), value('to')]
  const question = topic ? { 'plan-topic': { to, topic: records(partitions) } } : { plan: { partitions, to } }
  show(find('plan'), question, topic)
}

// The link holds what was chosen, and the key only if the user wants that.

const LINKED = ['partitions', 'key-format', 'client', 'like', 'from', 'to']
const link = new URLSearchParams(location.hash.slice(1))

function readLink() {
  for (const id of [...LINKED, 'key']) {
    if (link.has(id)) find(id).value = link.get(id)
  }
  find('share-key').checked = link.has('key')
}

function writeLink() {
  const state = new URLSearchParams(LINKED.map((id) => [id, value(id)]).filter(([, it]) => it))
  if (find('share-key').checked) state.set('key', find('key').value)
  history.replaceState(null, '', `#${state}`)
}

function on(event, ids, does) {
  for (const id of ids) find(id).addEventListener(event, does)
}

on('input', ['key', 'key-format', 'partitions'], placeKey)
on('toggle', ['other-bytes'], showOtherBytes)
on('input', ['client', 'like'], matchClients)
on('input', ['pairs'], readPairs)
on('input', ['topic-partitions', 'key-field', 'partition-field'], () => topic && diagnose())
on('input', ['from', 'to'], planGrowth)
on('change', ['share-key'], writeLink)
on('click', ['share'], () => copied(location.href, find('share')))
on('click', ['choose'], () => find('file').click())
on('click', ['example'], readExample)
on('change', ['file'], () => readTopic(find('file').files[0]))
for (const form of document.forms) form.onsubmit = () => false

addEventListener('dragover', (event) => event.preventDefault())
addEventListener('drop', (event) => {
  event.preventDefault()
  const [file] = event.dataTransfer.files
  if (file) readTopic(file).then(() => find('who').scrollIntoView())
})

readLink()
placeKey()
listClients()
planGrowth()
navigator.serviceWorker?.register('service-worker.js')
