// The name with which a test computes the partitions of a client.

import { partition } from 'copartition'

/** Returns the name, or for a tool that never hashes the key, the rule that its error names. */
export function acceptedName(name) {
  try {
    partition('a key that is longer than a window', 1, name)
    return name
  } catch (error) {
    if (error.code !== 'key_not_hashed') throw error
    return /use the partitioner ([^,]+),/.exec(error.message)[1]
  }
}
