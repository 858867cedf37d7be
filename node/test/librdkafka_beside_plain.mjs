// Compares producers after `setPartitioner` with plain ones. Both get the same
// unusual settings, partition arguments and sequences of calls, and must behave alike.
//
// The tests use the real node-rdkafka and @confluentinc/kafka-javascript, and librdkafka's mock
// cluster. Only `cargo xtask test --only node --full` runs this file.

import assert from 'node:assert/strict'
import { once } from 'node:events'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { pathToFileURL } from 'node:url'
import { inspect } from 'node:util'
import confluentDropIn from 'copartition/confluent'
import rdkafkaDropIn from 'copartition/node-rdkafka'
import { vectors } from './checkout.mjs'
import { releases } from './real_clients.mjs'
import { testKafkaJSPrograms, testProducerPrograms } from './decorator_programs.mjs'

const mockCluster = pathToFileURL(join(vectors, '../oracle/node/mock_cluster.mjs'))
const { startMockCluster } = await import(mockCluster)
// The mock cluster has the topics t7 and t8, with 7 and 8 partitions.
const topic = 't7'
const value = Buffer.from('v')
const KEYS = Array.from({ length: 20 }, (_, number) => `user-${number}`)
const JAVA_CONFIG = { partitioner: 'murmur2_random' }
const NUMBERS = [2, 0, 7, -1, -2, -0.5, 2.5, NaN, -Infinity, 2 ** 31, 2 ** 32 - 1, 2 - 2 ** 32]
// Values to pass as a record's partition.
const PARTITION_ARGUMENTS = [null, undefined, ...NUMBERS, '2', '-1', '', 'two', true, [2], {}]
// Ways to write librdkafka's setting `partitioner`.
const SPELLINGS = [
  { 'topic.partitioner': 'murmur2_random' },
  { 'topic.partitioner': ' fnv1a' },
  { partitioner: 'consistent_random', 'topic.partitioner': 'murmur2_random' },
  { 'topic.partitioner': 'consistent_random', partitioner: 'murmur2_random' },
  { partitioner: 'murmur2_random', 'topic.partitioner': 'consistent_random' },
]
// The value of librdkafka's setting that matches each of these partitioners.
const LIBRDKAFKA_NAMES = { java: 'murmur2_random', librdkafka: 'consistent_random' }

const UNKNOWN_TOPIC = 3
// Passed in place of a partitioner's name, this leaves the producer as it is.
const PLAIN = ''

// Producers stay referenced, because node-rdkafka can abort the process when the garbage collector
// frees a disconnected one.
const retainedProducers = []

// A native thread that hangs would keep the process alive, even after `process.exit`.
setTimeout(() => process.kill(process.pid, 'SIGKILL'), 600_000).unref()

const CLIENTS = ['node-rdkafka', '@confluentinc/kafka-javascript']

