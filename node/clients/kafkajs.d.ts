/** A partitioner for kafkajs 1.x and 2.x. */

import type { Options } from './drop_in'

export type { Options, Unassigned } from './drop_in'

/** The arguments that kafkajs passes to its partitioner for a record. */
export interface PartitionerRecord {
  topic: string
  partitionMetadata: readonly { partitionId: number; leader: number }[]
  message: { key?: unknown; partition?: number | null | undefined }
}

/**
 * A partitioner, and also a `createPartitioner` for kafkajs: called without a record, it makes
 * another one with its own state.
 */
export interface Partitioner {
  (record: PartitionerRecord): number
  (): Partitioner
}

/**
 * Returns a `createPartitioner` for kafkajs. `partitioner` is a name such as `java`, `librdkafka` or
 * `sarama:hash`.
 *
 * It hashes the key bytes that kafkajs sends: those of a `Buffer`, or any other value as text. A
 * record with its own partition keeps it. By default, unassigned records go round robin to the
 * partitions that have a leader, from a random start; `unassigned` changes this.
 *
 * The partitioner throws these errors, and `send` rejects with them: `key_range` and `key_type` if
 * a record has a partition that the topic does not have (kafkajs itself would drop the record
 * silently), `count_unknown` if the metadata does not have every partition, `unassigned` and
 * `refused`.
 *
 * @throws RangeError `unknown_partitioner`, `key_not_hashed` or `unknown_unassigned`
 * @throws TypeError `key_type` for other options; and the errors above if the argument is not a
 * string
 * @example
 * const create = createPartitioner('java')
 * const partitionMetadata = [0, 1, 2, 3, 4, 5].map((partitionId) => ({ partitionId, leader: 1 }))
 * create()({ topic: 'orders', partitionMetadata, message: { key: 'user-3' } }) // 5
 */
export function createPartitioner(partitioner: string, options?: Options): Partitioner
/** This overload accepts `topics` of an `interface` type. */
export function createPartitioner<T = never>(partitioner: string, options?: Options<T>): Partitioner
