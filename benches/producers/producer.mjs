// @ts-check
// A kafkajs producer that compare.py times. For each line on stdin, it sends RECORDS records and
// prints its CPU time in nanoseconds.
//
// Usage: `producer.mjs COPARTITION_DIR KAFKAJS_DIR BATCH_SIZE BOOTSTRAP TOPIC RECORDS VARIANT`
//
// - COPARTITION_DIR and KAFKAJS_DIR are the npm projects in which those two packages are installed.
//   compare.py calls them STAGE and PEERS.
// - BATCH_SIZE is the number of records in each call of `send`.
// - BOOTSTRAP is the address of a broker.
// - VARIANT is `built-in` for kafkajs's own partitioner, or `drop-in` for copartition's. `topics`
//   is the drop-in with 100 entries in its option `topics`.

import { createRequire } from 'node:module'
import { resolve } from 'node:path'
import { createInterface } from 'node:readline'

const [copartitionDir, kafkajsDir, batchSize, bootstrap, topic, records, variant] =
  process.argv.slice(2)
const requireCopartition = createRequire(resolve(copartitionDir, 'package.json'))
const requireKafkajs = createRequire(resolve(kafkajsDir, 'package.json'))
const { createPartitioner } = requireCopartition('copartition/kafkajs')
const { Kafka, Partitioners, logLevel } = requireKafkajs('kafkajs')

// Each record has a 100-byte value and a distinct key of 36 characters, the length of a UUID.
const value = 'v'.repeat(100)
const messages = Array.from({ length: Number(records) }, (_, number) => ({
  key: String(number).padStart(36, '0'),
  value,
}))

const otherTopics = Array.from({ length: 99 }, (_, number) => [`${topic}-${number}`, 'sarama'])
const topics = Object.fromEntries([...otherTopics, [topic, 'java']])
const dropIn =
  variant === 'topics' ? createPartitioner('kafkajs', { topics }) : createPartitioner('java')

const producer = new Kafka({ brokers: [bootstrap], logLevel: logLevel.NOTHING }).producer({
  createPartitioner: variant === 'built-in' ? Partitioners.DefaultPartitioner : dropIn,
})
await producer.connect()
for await (const _ of createInterface({ input: process.stdin })) {
  const started = process.cpuUsage()
  for (let start = 0; start < messages.length; start += Number(batchSize)) {
    await producer.send({ topic, messages: messages.slice(start, start + Number(batchSize)) })
  }
  const { user, system } = process.cpuUsage(started)
  // `cpuUsage` counts microseconds.
  console.log(String((user + system) * 1000))
}
await producer.disconnect()
