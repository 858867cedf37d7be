// @ts-check
// Renders the module's reports, with links and with buttons that copy their code.

/** @import { Answer } from './requests.js' */
import { element, find, paragraph } from './dom.js'

/** The page's field for each CLI option that the module's messages can name. */
const OPTION_FIELDS = new Map([
  ['--key-field', 'key-field'],
  ['--partition-field', 'partition-field'],
])

/** Matches a CLI option, or a path such as `docs/health.md#large-topics`. */
const REFERENCE =
  /(--[a-z][a-z-]{0,20}|\bdocs\/[\w/-]+\.md(?:#[\w-]+)?)(?:(?<=--(?:key|partition)-field) NAME\b)?/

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

/**
 * Renders a link to a page of the docs, or to the field that replaces a CLI option. Any other option
 * is only kept on one line.
 */
function renderReference(/** @type {string} */ reference) {
  const id = OPTION_FIELDS.get(reference)
  if (!id && reference.startsWith('-')) return element('span', { className: 'whole' }, reference)
  if (!id) {
    // The page stores no input, so it would lose all of it if the link replaced the page.
    const href = reference.replace(/(\/README)?\.md/, '/')
    return element('a', { href, target: '_blank' }, reference)
  }

  const link = element('a', { href: `#${id}` }, `“${find(id).parentElement?.textContent.trim()}”`)
  link.onclick = (event) => {
    event.preventDefault()
    find(id).focus()
  }
  return link
}

/**
 * Copies a text, and says on the button for a moment whether the browser has allowed that.
 * @param {string} text
 * @param {HTMLElement} button
 * @param {string} label The button's usual text.
 */
export async function copy(text, button, label) {
  try {
    await navigator.clipboard.writeText(text.trim())
    button.textContent = 'Copied'
  } catch {
    button.textContent = 'Not allowed to copy'
  }
  setTimeout(() => (button.textContent = label), 1500)
}
