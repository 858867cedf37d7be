// @ts-check
'use strict'

// The setup that all drop-ins share. A drop-in is one of the partitioners in this directory, each
// of which plugs into one Kafka client.

const native = require('#native')
const { withUnassigned } = require('../runtime/deprecated.cjs')

/**
 * Validates the arguments of a drop-in. The deprecated option `unkeyed` is accepted too.
 *
 * Returns `[handle, unassigned, needsCount, refreshInterval, leavesNullKey, setting]`, as defined
 * in `crates/copartition-node/src/exports/drop_in.rs`:
 *
 * - `handle` identifies the drop-in in later native calls.
 * - `unassigned` names the policy for records whose key does not determine the partition.
 * - `needsCount` is true if a key cannot be reduced to a 32-bit number without the partition count.
 * - `refreshInterval` is the number of milliseconds after which a partition count is fetched again.
 * - `leavesNullKey` is true if the client itself places every record without a key.
 * - `setting` is the value of librdkafka's `partitioner` setting that gives the same partitions, or
 *   an empty string if there is none.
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
