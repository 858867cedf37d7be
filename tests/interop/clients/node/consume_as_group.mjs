// Reads a topic with kafkajs or @platformatic/kafka, in a consumer group of the topic's name:
// consume_as_group.mjs CLIENT BOOTSTRAP TOPIC PARTITIONS OPTIONS. OPTIONS is JavaScript, as in the
// manual. It prints each record's key, until each partition has delivered a record without a key,
// or until SIGTERM. The client is loaded from the current directory. See test_add_partitions.py.

import { createRequire } from 'node:module'
import { pathToFileURL } from 'node:url'
import { runInThisContext } from 'node:vm'

const [client, bootstrap, topic, partitions, optionsSource] = process.argv.slice(2)
const options = runInThisContext(`({ ${optionsSource} })`)
const require = createRequire(`${process.cwd()}/`)

const finishedPartitions = new Set()
const { promise: finished, resolve: finish } = Promise.withResolvers()
process.once('SIGTERM', finish)

function receive(partition, key) {
  if (key?.length) {
    console.log(String(key))
  } else if (finishedPartitions.add(partition).size === Number(partitions)) {
    finish()
  }
}

if (client === 'kafkajs') {
  const { Kafka, logLevel } = require('kafkajs')
  const kafka = new Kafka({ brokers: [bootstrap], logLevel: logLevel.NOTHING })
  const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 100 })
  await consumer.connect()
  await consumer.subscribe({ topic, ...options })
  await consumer.run({
    eachMessage: async ({ partition, message }) => receive(partition, message.key),
  })
  await finished
  await consumer.disconnect()
} else {
  const { Consumer } = await import(pathToFileURL(require.resolve('@platformatic/kafka')).href)
  const consumer = new Consumer({ clientId: topic, groupId: topic, bootstrapBrokers: [bootstrap] })
  const stream = await consumer.consume({ topics: [topic], maxWaitTime: 100, ...options })
  stream.on('data', ({ partition, key }) => receive(partition, key))
  await finished
  await consumer.close(true)
}
