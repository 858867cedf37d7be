// Sends with @platformatic/kafka as it reads: see as_read.mjs.

import { Producer } from '@platformatic/kafka'
import * as copartition from 'copartition/platformatic'
import {
  bootstrap,
  dropInArguments,
  follow,
  giveUpMs,
  own,
  serialize,
  transactionalId,
} from './as_read.mjs'

const producer = new Producer({
  clientId: 'interop',
  bootstrapBrokers: [bootstrap],
  metadataMaxAge: 1000,
  autocreateTopics: true,
  retries: giveUpMs / 1000,
  retryDelay: 1000,
  serializers: { key: serialize },
  // `timeout` is also the lifetime of a transaction, which must outlast the retries.
  ...(transactionalId && { transactionalId, idempotent: true, timeout: 300_000 }),
  ...(own ? {} : { partitioner: copartition.partitioner(...dropInArguments('platformatic')) }),
})
// Version 1 forgets a connection that it opens just after the broker has reset the previous one, so
// `close` leaves it open, and the process never ends. The drop-in opens no connection.
const connections = []
producer.on('client:broker:connect', ({ connection }) => connections.push(connection))
let sender = producer
await follow({
  async send({ topic, key, partition, value }) {
    // A message a send: an answer tells of a partition, not of each of its messages.
    const messages = [{ topic, key: key ?? undefined, partition, value }]
    const { offsets } = await sender.send({ messages, acks: -1 })
    if (offsets.length !== 1) throw new Error(`sent, and ${offsets.length} partitions answered`)
    return offsets[0]
  },
  begin: async () => (sender = await producer.beginTransaction()),
  commit: () => sender.commit(),
  abort: () => sender.abort(),
  async close() {
    await producer.close()
    await Promise.all(connections.map((connection) => connection.close()))
  },
})
