// @ts-check
// A Node.js producer on librdkafka that compare_rdkafka.py times. For each line on stdin, it sends
// RECORDS records and prints its CPU time in nanoseconds.
//
// Usage: `producer_rdkafka.mjs PROJECT DROP_IN BOOTSTRAP TOPIC RECORDS built-in|drop-in`
//
// DROP_IN is `confluent` or `node-rdkafka`.

import { once } from 'node:events'
import { createRequire } from 'node:module'
import { resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'

const [project, dropIn, bootstrap, topic, records, variant] = process.argv.slice(2)
const load = createRequire(resolve(project, 'package.json'))
const config = { 'bootstrap.servers': bootstrap, log_level: 0 }
const topicConfig = variant === 'built-in' ? { partitioner: 'murmur2_random' } : {}
const value = Buffer.alloc(100, 'v')
const keys = Array.from({ length: Number(records) }, (_, index) => `${index}`.padStart(36, '0'))

/** @param {any} producer */
function install(producer) {
  if (variant === 'built-in') return producer
  return load(`copartition/${dropIn}`).setPartitioner(producer, 'java')
}

async function connectConfluent() {
  const { KafkaJS } = load('@confluentinc/kafka-javascript')
  const producer = install(new KafkaJS.Kafka(config).producer(topicConfig))
  await producer.connect()
  const sendAll = () => producer.send({ topic, messages: keys.map((key) => ({ key, value })) })
  return { producer, sendAll }
}

async function connectRdkafka() {
  const { Producer } = load('node-rdkafka')
  const producer = install(new Producer(config, topicConfig))
  await once(producer.connect(), 'ready')
  await producer.fetchPartitionCount?.(topic)
  function sendAll() {
    for (const key of keys) producer.produce(topic, null, value, key)
    return promisify(producer.flush).call(producer, 60_000)
  }
  return { producer, sendAll }
}

const { producer, sendAll } = await (dropIn === 'confluent' ? connectConfluent() : connectRdkafka())
for await (const _ of createInterface({ input: process.stdin })) {
  const started = process.cpuUsage()
  await sendAll()
  const { user, system } = process.cpuUsage(started)
  console.log(String((user + system) * 1000))
}
await producer.disconnect()
