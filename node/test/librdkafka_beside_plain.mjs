// The wrappers beside the real plain clients on librdkafka: both get the same unusual settings,
// partitions and orders of calls. Only `cargo xtask test --only node --all` runs this.

import assert from 'node:assert/strict'
import { once } from 'node:events'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { pathToFileURL } from 'node:url'
import { inspect } from 'node:util'
import { partitioned as partitionedKafkaJS } from 'copartition/confluent'
import { partitioned } from 'copartition/node-rdkafka'
import { vectors } from './checkout.mjs'
import { releases } from './real_clients.mjs'

const mockCluster = pathToFileURL(join(vectors, '../oracle/node/mock_cluster.mjs'))
const { startMockCluster } = await import(mockCluster)
const topic = 't7'
const value = Buffer.from('v')
const KEYS = Array.from({ length: 20 }, (_, number) => `user-${number}`)
const JAVA = { partitioner: 'murmur2_random' }
const NUMBERS = [2, 0, 7, -1, -2, -0.5, 2.5, NaN, -Infinity, 2 ** 31, 2 ** 32 - 1, 2 - 2 ** 32]
const FORMS = [null, undefined, ...NUMBERS, '2', '-1', '', 'two', true, [2], {}]
const SPELLINGS = [
  { 'topic.partitioner': 'murmur2_random' },
  { 'topic.partitioner': ' fnv1a' },
  { partitioner: 'consistent_random', 'topic.partitioner': 'murmur2_random' },
  { 'topic.partitioner': 'consistent_random', partitioner: 'murmur2_random' },
  { partitioner: 'murmur2_random', 'topic.partitioner': 'consistent_random' },
]
const SETTINGS = { java: 'murmur2_random', librdkafka: 'consistent_random' }

// node-rdkafka can abort the process when the garbage collector frees a disconnected producer.
const kept = []

// A native thread that hangs would keep the process alive, also after `process.exit`.
setTimeout(() => process.kill(process.pid, 'SIGKILL'), 600_000).unref()

for (const client of ['node-rdkafka', '@confluentinc/kafka-javascript']) {
  const [[, require]] = releases(client)
  const rdkafka = require(client)
  const folder = dirname(require.resolve(`${client}/package.json`))
  const cluster = await startMockCluster(join(folder, 'build/deps/librdkafka.so.1'), [7, 8])
  const common = { 'bootstrap.servers': cluster, log_level: 0, 'linger.ms': 0 }

  /** Sends each `[partition, key]` with a `Producer`, and returns the partitions or error codes. */
  async function byProducer(name, global, ofTopic, records) {
    const own = new rdkafka.Producer({ ...common, ...global, dr_cb: true }, ofTopic)
    kept.push(own)
    const producer = name ? partitioned(own, name) : own
    producer.setPollInterval(1)
    producer.connect()
    await once(producer, 'ready')
    await producer.fetchPartitionCount?.(topic)
    const fates = await eachFate(records, async (partition, key) => {
      producer.produce(topic, partition, value, key)
      return (await once(producer, 'delivery-report').then(reportOf)).partition
    })
    await new Promise((resolve) => producer.disconnect(resolve))
    return fates
  }

  /** The same with the KafkaJS-style producer, which has only one configuration. */
  async function byKafkaJS(name, global, ofTopic, records) {
    const own = new rdkafka.KafkaJS.Kafka(common).producer({ ...global, ...ofTopic })
    const producer = name ? partitionedKafkaJS(own, name) : own
    await producer.connect()
    const fates = await eachFate(records, async (partition, key) => {
      const [sent] = await producer.send({ topic, messages: [{ partition, key, value }] })
      return sent.partition
    })
    await producer.disconnect()
    return fates
  }

  for (const by of rdkafka.KafkaJS ? [byProducer, byKafkaJS] : [byProducer]) {
    test(`${client} ${by.name}: each form of a partition means the same`, async () => {
      const records = FORMS.map((partition) => [partition, 'user-3'])
      for (const global of [{}, { partition: 4 }]) {
        assert.deepEqual(await by('java', global, {}, records), await by('', global, JAVA, records))
      }
    })

    test(`${client} ${by.name}: no spelling of the setting misplaces a record`, async () => {
      const records = KEYS.map((key) => [null, key])
      for (const [name, partitioner] of Object.entries(SETTINGS)) {
        const wanted = await by('', {}, { partitioner }, records)
        for (const spelling of SPELLINGS) {
          assert.deepEqual(await by(name, {}, spelling, records), wanted, inspect(spelling))
          assert.deepEqual(await by(name, spelling, undefined, records), wanted, inspect(spelling))
        }
      }
    })
  }

  for (const wrapped of rdkafka.KafkaJS ? ['never', 'before', 'during the flush'] : []) {
    test(`a first record to a missing topic does not hang in a flush; wrapped: ${wrapped}`, async () => {
      const own = new rdkafka.KafkaJS.Kafka(common).producer({
        'allow.auto.create.topics': false,
        'topic.metadata.propagation.max.ms': 1_000,
      })
      const wrap = () => partitionedKafkaJS(own, 'sarama:hash')
      let producer = wrapped === 'before' ? wrap() : own
      await producer.connect()
      const send = (to, partition) =>
        producer.send({ topic: to, messages: [{ key: 'a', value, partition }] })
      // This record stays in librdkafka's queue, so the flush holds the lock for a second.
      const waiting = assert.rejects(send('missing-a', 0), { code: 3 })
      const flushed = producer.flush({ timeout: 60_000 })
      if (wrapped === 'during the flush') producer = wrap()
      await Promise.all([assert.rejects(send('missing-b'), { code: 3 }), waiting, flushed])
      assert.equal((await send('t8')).length, 1)
      await producer.disconnect()
    })
  }
}

async function eachFate(records, send) {
  const fates = []
  for (const [partition, key] of records) {
    const fate = await send(partition, key).catch(({ code }) => `error ${code}`)
    fates.push(`${inspect(partition)} ${key}: ${fate}`)
  }
  assert.ok(fates.filter((fate) => !fate.includes('error')).length > records.length / 2)
  return fates
}

function reportOf([error, report]) {
  if (error) throw error
  return report
}
