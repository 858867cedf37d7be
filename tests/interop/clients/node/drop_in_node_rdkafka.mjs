// Sends with node-rdkafka as it reads: see as_read.mjs. The kind is the producer's class.

import { promisify } from 'node:util'
import dropIn from 'copartition/node-rdkafka'
import kafka from 'node-rdkafka'
import {
  dropInArguments,
  follow,
  kind,
  librdkafka,
  listedTopic,
  own,
  retried,
  serialize,
  transactionalId,
} from './as_read.mjs'

const TIMEOUT = 60_000
// After a failed `connect`, the same producer would emit each report twice.
const producer = await retried(async () => {
  const client = new kafka[kind]({ ...librdkafka, dr_msg_cb: true })
  const made = own ? client : dropIn.setPartitioner(client, ...dropInArguments())
  await promisify(made.connect).call(made, {})
  return made
})
const call = (method, ...given) => promisify(producer[method]).apply(producer, given)
const pending = new Map()
producer.on('delivery-report', (error, report) => {
  const { resolve, reject } = pending.get(String(report.value))
  if (error) reject(error)
  else resolve(report)
})
producer.setKeySerializer?.(serialize)
producer.setPollInterval(20)
if (transactionalId) await call('initTransactions', TIMEOUT)

const counts = new Map()

// Without a count the record is still produced, and gets the wrapper's error.
function counted(topic) {
  const needsCount = listedTopic ? topic === listedTopic : !own
  if (needsCount && !counts.has(topic)) {
    const fetched = retried(
      () => producer.fetchPartitionCount(topic),
      ({ code }) => code < 0,
    )
    counts.set(
      topic,
      fetched.catch(() => {}),
    )
  }
  return counts.get(topic)
}

const afterSends = (method) => Promise.all(counts.values()).then(() => call(method, TIMEOUT))

await follow({
  queues: true,
  async send({ topic, key, partition = null, value }) {
    await counted(topic)
    return new Promise((resolve, reject) => {
      pending.set(String(value), { resolve, reject })
      if (kind === 'Producer') producer.produce(topic, partition, value, serialize(key))
      else producer.produce(topic, partition, value, key, null, (error) => error && reject(error))
    }).finally(() => pending.delete(String(value)))
  },
  begin: () => call('beginTransaction'),
  commit: () => afterSends('commitTransaction'),
  abort: () => afterSends('abortTransaction'),
  async close(answered) {
    await afterSends('flush')
    // The client emits 100 reports at a time, and drops the rest when it disconnects.
    await answered
    // The client can crash if it polls while it disconnects.
    producer.setPollInterval(0)
    // A `HighLevelProducer` has a second timer, which it never stops after a refused record.
    clearInterval(producer._hl?.pollingRefTimeout)
    await call('disconnect')
  },
})
