// Tests how `setPartitioner` gets into a producer, and when it refuses to.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import confluent from 'copartition/confluent'
import rdkafka from 'copartition/node-rdkafka'
import { ProducerDouble } from './producer_double.mjs'

// Java puts this key on partition 5 of 6, and on partition 11 of 12.
const RECORD = { topic: 'orders', messages: [{ key: 'user-3' }] }
const UNSUPPORTED = { code: 'key_type', message: /tested with node-rdkafka \d.*javascript \d/ }
const UNKNOWN_PARTITION = -190

class Producer extends ProducerDouble {
  globalConfig = {}
  partitionCount = 6
  requests = 0

  constructor() {
    super((topic, partition, value, key, timestamp, opaque) => opaque.resolve(partition))
  }

  getMetadata({ topic }, done) {
    this.requests += 1
    done(null, { topics: [{ name: topic, partitions: { length: this.partitionCount } }] })
  }
}

/** Its first attempt to connect fails, so it creates two internal clients, as version 1.11 does. */
class KafkaJSProducer {
  #client = null
  createClient = () => new Producer()

  _getInternalClient() {
    return this.#client
  }

  dependentAdmin() {}

  async connect() {
    await Promise.resolve()
    this.#client = this.createClient()
    await new Promise(setImmediate)
    await new Promise((resolve) => void this.#client.disconnect(resolve))
    this.#client = this.createClient()
  }

  send({ topic, messages: [{ key }] }) {
    return new Promise((resolve, reject) => {
      this.#client.produce(topic, -1, null, key, 0, { resolve, reject })
    })
  }
}

for (const [{ setPartitioner }, Class] of [
  [rdkafka, Producer],
  [confluent, KafkaJSProducer],
]) {
  test(`${Class.name}: a name or topics is required, and a refused call can be corrected`, () => {
    const producer = new Class()
    for (const args of [[], [undefined, {}], [{}], [{ unassigned: 'error' }], ['jaba']]) {
      assert.throws(() => setPartitioner(producer, ...args), { code: 'unknown_partitioner' })
    }
    assert.equal(setPartitioner(producer, 'java'), producer)
    assert.deepEqual(Object.keys(producer), Object.keys(new Class()))
  })

  test(`${Class.name}: a second call throws`, () => {
    const producer = setPartitioner(new Class(), 'java')
    assert.throws(() => setPartitioner(producer, 'sarama'), { code: 'input' })
    assert.throws(() => setPartitioner(Object.create(producer), 'sarama'), TypeError)
  })
}

test('a producer without the private members is refused', () => {
  const double = { send() {}, dependentAdmin() {}, produce() {}, getMetadata() {} }
  assert.throws(() => rdkafka.setPartitioner(double, 'java'), UNSUPPORTED)
  assert.throws(() => confluent.setPartitioner(double, 'java'), UNSUPPORTED)
})

test('an internal client without the private members cannot send', async () => {
  for (const remove of [
    (client) => delete client._client.produce,
    (client) => (client._errorWrap = null),
  ]) {
    const producer = confluent.setPartitioner(new KafkaJSProducer(), 'java')
    producer.createClient = () => {
      const client = new Producer()
      remove(client)
      return client
    }
    await assert.rejects(producer.connect(), UNSUPPORTED)
    await assert.rejects(producer.send(RECORD), UNSUPPORTED)
  }
})

test('a setting that contradicts the name beside topics fails connect and every send', async () => {
  const producer = confluent.setPartitioner(new KafkaJSProducer(), 'sarama', { topics: {} })
  const globalConfig = { partitioner: 'murmur2_random' }
  producer.createClient = () => Object.assign(new Producer(), { globalConfig })
  await assert.rejects(producer.connect(), { code: 'input' })
  await assert.rejects(producer.send(RECORD), { code: 'input' })
  await assert.rejects(producer.send(RECORD), { code: 'input' })
})

test('the partitioner survives a failed attempt to connect', async () => {
  const before = new KafkaJSProducer()
  const boundEarlier = before.send.bind(before)
  await confluent.setPartitioner(before, 'java').connect()
  assert.equal(await boundEarlier(RECORD), 5)

  const during = new KafkaJSProducer()
  const connected = during.connect()
  confluent.setPartitioner(during, 'java')
  await connected
  assert.equal(await during.send(RECORD), 5)
})

test('a proxy that binds each method to the producer works', async () => {
  const get = (target, name) => target[name]?.bind?.(target) ?? target[name]
  const producer = confluent.setPartitioner(new Proxy(new KafkaJSProducer(), { get }), 'java')
  await producer.connect()
  assert.equal(await producer.send(RECORD), 5)
})

test('an earlier decorator can add the key that unassigned requires', async () => {
  const producer = new KafkaJSProducer()
  const send = producer.send.bind(producer)
  producer.send = ({ topic, messages: [{ id }] }) => send({ topic, messages: [{ key: id }] })
  await confluent.setPartitioner(producer, 'java', { unassigned: 'error' }).connect()
  assert.equal(await producer.send({ ...RECORD, messages: [{ id: 'user-3' }] }), 5)
  await assert.rejects(producer.send({ ...RECORD, messages: [{}] }), { code: 'unassigned' })
})

test('a delivery report about an unknown partition refreshes the count', async () => {
  const producer = confluent.setPartitioner(new KafkaJSProducer(), 'java')
  await producer.connect()
  const client = Object.assign(producer._getInternalClient(), { partitionCount: 12 })
  assert.equal(await producer.send(RECORD), 11)

  client.partitionCount = 6
  client.emit('delivery-report', { code: UNKNOWN_PARTITION }, { topic: 'orders' })
  await new Promise(setImmediate)
  assert.equal(await producer.send(RECORD), 5)
})

test('counts are refreshed after a reconnect, even if all listeners were removed', async () => {
  const producer = rdkafka.setPartitioner(new Producer(), 'java')
  await producer.fetchPartitionCount('orders')
  await new Promise((resolve) => void producer.disconnect(resolve))
  await assert.rejects(producer.fetchPartitionCount('orders'), /disconnected/)

  producer.removeAllListeners()
  producer.connect()
  producer.emit('ready', {}, { topics: [] })
  assert.equal(producer.requests, 2)
})
