// @ts-check
// Keeps what was chosen in the page's address, and the key only if the user wants that.

import { field, value } from './dom.js'

const LINKED_FIELDS = ['partitions', 'key-format', 'client', 'like', 'from', 'to']
const DEFAULTS = new Map([...LINKED_FIELDS, 'key'].map((id) => [id, value(id)]))

/** Whether the address was made for a key that it does not have, and none has been typed since. */
export let isKeyLeftOut = false
field('key').addEventListener('input', () => (isKeyLeftOut = false))

/** Sets the fields to the values in the page's address. */
export function readLink() {
  const link = new URLSearchParams(location.hash.slice(1))
  for (const [id, defaultValue] of DEFAULTS) setField(id, link.get(id) ?? defaultValue)
  isKeyLeftOut = link.has('without-key')
  // The sample key is text, so it does not fit another format.
  const needsOwnKey = isKeyLeftOut || value('key-format') !== 'utf8'
  if (!link.has('key') && needsOwnKey) field('key').value = ''
  field('share-key').checked = link.has('key')
}

/**
 * Sets a field's value. A list that lacks the value gets an entry for it, so that the module can
 * answer for it or say what is wrong with it.
 * @param {string} id
 * @param {string} text
 */
export function setField(id, text) {
  const target = field(id)
  target.value = text
  if (target.matches('select') && target.value !== text) {
    target.append(new Option(text, text, false, true))
  }
}

export function writeLink() {
  const link = new URLSearchParams(LINKED_FIELDS.map((id) => [id, value(id)]))
  const hasKey = value('key-format') !== 'none'
  if (hasKey && field('share-key').checked && !isKeyLeftOut) link.set('key', field('key').value)
  else if (hasKey && field('key').value !== DEFAULTS.get('key')) link.set('without-key', '')
  history.replaceState(null, '', `#${link}`)
}
