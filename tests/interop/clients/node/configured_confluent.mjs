// @ts-check
// Sends keys with a plain producer of @confluentinc/kafka-javascript, which is loaded from the
// current directory, and prints their partitions as JSON.
//
// Usage: configured_confluent.mjs TOPIC classic|kafkajs ARGUMENTS_AS_JSON KEY...

import { once } from 'node:events'
import { createRequire } from 'node:module'
import { promisify } from 'node:util'

const [topic, api, json = '', ...keys] = process.argv.slice(2)
const [settings, moreSettings] = JSON.parse(json)
const client = createRequire(`${process.cwd()}/`)('@confluentinc/kafka-javascript')
const partitions = []

if (api === 'classic') {
  const producer = new client.Producer({ ...settings, dr_cb: true }, moreSettings)
  producer.setPollInterval(1)
  await promisify(producer.connect).call(producer, {})
  for (const key of keys) {
    producer.produce(topic, null, Buffer.from('0'), key)
    const [, report] = await once(producer, 'delivery-report')
    partitions.push(report.partition)
  }
  // The client can crash if it polls while it disconnects.
  producer.setPollInterval(0)
  await promisify(producer.disconnect).call(producer)
} else {
  const producer = new client.KafkaJS.Kafka(settings).producer(moreSettings)
  await producer.connect()
  for (const key of keys) {
    const [report] = await producer.send({ topic, messages: [{ key, value: '0' }] })
    partitions.push(report.partition)
  }
  await producer.disconnect()
}
console.log(JSON.stringify(partitions))
