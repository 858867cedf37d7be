'use strict'

// Converts the documents of the analysis to JavaScript: member names in camelCase.

// Stored before other code can replace them.
const { entries, fromEntries } = Object

// Objects with these names have data as keys: a label, a rule.
const KEYED_BY_DATA = ['labels', 'partitions']

const document = (json) => named(JSON.parse(json))

function named(value, name) {
  if (Array.isArray(value)) return value.map((item) => named(item))
  if (value === null || typeof value !== 'object' || KEYED_BY_DATA.includes(name)) return value
  return fromEntries(entries(value).map(([name, member]) => [camelCase(name), named(member, name)]))
}

const camelCase = (name) => name.replace(/_(.)/g, (_, letter) => letter.toUpperCase())

module.exports = { document }
