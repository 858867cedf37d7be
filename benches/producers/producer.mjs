// @ts-check
// A kafkajs producer that compare.py times. For each line on stdin, it sends RECORDS records and
// prints its CPU time in nanoseconds.
//
// Usage: `producer.mjs STAGE PEERS BATCH_SIZE BOOTSTRAP TOPIC RECORDS built-in|drop-in`. STAGE is
// the npm project in which copartition is installed, and PEERS the one with kafkajs.

import { createRequire } from 'node:module'
import { resolve } from 'node:path'
import { createInterface } from 'node:readline'

const [stage, peers, batchSize, bootstrap, topic, records, variant] = process.argv.slice(2)
const { createPartitioner } = createRequire(resolve(stage, 'package.json'))('copartition/kafkajs')
const { Kafka, Partitioners, logLevel } = createRequire(resolve(peers, 'package.json'))('kafkajs')

const value = 'v'.repeat(100)
const messages = Array.from({ length: Number(records) }, (_, number) => ({
  key: String(number).padStart(36, '0'),
  value,
}))

const producer = new Kafka({ brokers: [bootstrap], logLevel: logLevel.NOTHING }).producer({
  createPartitioner:
    variant === 'drop-in' ? createPartitioner('java') : Partitioners.DefaultPartitioner,
})
await producer.connect()
for await (const _ of createInterface({ input: process.stdin })) {
  const started = process.cpuUsage()
  for (let start = 0; start < messages.length; start += Number(batchSize)) {
    await producer.send({ topic, messages: messages.slice(start, start + Number(batchSize)) })
  }
  const { user, system } = process.cpuUsage(started)
  console.log(String((user + system) * 1000))
}
await producer.disconnect()
