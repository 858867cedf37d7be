// Sends with kafkajs as it reads: see as_read.mjs.

import { createPartitioner } from 'copartition/kafkajs'
import { Kafka, logLevel, Partitioners } from 'kafkajs'
import {
  bootstrap,
  dropInArguments,
  follow,
  giveUpMs,
  own,
  serialize,
  transactionalId,
} from './as_read.mjs'

const kafka = new Kafka({
  brokers: [bootstrap],
  connectionTimeout: 10_000,
  requestTimeout: 300_000,
  logLevel: logLevel.NOTHING,
  // Of its own accord it tries 5 times more, which takes 10 seconds. Random pauses would shrink.
  retry: { initialRetryTime: 500, multiplier: 1, factor: 0, retries: giveUpMs / 500 },
})
const producer = kafka.producer({
  createPartitioner: own
    ? Partitioners.DefaultPartitioner
    : createPartitioner(...dropInArguments('kafkajs')),
  metadataMaxAge: 1000,
  ...(transactionalId && { transactionalId, idempotent: true }),
})
await producer.connect()
let sender = producer
await follow({
  async send({ topic, key, partition, value }) {
    // A message a send: an answer tells of a partition, not of each of its messages.
    const answers = await sender.send({
      topic,
      messages: [{ key: serialize(key), partition, value }],
    })
    // A broker that was asked for and then gone has none.
    const sent = answers.filter((answer) => answer !== null)
    if (sent.length !== 1) throw new Error(`sent, and ${sent.length} partitions answered`)
    return { partition: sent[0].partition, offset: sent[0].baseOffset }
  },
  begin: async () => (sender = await producer.transaction()),
  commit: async () => sender.commit(),
  abort: async () => sender.abort(),
  close: () => producer.disconnect(),
})
