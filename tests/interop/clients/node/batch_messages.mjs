// Builds kafkajs messages from the result of `partitionBatch`, and sends them. Each record's value is
// its position among the keys. The packages are loaded from the current directory. See
// test_batch_messages.py.
//
// Usage: batch_messages.mjs BOOTSTRAP TOPIC PARTITIONS map|index|group KEYS_AS_JSON

import { createRequire } from 'node:module'

const [bootstrap, topic, partitions, way, json] = process.argv.slice(2)
const require = createRequire(`${process.cwd()}/`)
const { Partitioner } = require('copartition')
const { Kafka, logLevel } = require('kafkajs')

const keys = JSON.parse(json)
const placed = new Partitioner('java', Number(partitions)).partitionBatch(keys)
const message = (row, partition) => ({ key: keys[row], value: String(row), partition })

// Each function returns the messages of one or more sends.
const WAYS = {
  map: () => [placed.map((partition, row) => message(row, partition))],
  index: () => [keys.map((_, row) => message(row, placed[row]))],
  group() {
    const groups = new Map()
    for (const [row, partition] of placed.entries()) {
      groups.set(partition, [...(groups.get(partition) ?? []), message(row, partition)])
    }
    return groups.values()
  },
}

const producer = new Kafka({ brokers: [bootstrap], logLevel: logLevel.NOTHING }).producer()
await producer.connect()
for (const messages of WAYS[way]()) await producer.send({ topic, messages })
await producer.disconnect()
