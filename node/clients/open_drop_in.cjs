// @ts-check
'use strict'

const native = require('#native')
const { withUnassigned } = require('../runtime/deprecated.cjs')

/**
 * Checks the arguments of a drop-in, also in their deprecated forms.
 *
 * @param {any} partitioner
 * @param {any} options
 * @param {boolean} readsCounts Whether it takes `refreshInterval`.
 */
function openDropIn(partitioner, options, readsCounts) {
  const name = partitioner === undefined ? 'java' : partitioner
  return native.openDropIn(name, withUnassigned(options), readsCounts)
}

module.exports = { openDropIn }
