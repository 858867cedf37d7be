// @ts-check
'use strict'

// The setup that all drop-ins share. A drop-in is one of the partitioners in this directory, each
// of which plugs into one Kafka client.

const native = require('#native')
const { withUnassigned } = require('../runtime/deprecated.cjs')

/**
 * Validates the arguments of a drop-in, and returns the array that the native `openDropIn` returns.
 * Its first element is the handle that identifies the drop-in in later native calls.
 * `crates/copartition-node/src/exports/drop_in.rs` defines the others. The deprecated option
 * `unkeyed` is accepted too.
 *
 * @param {any} partitioner The partitioner's name. The default is `java`.
 * @param {any} options
 * @param {boolean} fetchesCounts Whether the drop-in fetches partition counts itself, and so
 *   accepts the option `refreshInterval`.
 */
function openDropIn(partitioner, options, fetchesCounts) {
  const name = partitioner === undefined ? 'java' : partitioner
  return native.openDropIn(name, withUnassigned(options), fetchesCounts)
}

module.exports = { openDropIn }