for (const client of CLIENTS) {
  const [[, require]] = releases(client)
  const rdkafka = require(client)
  const directory = dirname(require.resolve(`${client}/package.json`))
  const cluster = await startMockCluster(join(directory, 'build/deps/librdkafka.so.1'), [7, 8])
  const baseConfig = { 'bootstrap.servers': cluster, log_level: 0, 'linger.ms': 0 }

  /**
   * Sends each `[partition, key]` with a `Producer` that has the partitioner `name`,
   * and returns the partition or the error code of each record.
   */
  async function sendWithProducer(name, globalConfig, topicConfig, records) {
    const plainProducer = new rdkafka.Producer(
      { ...baseConfig, ...globalConfig, dr_cb: true },
      topicConfig,
    )
    retainedProducers.push(plainProducer)
    const producer = name ? rdkafkaDropIn.setPartitioner(plainProducer, name) : plainProducer
    producer.setPollInterval(1)
    producer.connect()
    await once(producer, 'ready')
    await producer.fetchPartitionCount?.(topic)
    const outcomes = await collectOutcomes(records, async (partition, key) => {
      producer.produce(topic, partition, value, key)
      return (await once(producer, 'delivery-report').then(unwrapReport)).partition
    })
    await disconnect(producer)
    return outcomes
  }

  /** Works like `sendWithProducer` with the KafkaJS-style producer, which has one configuration. */
  async function sendWithKafkaJS(name, globalConfig, topicConfig, records) {
    const plainProducer = new rdkafka.KafkaJS.Kafka(baseConfig).producer({
      ...globalConfig,
      ...topicConfig,
    })
    const producer = name ? confluentDropIn.setPartitioner(plainProducer, name) : plainProducer
    await producer.connect()
    const outcomes = await collectOutcomes(records, async (partition, key) => {
      const [sent] = await producer.send({ topic, messages: [{ partition, key, value }] })
      return sent.partition
    })
    await producer.disconnect()
    return outcomes
  }

  testProducerPrograms(client, rdkafka.Producer, async (t, Producer, config) => {
    const producer = new Producer({ ...baseConfig, dr_cb: true }, config)
    retainedProducers.push(producer)
    producer.setPollInterval(1)
    await once(producer.connect(), 'ready')
    t.after(() => disconnect(producer))
    return producer
  })

  if (rdkafka.KafkaJS) {
    testKafkaJSPrograms(client, async (t, config) => {
      const producer = new rdkafka.KafkaJS.Kafka(baseConfig).producer(config)
      await producer.connect()
      t.after(() => producer.disconnect())
      return producer
    })
  }

  for (const sendAll of rdkafka.KafkaJS
    ? [sendWithProducer, sendWithKafkaJS]
    : [sendWithProducer]) {
    test(`${client} ${sendAll.name}: each partition argument has the same effect as in the plain client`, async () => {
      const records = PARTITION_ARGUMENTS.map((partition) => [partition, 'user-3'])
      for (const globalConfig of [{}, { partition: 4 }]) {
        assert.deepEqual(
          await sendAll('java', globalConfig, {}, records),
          await sendAll(PLAIN, globalConfig, JAVA_CONFIG, records),
        )
      }
    })

    test(`${client} ${sendAll.name}: our partitioner wins over each spelling of the setting`, async () => {
      const records = KEYS.map((key) => [null, key])
      for (const [name, partitioner] of Object.entries(LIBRDKAFKA_NAMES)) {
        const expected = await sendAll(PLAIN, {}, { partitioner }, records)
        for (const spelling of SPELLINGS) {
          assert.deepEqual(await sendAll(name, {}, spelling, records), expected, inspect(spelling))
          assert.deepEqual(
            await sendAll(name, spelling, undefined, records),
            expected,
            inspect(spelling),
          )
        }
      }
    })
  }

  const keyedRecords = KEYS.map((key) => [null, key])
  const likeJava = () => sendWithProducer(PLAIN, {}, JAVA_CONFIG, keyedRecords)

  test(`${client}: setPartitioner works on a write stream, also after a reconnect`, async () => {
    const config = { ...baseConfig, dr_cb: true }
    const stream = rdkafka.Producer.createWriteStream(config, {}, { objectMode: true })
    const producer = rdkafkaDropIn.setPartitioner(stream.producer, { topics: { [topic]: 'java' } })
    retainedProducers.push(producer)
    await once(producer, 'ready')
    await producer.fetchPartitionCount(topic)
    for (const isReconnect of [false, true]) {
      if (isReconnect) await once(producer.connect(), 'ready')
      producer.setPollInterval(1)
      const outcomes = await collectOutcomes(keyedRecords, async (partition, key) => {
        stream.write({ topic, key, value })
        return (await once(producer, 'delivery-report').then(unwrapReport)).partition
      })
      await disconnect(producer)
      assert.deepEqual(outcomes, await likeJava())
    }
  })

  for (const turns of rdkafka.KafkaJS ? [0, 1, 2] : []) {
    test(`setPartitioner works ${turns} turns into connect, with a send bound earlier`, async () => {
      const producer = new rdkafka.KafkaJS.Kafka(baseConfig).producer()
      const send = producer.send.bind(producer)
      const connected = producer.connect()
      for (let turn = 0; turn < turns; turn++) await new Promise(setImmediate)
      confluentDropIn.setPartitioner(producer, 'java')
      await connected
      const outcomes = await collectOutcomes(keyedRecords, async (partition, key) => {
        const [sent] = await send({ topic, messages: [{ key, value }] })
        return sent.partition
      })
      await producer.disconnect()
      assert.deepEqual(outcomes, await likeJava())
    })
  }

  test(`${client}: a name beside topics must not contradict the configuration`, async () => {
    const args = ['sarama', { topics: { [topic]: 'java' } }]
    const classic = new rdkafka.Producer(baseConfig, JAVA_CONFIG)
    retainedProducers.push(classic)
    assert.throws(() => rdkafkaDropIn.setPartitioner(classic, ...args), { code: 'input' })

    for (const config of rdkafka.KafkaJS ? [JAVA_CONFIG, { kafkaJS: { acks: 1 } }] : []) {
      const producer = new rdkafka.KafkaJS.Kafka(baseConfig).producer(config)
      confluentDropIn.setPartitioner(producer, ...args)
      await assert.rejects(producer.connect(), { code: 'input' })
      await assert.rejects(producer.send({ topic, messages: [{ value }] }), { code: 'input' })
      await producer.disconnect()
    }
  })

  for (const installTime of rdkafka.KafkaJS ? ['never', 'before', 'during the flush'] : []) {
    test(`a first record to a missing topic does not hang in a flush; installed: ${installTime}`, async () => {
      const plainProducer = new rdkafka.KafkaJS.Kafka(baseConfig).producer({
        'allow.auto.create.topics': false,
        'topic.metadata.propagation.max.ms': 1_000,
      })
      const install = () => confluentDropIn.setPartitioner(plainProducer, 'sarama:hash')
      let producer = installTime === 'before' ? install() : plainProducer
      await producer.connect()
      const send = (targetTopic, partition) =>
        producer.send({ topic: targetTopic, messages: [{ key: 'a', value, partition }] })
      // This record stays in librdkafka's queue, so the flush holds the lock for a second.
      const waiting = assert.rejects(send('missing-a', 0), { code: UNKNOWN_TOPIC })
      const flushed = producer.flush({ timeout: 60_000 })
      if (installTime === 'during the flush') producer = install()
      await Promise.all([
        assert.rejects(send('missing-b'), { code: UNKNOWN_TOPIC }),
        waiting,
        flushed,
      ])
      assert.equal((await send('t8')).length, 1)
      await producer.disconnect()
    })
  }

  for (const hasSpy of rdkafka.KafkaJS ? [false, true] : []) {
    test(`a dependent admin client connects during a refresh; spy: ${hasSpy}`, async (t) => {
      // With a slow broker and this interval, one of the refreshes is nearly always running.
      const plainProducer = new rdkafka.KafkaJS.Kafka().producer({
        'test.mock.num.brokers': 1,
        'test.mock.broker.rtt': 50,
        log_level: 0,
      })
      if (hasSpy) t.mock.method(plainProducer, 'dependentAdmin')
      const producer = confluentDropIn.setPartitioner(plainProducer, 'java', { refreshInterval: 1 })
      await producer.connect()
      for (const name of ['a', 'b', 'c']) {
        await producer.send({ topic: name, messages: [{ key: 'user-3', value }] })
        const admin = producer.dependentAdmin()
        await admin.connect()
        // The mock cluster does not support this request, but the admin client must return.
        await assert.rejects(admin.fetchTopicMetadata({ topics: [name], timeout: 500 }))
        await admin.disconnect()
      }
      await producer.disconnect()
    })
  }

  if (rdkafka.KafkaJS) {
    test(`an admin client that meets a refresh and a disconnect fails like a later one`, async () => {
      const config = { 'test.mock.num.brokers': 1, 'test.mock.broker.rtt': 200, log_level: 0 }
      const plainProducer = new rdkafka.KafkaJS.Kafka().producer(config)
      await plainProducer.connect()
      await plainProducer.disconnect()
      const connectAdmin = (producer) => producer.dependentAdmin().connect()
      const expected = await connectAdmin(plainProducer).catch((error) => error)

      const refreshing = new rdkafka.KafkaJS.Kafka().producer(config)
      const producer = confluentDropIn.setPartitioner(refreshing, 'java', { refreshInterval: 1 })
      await producer.connect()
      await producer.send({ topic, messages: [{ key: 'user-3', value }] })
      await nextRequest(refreshing._getInternalClient())

      await Promise.all([
        producer.disconnect(),
        assert.rejects(connectAdmin(producer), { message: expected.message }),
      ])
    })
  }
}

/** Resolves just after a client has started its next request for metadata. */
function nextRequest(client) {
  const getMetadata = client.getMetadata.bind(client)
  return new Promise((resolve) => {
    client.getMetadata = (...args) => resolve(getMetadata(...args))
  })
}

/** Stops polling first, because the clients can crash if they poll while they disconnect. */
function disconnect(producer) {
  producer.setPollInterval(0)
  return new Promise((resolve) => producer.disconnect(resolve))
}

/** Sends the records one by one, and describes the outcome of each. Most of them must succeed. */
async function collectOutcomes(records, send) {
  const outcomes = []
  for (const [partition, key] of records) {
    const outcome = await send(partition, key).catch(({ code }) => `error ${code}`)
    outcomes.push(`${inspect(partition)} ${key}: ${outcome}`)
  }
  assert.ok(outcomes.filter((outcome) => !outcome.includes('error')).length > records.length / 2)
  return outcomes
}

/** Returns the report among the arguments of a `delivery-report` event, or throws its error. */
function unwrapReport([error, report]) {
  if (error) throw error
  return report
}
