// Sends with the KafkaJS-like producer of @confluentinc/kafka-javascript as it reads: see
// as_read.mjs. The kind `serializing` has a key serializer, and `murmur2` has Java's partitioner.

import kafka from '@confluentinc/kafka-javascript'
import { partitioned } from 'copartition/confluent'
import {
  follow,
  kind,
  librdkafka,
  own,
  partitioner,
  retried,
  serialize,
  unassigned,
} from './as_read.mjs'

const serializes = kind === 'serializing'
const serializer = { serialize: async (_, key) => serialize(key), close() {} }
const settings = serializes
  ? { 'js.key.serializer.builder': { build: (config) => [serializer, config] } }
  : { partitioner: 'murmur2_random' }
const producer = await retried(async () => {
  const client = new kafka.KafkaJS.Kafka({}).producer({ ...librdkafka, ...settings })
  const made = own ? client : partitioned(client, partitioner, { unassigned })
  await made.connect()
  return made
})
// The client waits for 5 seconds at most.
const patiently = (call) => retried(call, ({ code }) => code === kafka.CODES.ERRORS.ERR__TIMED_OUT)
await follow({
  queues: true,
  async send({ topic, key, partition, value }) {
    const messages = [{ key: serializes ? key : serialize(key), partition, value }]
    const [sent] = await producer.send({ topic, messages })
    return { partition: sent.partition, offset: sent.baseOffset }
  },
  begin: () => producer.transaction(),
  commit: () => patiently(() => producer.commit()),
  abort: () => patiently(() => producer.abort()),
  async close(answered) {
    await patiently(() => producer.flush({ timeout: 1000 }))
    // The client emits 100 reports at a time, and drops the rest when it disconnects.
    await answered
    await producer.disconnect()
  },
})
