// kafkajs that places as librdkafka does: `node kafkajs_producer.mjs BOOTSTRAP TOPIC`.

import assert from 'node:assert/strict'
import { partition } from 'copartition'
import { createPartitioner } from 'copartition/kafkajs'
import kafkajs from 'kafkajs'

const [bootstrap, topic] = process.argv.slice(2)
const kafka = new kafkajs.Kafka({ brokers: [bootstrap], logLevel: kafkajs.logLevel.ERROR })
const producer = kafka.producer({ createPartitioner: createPartitioner('librdkafka') })

const admin = kafka.admin()
await admin.connect()
const { topics } = await admin.fetchTopicMetadata({ topics: [topic] })
const partitions = topics[0].partitions.length
await admin.disconnect()

await producer.connect()
const sentKeys = new Set()
for (const key of ['user-1', 'user-2', 'user-3', 'user-4', 'user-5', 'user-6', null, '']) {
  const [report] = await producer.send({ topic, messages: [{ key, value: 'paid' }] })
  assert.equal(report.partition, partition(key, partitions, 'librdkafka') ?? report.partition)
  sentKeys.add(key === null ? null : Buffer.from(key).toString('hex'))
  console.log(`${key === '' ? 'empty key' : (key ?? 'no key')} -> partition ${report.partition}`)
}
await producer.disconnect()
assert.equal(sentKeys.size, 8)
assert.ok(sentKeys.has('757365722d33')) // the bytes of user-3
