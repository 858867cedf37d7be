/**
 * A partitioner for `@platformatic/kafka` from 1.33.0 on, and 2.x. With a rule with a longer
 * digest, such as `sha1`, from 1.35.0 on.
 */

import type { Options } from './drop_in'

export type { Options, Unassigned } from './drop_in'

/** The client's option `partitioner`, of a producer or of one `send`. */
export type Partitioner = (
  message: { topic: string },
  key: Uint8Array | null | undefined,
  context: {
    metadata?:
      | { topics: { get(topic: string): { partitionsCount: number } | undefined } }
      | undefined
  },
) => number

/**
 * Returns a `partitioner` for `@platformatic/kafka`. The argument is a name such as `java`,
 * `librdkafka` or `sarama:hash`.
 *
 * It returns a number below 2^32, and the client computes the remainder by its own partition count,
 * which it may read later. Only rules with a longer digest, such as `sha1`, need the count. During
 * a `send` they return an object that `%` turns into the partition: pass it on unchanged. Elsewhere
 * they throw `count_unknown` if the client does not have the count yet.
 *
 * A record with its own partition keeps it. By default, unassigned records go round robin, from
 * partition 0; `unassigned` changes this.
 *
 * The partitioner throws `count_unknown`, `unassigned` and `refused`, and so does `send`: use `try` and `await`.
 * In older clients, which do not pass the key, it throws `key_type`.
 *
 * @throws RangeError `unknown_partitioner`, `key_not_hashed` or `unknown_unassigned`
 * @throws TypeError `key_type` for other options; and the errors above if the argument is not a
 * string
 * @example
 * partitioner('java')({ topic: 'orders' }, Buffer.from('user-3'), {}) % 6 // 5
 */
export function partitioner(partitioner: string, options?: Options): Partitioner
/** This overload accepts `topics` of an `interface` type. */
export function partitioner<T = never>(partitioner: string, options?: Options<T>): Partitioner
