// @ts-check
// The section "Who wrote my topic?", which reads a file or pasted text and shows the reports on it.

/** @import { Source } from './page.js' */
import {
  askFor,
  field,
  find,
  linkReferences,
  on,
  paragraph,
  planGrowth,
  renderAnswer,
  show,
  value,
} from './page.js'

/** The name of the source that holds the pasted text. */
const PASTED_NAME = 'the pasted keys'

/** @type {Source | undefined} */
export let source

/** The value of "Partitions after it", unless the user has typed another one for this source. */
let suggestedCount = ''

/** Returns the part of a request that says how to read the source. */
export function readOptions() {
  return {
    name: source?.name,
    partitions: value('topic-partitions') || undefined,
    key_field: value('key-field') || undefined,
    partition_field: value('partition-field') || undefined,
  }
}

/**
 * Replaces or removes the source, along with everything that was entered or shown for it.
 * @param {Source} [newSource]
 * @param {string} partitions The topic's partition count, if it is known.
 */
export function setSource(newSource, partitions = '') {
  source = newSource
  suggestedCount = value('to')
  field('topic-partitions').value = partitions
  field('key-field').value = ''
  field('partition-field').value = ''
  find('topic').hidden = !source
  find('source-name').textContent = source?.name ?? ''
  show('identified')
  show('plan')
  applyTopicCount()
}

function removeSource() {
  if (source?.name === PASTED_NAME) field('pairs').value = ''
  setSource()
}

export function readPairs() {
  if (!value('pairs')) {
    if (source?.name === PASTED_NAME) setSource()
    return
  }

  // Without a final line break, the last line would count as truncated.
  const pasted = new File([field('pairs').value.replace(/\n?$/, '\n')], PASTED_NAME)
  if (source?.name === PASTED_NAME) {
    // Edited text is still about the same topic, so its partition count stays.
    source = pasted
    updateTopicReports()
  } else {
    setSource(pasted)
  }
}

/** Removes the pasted source before all of its text is replaced, since that may be another topic. */
function removeReplacedPairs() {
  const { selectionStart, selectionEnd, value: text } = field('pairs')
  const isAllSelected = text.slice(selectionStart ?? 0, selectionEnd ?? 0).trim() === text.trim()
  if (isAllSelected && source?.name === PASTED_NAME) setSource()
}

export function readChosenFile() {
  const file = field('file').files?.[0]
  // Otherwise the browser would report no change if the same file is chosen again.
  field('file').value = ''
  if (file) setSource(file)
}

export function readExample() {
  setSource({ name: 'example.ndjson', url: 'example.ndjson' }, find('example').dataset.partitions)
}

/** Passes the topic's partition count on to "Can I add partitions?", and updates all reports. */
function applyTopicCount() {
  const count = Number(value('topic-partitions'))
  if (Number.isInteger(count) && count > 0) {
    field('from').value = value('topic-partitions')
    if (value('to') === suggestedCount) {
      suggestedCount = String(2 * count)
      field('to').value = suggestedCount
    }
  }
  updateTopicReports()
}

function updateTopicReports() {
  diagnoseTopic()
  planGrowth()
}

async function diagnoseTopic() {
  show('split')
  if (!source) return
  const options = readOptions()
  if (!options.partitions) return promptForTopicCount()

  const identified = await askFor('identified', { identify: options }, source)
  if (!identified) return
  const title = paragraph('source', `Partitioners in ${options.name}`)
  show('identified', title, renderAnswer(identified), ...renderNotes(identified))
  if (identified.error) return

  const split = await askFor('split', { 'split-keys': options }, source)
  if (!split) return
  show('split', paragraph('source', `Split keys in ${options.name}`), renderAnswer(split))
  removeRepeatedSteps()
}

/** Asks for the partition count. The records cannot tell it, because partitions may be empty. */
async function promptForTopicCount() {
  const text = 'How many partitions does the topic have? Enter the number above.'
  const prompt = paragraph('prompt', text)
  show('identified', prompt)

  // Without a count, the module uses the lowest possible one.
  const answer = await askFor('identified', { 'split-keys': readOptions() }, source)
  if (!answer) return
  if (answer.error) return show('identified', prompt, renderAnswer(answer))
  prompt.append(` These records need at least ${answer.answer.partitions}.`)
  show('identified', prompt, ...renderNotes(answer))
}

/** Renders the source's detected format, and the warnings about its records. */
function renderNotes(/** @type {{ notes?: string[] }} */ { notes = [] }) {
  const paragraphs = notes.map((note) => paragraph('note', note))
  paragraphs.forEach(linkReferences)
  return paragraphs
}

/** Both reports about a topic say what to do, and once is enough. */
function removeRepeatedSteps() {
  const [first, second] = ['identified', 'split'].map((id) => find(id).querySelector('h2 + ol'))
  if (!second || second.textContent !== first?.textContent) return
  second.previousElementSibling?.remove()
  second.remove()
}

on('beforeinput', ['pairs'], removeReplacedPairs)
on('input', ['topic-partitions'], applyTopicCount)
on('input', ['key-field', 'partition-field'], updateTopicReports)
on('click', ['remove'], removeSource)
