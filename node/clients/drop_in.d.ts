/**
 * What a hook does with unassigned records. These are nearly always records without a key.
 *
 * - `client` (the default): the same as the client itself does for records without a key
 * - `round_robin`: one partition after the other from a random start, separately for each topic
 * - `sticky`: one random partition for 10 milliseconds, then another one, separately for each topic
 * - `error`: the record fails with the error `unassigned`
 */
export type Unassigned = 'client' | 'round_robin' | 'sticky' | 'error'

/**
 * The name of a partitioner for each topic. `T` admits a value of an `interface` type, which
 * TypeScript does not accept as a `Record`. Each drop-in has its overloads without `T` first, so
 * that TypeScript can infer the result of a generic getter, such as `config.get('options')`.
 */
export type Topics<T> =
  | Readonly<Record<string, string>>
  | (T & { readonly [Topic in keyof T]: string } & object & { [Symbol.iterator]?: never })

/** Options besides the partitioner's name. */
export interface Options<T = never> {
  /**
   * The partitioners of single topics, by exact topic name, such as `{ orders: 'librdkafka' }`. All
   * other topics use the partitioner that is named before the options. So that their keys do not
   * move, call `setPartitioner` without that name, and give any other hook the client's own partitioner.
   *
   * A key that cannot be a topic's name, such as a pattern, throws a `RangeError` with the code `input`.
   */
  topics?: Topics<T> | undefined
  /** Where unassigned records go, in every topic with a named partitioner. The default is `client`. */
  unassigned?: Unassigned | undefined
}

/** The same for a hook that reads partition counts itself. */
export interface RefreshingOptions<T = never> extends Options<T> {
  /**
   * After how many milliseconds a topic's count is read again. The default is the client's
   * `topic.metadata.refresh.interval.ms`.
   */
  refreshInterval?: number | undefined
}

/** The options that change only the listed topics. */
export interface TopicsOptions<T = never> extends RefreshingOptions<T> {
  /** The partitioner of each topic to change, by exact topic name, such as `{ orders: 'java' }`. */
  topics: Topics<T>
}
