// Sends the same keys with a plain producer and after `setPartitioner`, for each place where a
// client on librdkafka accepts a partitioner, and prints the partitions as JSON. The clients are
// loaded from the current directory. See test_configured_topics.py.

import { createRequire } from 'node:module'
import { promisify } from 'node:util'

const [clientName, bootstrap, listed, other, setting] = process.argv.slice(2)
const require = createRequire(`${process.cwd()}/`)
const client = require(clientName)
const common = { 'bootstrap.servers': bootstrap, log_level: 0, 'linger.ms': 0 }
const topics = { [listed]: 'java' }
const KEYS = [null, '', ...Array.from({ length: 30 }, (_, number) => `user-${number}`)]

async function sendKeys(sendOne) {
  const partitions = { [listed]: [], [other]: [] }
  for (const key of KEYS) {
    for (const topic of [listed, other]) partitions[topic].push(await sendOne(topic, key))
  }
  return partitions
}

const callbackStyle = (globalConfig, topicConfig) => async (args) => {
  const plain = new client.Producer({ ...common, ...globalConfig, dr_cb: true }, topicConfig)
  const producer = args ? require('copartition/node-rdkafka').setPartitioner(plain, ...args) : plain
  producer.setPollInterval(1)
  await promisify(producer.connect).call(producer, {})
  await producer.fetchPartitionCount?.(listed)
  const partitions = await sendKeys(async (topic, key) => {
    producer.produce(topic, null, Buffer.from('0'), key)
    return (await promisify(producer.once).call(producer, 'delivery-report')).partition
  })
  // The client can crash if it polls while it disconnects.
  producer.setPollInterval(0)
  await promisify(producer.disconnect).call(producer)
  return partitions
}

const promiseStyle = (kafkaConfig, producerConfig) => async (args) => {
  const plain = new client.KafkaJS.Kafka({ ...common, ...kafkaConfig }).producer(producerConfig)
  const producer = args ? require('copartition/confluent').setPartitioner(plain, ...args) : plain
  await producer.connect()
  const partitions = await sendKeys(async (topic, key) => {
    const [report] = await producer.send({ topic, messages: [{ key, value: '0' }] })
    return report.partition
  })
  await producer.disconnect()
  return partitions
}

const own = { partitioner: setting }
const block = { kafkaJS: { brokers: [bootstrap], logLevel: 0 } }
const PLACES = {
  nowhere: callbackStyle({}),
  global: callbackStyle(own),
  prefixed: callbackStyle({ 'topic.partitioner': setting }),
  topic: callbackStyle({}, own),
  'global beside topic': callbackStyle(own, {}),
  ...(client.KafkaJS && {
    'Kafka()': promiseStyle(own, {}),
    'producer()': promiseStyle({}, own),
    'no block': promiseStyle({}, {}),
    block: promiseStyle(block, {}),
    'block in producer()': promiseStyle({}, block),
    'beside block': promiseStyle(block, own),
  }),
}

const results = {}
for (const [place, send] of Object.entries(PLACES)) {
  results[place] = { plain: await send(), ours: await send([{ topics }]) }
}
console.log(JSON.stringify(results))
