// Connects a plain KafkaJS-style producer and one with `setPartitioner`, and prints a line. After a
// line on standard input, each sends its first record, and their partitions are printed as JSON.
// The clients are loaded from the current directory. See test_first_counts.py.

import { once } from 'node:events'
import { createRequire } from 'node:module'

const [bootstrap, topic, key, options] = process.argv.slice(2)
const require = createRequire(`${process.cwd()}/`)
const { Kafka } = require('@confluentinc/kafka-javascript').KafkaJS
const { setPartitioner } = require('copartition/confluent')
const { config = {}, hasAdmin = false } = JSON.parse(options)

const kafka = new Kafka({ 'bootstrap.servers': bootstrap, log_level: 0 })
const producers = {
  plain: kafka.producer({ ...config, partitioner: 'murmur2_random' }),
  ours: setPartitioner(kafka.producer({ ...config }), 'java'),
}
for (const producer of Object.values(producers)) await producer.connect()
console.log('connected')
await once(process.stdin, 'data')

const partitions = {}
for (const [name, producer] of Object.entries(producers)) {
  if (hasAdmin) {
    const admin = producer.dependentAdmin()
    await admin.connect()
    await admin.fetchTopicMetadata({ topics: [topic] })
    await admin.disconnect()
  }
  const [report] = await producer.send({ topic, messages: [{ key, value: 'paid' }] })
  partitions[name] = report.partition
  await producer.disconnect()
}
console.log(JSON.stringify(partitions))
