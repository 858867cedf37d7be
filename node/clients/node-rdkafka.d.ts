/**
 * A partitioner for the producers of `node-rdkafka`, and for those with the same API in
 * `@confluentinc/kafka-javascript`.
 */

import type { RefreshingOptions, TopicsOptions } from './drop_in'

export type { RefreshingOptions, TopicsOptions, Unassigned } from './drop_in'

/** The methods that the producer needs. */
export interface Producer {
  produce(...record: any[]): any
  getMetadata(options: any, callback: (error: any, metadata: any) => void): any
}

/** The methods that are added to the producer. */
export interface Counting {
  /**
   * Reads a topic's partition count from the brokers, keeps it, and returns it. Call it once for
   * each topic after the producer is connected: `produce` cannot wait for it.
   *
   * If the topic does not exist or the brokers do not answer, it retries for 30 seconds. Then it
   * rejects with `count_unknown` if the topic still does not exist or the client is not allowed to
   * see it, or with the client's own error.
   */
  fetchPartitionCount(topic: string): Promise<number>
}

/**
 * Sets the partitioner of only the listed topics, and returns the same producer. The client places
 * the records of all other topics as its configuration says.
 *
 * The listed topics work as in the overload with a name. Only they need `fetchPartitionCount`.
 */
export function setPartitioner<P extends Producer>(producer: P, options: TopicsOptions): P & Counting
/**
 * Makes a `Producer` or a `HighLevelProducer` use `partitioner`, and returns that same producer.
 * The partitioner is a name such as `java`, `kafkajs` or `sarama:hash`. Call this once, before,
 * during or after `connect`. Only the partitions change.
 *
 * If a record has no partition (`null`, `undefined` or below 0), `produce` chooses it from the key
 * bytes that are sent, after any serializer, subclass or decorator. By default, librdkafka
 * chooses the partition of an unassigned record without a key, and an unassigned record with a key
 * goes to a random partition; `unassigned` changes this.
 *
 * `produce` throws `count_unknown` if {@link Counting.fetchPartitionCount} was not called for the
 * topic. After that the count is refreshed in the background, every `refreshInterval` milliseconds
 * and when a partition is unknown. `produce` also throws `unassigned` and `refused`. A
 * `HighLevelProducer` passes all these errors to its callback. After `count_unknown`,
 * `commitTransaction` fails unless a later record to that topic was accepted.
 *
 * @throws RangeError `unknown_partitioner`, `key_not_hashed`, `unknown_unassigned` or `key_range`
 * @throws TypeError `key_type` for another producer, a test double or other options
 * @throws TypeError `input` if `setPartitioner` was already called for the producer, or if a name
 * beside `topics` contradicts its setting `partitioner`
 * @example
 * import rdkafka from 'node-rdkafka'
 * const settings = { 'bootstrap.servers': 'localhost:9092' }
 * const producer = setPartitioner(new rdkafka.Producer(settings), 'java')
 * producer.connect()
 * producer.on('ready', async () => {
 *   await producer.fetchPartitionCount('orders')
 *   producer.produce('orders', null, Buffer.from('paid'), 'user-3')
 * })
 */
export function setPartitioner<P extends Producer>(
  producer: P,
  partitioner: string,
  options?: RefreshingOptions,
): P & Counting
/** This overload accepts `topics` of an `interface` type. */
export function setPartitioner<P extends Producer, T = never>(producer: P, options: TopicsOptions<T>): P & Counting
/** This overload accepts `topics` of an `interface` type. */
export function setPartitioner<P extends Producer, T = never>(
  producer: P,
  partitioner: string,
  options?: RefreshingOptions<T>,
): P & Counting
