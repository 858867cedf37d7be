/** A partitioner for the KafkaJS-style producer of `@confluentinc/kafka-javascript`. */

import type { RefreshingOptions, TopicsOptions } from './drop_in'

export type { RefreshingOptions, TopicsOptions, Unassigned } from './drop_in'

/** The methods that the producer needs. */
export interface Producer {
  send(record: any): Promise<any>
  sendBatch(batch: any): Promise<any>
  dependentAdmin(): any
}

/**
 * Sets the partitioner of only the listed topics, and returns the same producer. The client places
 * the records of all other topics as its configuration says.
 *
 * The listed topics work as in the overload with a name.
 */
export function setPartitioner<P extends Producer>(producer: P, options: TopicsOptions): P
/**
 * Makes a producer use `partitioner`, and returns that same producer.
 * The partitioner is a name such as `java`, `kafkajs` or `sarama:hash`. Call this once, before,
 * during or after `connect`. Only the partitions change.
 *
 * Each message gets the partition for the key bytes that are sent. A message with its
 * own partition keeps it. By default, librdkafka chooses the partition of an unassigned message
 * without a key, and an unassigned message with a key goes to a random partition; `unassigned`
 * changes this.
 *
 * If the client's own setting `partitioner` does the same, the client places the records. Otherwise
 * a topic's partition count is read at its first record, and then in the background: every
 * `refreshInterval` milliseconds, and when a partition is unknown. Until the first count is known,
 * records wait in their order, within the client's limits. `flush`, `commit`, `disconnect` and
 * similar methods wait for them until their own timeout. If one fails in a transaction, `commit`
 * rejects.
 *
 * @throws RangeError `unknown_partitioner`, `key_not_hashed`, `unknown_unassigned` or `key_range`
 * @throws TypeError `key_type` for another producer, a test double or other options
 * @throws TypeError `input` if `setPartitioner` was already called for the producer, or if a name
 * beside `topics` contradicts its setting `partitioner`. Before `connect`, the setting is unknown,
 * so `connect` and `send` reject with this error
 * @example
 * import { KafkaJS } from '@confluentinc/kafka-javascript'
 * const kafka = new KafkaJS.Kafka({ 'bootstrap.servers': 'localhost:9092' })
 * const producer = setPartitioner(kafka.producer(), 'sarama:hash')
 * await producer.connect()
 * await producer.send({ topic: 'orders', messages: [{ key: 'user-3', value: 'paid' }] })
 */
export function setPartitioner<P extends Producer>(
  producer: P,
  partitioner: string,
  options?: RefreshingOptions,
): P
/** This overload accepts `topics` of an `interface` type. */
export function setPartitioner<P extends Producer, T = never>(producer: P, options: TopicsOptions<T>): P
/** This overload accepts `topics` of an `interface` type. */
export function setPartitioner<P extends Producer, T = never>(
  producer: P,
  partitioner: string,
  options?: RefreshingOptions<T>,
): P
