// The wrapper for @confluentinc/kafka-javascript, around a producer with an inner client and
// serializers. The broker's table of situations runs the real one.

import assert from 'node:assert/strict'
import { EventEmitter, once } from 'node:events'
import { test } from 'node:test'
import { partitioned } from 'copartition/confluent'
import { until } from './until.mjs'

const AWAY = Object.assign(new Error('Local: Broker transport failure'), { code: -195 })
const DENIED = Object.assign(new Error('Broker: Topic authorization failed'), { code: 29 })
// Java puts this key on partition 5 of 6, and 11 of 12.
const to = (topic, message) => ({ topic, messages: [{ key: 'user-3', value: null, ...message }] })

test('the serialized key decides, and the unwrapped producer stays as it was', async () => {
  const own = new Producer()
  own.serialize = async ({ id }) => Buffer.from(`user-${id}`)
  const messages = [1, 2, 3, 4, 5, 6].map((id) => ({ key: { id }, value: null }))
  await partitioned(own, 'java').send({ topic: 'orders', messages })
  await own.send({ topic: 'orders', messages: [messages[0]] })
  assert.deepEqual(own.partitions(), [2, 2, 5, 1, 4, 5, undefined])
})

test('an object that hides a client with serializers is refused', () => {
  const facade = { send() {}, sendBatch() {}, dependentAdmin: () => ({ clusterId() {} }) }
  assert.throws(() => partitioned(facade, 'java'), { code: 'key_type', message: /serialized keys/ })
})

test('a client that is set to the same partitioner does the work', async () => {
  for (const [config, name, unassigned, asked] of [
    [{ partitioner: 'murmur2_random' }, 'java', 'client', 0],
    [{}, 'librdkafka', 'client', 0],
    [{ 'topic.partitioner': 'murmur2_random' }, 'java', 'client', 0],
    [{ 'topic.partitioner': 'murmur2_random' }, 'librdkafka', 'client', 1],
    [{ partitioner: 'murmur2_random', 'topic.partitioner': 'fnv1a' }, 'java', 'client', 1],
    [{ partitioner: 'murmur2_random' }, 'java', 'sticky', 1],
    [{ partitioner: 'murmur2_random' }, 'kafkajs@1', 'client', 1],
  ]) {
    const own = new Producer(config)
    await partitioned(own, name, { unassigned }).send(to('orders'))
    assert.deepEqual([own.asked, own.partitions()[0] === undefined], [asked, asked === 0])
  }
})

test('a refused null key fails its whole send', async () => {
  const own = new Producer()
  const messages = [{ partition: 1, value: null }, { value: null }]
  const producer = partitioned(own, 'java', { unassigned: 'error' })
  await assert.rejects(producer.send({ topic: 'orders', messages }), { code: 'unassigned' })
  assert.deepEqual(own.partitions(), [])
})

test('a transaction with a failed record can only be aborted', async () => {
  for (const serialize of [undefined, async (key) => key]) {
    const own = Object.assign(new Producer(), { serialize })
    const producer = await partitioned(own, 'java').transaction()
    const sends = Promise.allSettled([producer.send(to('orders')), producer.send(to('denied'))])
    await assert.rejects(producer.commit(), { abortable: true, cause: DENIED })
    await assert.rejects(producer.commit(), { abortable: true })
    assert.equal((await sends)[1].reason, DENIED)
    await producer.abort()
    await producer.transaction()
    await producer.commit()
    assert.deepEqual(own.calls, ['abort', 'commit'])
  }
})

test('an idle producer follows a topic at the interval of its client, until it disconnects', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  t.mock.method(performance, 'now', () => 0)
  const own = new Producer({ 'topic.metadata.refresh.interval.ms': 5 })
  const producer = partitioned(own, 'java')
  await producer.send(to('orders'))
  const afterInterval = () => {
    t.mock.timers.tick(5)
    return new Promise(setImmediate)
  }
  own.count = 12
  await afterInterval()
  await afterInterval()
  assert.equal(own.asked, 3)
  await producer.send(to('orders'))
  assert.deepEqual(own.partitions(), [5, 11])
  await producer.disconnect()
  const { asked } = own
  await afterInterval()
  await afterInterval()
  assert.equal(own.asked, asked)
})

test('during an outage records are held as copies, in order, and flush times out', async () => {
  const own = Object.assign(new Producer(), { fails: AWAY })
  const producer = partitioned(own, 'java')
  const [key, value, header] = ['user-3', 'paid', 'web'].map((text) => Buffer.from(text))
  const sends = [
    producer.send(to('orders', { key, value, headers: [{ from: header }] })),
    producer.send(to('orders', { partition: 1 })),
    producer.send(to('refunds')),
  ]
  const sentAt = Date.now()
  for (const reused of [key, value, header]) reused.fill(0)
  await assert.rejects(producer.flush({ timeout: 10 }), { code: -185 })
  own.fails = undefined
  await Promise.all(sends)
  const [first, second] = own.records.filter(({ topic }) => topic === 'orders')
  assert.equal([first.key, first.value, first.headers[0].from].join(), 'user-3,paid,web')
  assert.deepEqual([first.partition, second.partition], [5, 1])
  assert.ok(first.timestamp > 0 && first.timestamp <= sentAt)
  assert.equal(own.mostAtOnce, 1)
})

test('held records have the limits of the client', async () => {
  const own = new Producer({
    'queue.buffering.max.messages': 2,
    'queue.buffering.max.kbytes': 1,
    'message.timeout.ms': 20,
  })
  own.fails = AWAY
  const producer = partitioned(own, 'java')
  const send = (size) => producer.send(to('orders', { value: Buffer.alloc(size) }))
  const codes = [600, 600, 1, 1].map((size) => send(size).catch(({ code }) => code))
  assert.deepEqual(await Promise.all(codes), [-192, -184, -192, -184])
  own.fails = undefined
  await send(1024)
  assert.deepEqual(own.partitions(), [5])
})

test('limits are read in each spelling that librdkafka accepts', async () => {
  for (const timeout of [
    { 'topic.message.timeout.ms': 20 },
    { 'topic.delivery.timeout.ms': '20 ms' },
    { 'message.timeout.ms': 0, 'delivery.timeout.ms': '0x14' },
  ]) {
    const own = new Producer({ 'queue.buffering.max.messages': '010', ...timeout })
    own.fails = AWAY
    const producer = partitioned(own, 'java')
    const codes = Array.from({ length: 9 }, () =>
      producer.send(to('orders')).catch(({ code }) => code),
    )
    assert.deepEqual(await Promise.all(codes), [...Array(8).fill(-192), -184])
  }
})

test('the admin client has its own connection, which ends with the producer', async () => {
  const config = { 'transactional.id': 'a', 'sasl.username': 'old', 'client.id': 'shop' }
  const own = new Producer(config)
  const connected = []
  const events = new EventEmitter()
  class Admin {
    constructor(settings) {
      this.settings = settings
    }
    connect = async () => void connected.push(this.settings)
    disconnect = async () => void events.emit('disconnect')
    fetchTopicMetadata = () => Promise.reject(DENIED)
  }
  Object.assign(own, { dependentAdmin: () => new Admin(), setSaslCredentials() {} })
  const producer = partitioned(own, 'java')
  producer.setSaslCredentials({ username: 'new', password: 'secret' })
  await assert.rejects(producer.send(to('denied')), DENIED)
  await assert.rejects(producer.send(to('denied')), DENIED)
  const login = { 'sasl.username': 'new', 'sasl.password': 'secret' }
  const silent = { log_level: 0, 'statistics.interval.ms': 0 }
  assert.deepEqual(connected, [{ 'client.id': 'shop', ...login, ...silent }])
  own._getInternalClient().emit('disconnected')
  // The wrapper's timer alone does not keep the process alive.
  const alive = setInterval(() => {}, 1_000)
  await once(events, 'disconnect')
  clearInterval(alive)
})

test('if only the admin client gets no answer, the topic counts as missing', async () => {
  const own = new Producer({ 'topic.metadata.propagation.max.ms': 0 })
  class Admin {
    async connect() {}
    async disconnect() {}
    fetchTopicMetadata = () => Promise.reject(AWAY)
  }
  own.dependentAdmin = () => new Admin()
  await assert.rejects(partitioned(own, 'java').send(to('denied')), { code: 3, cause: AWAY })
})

test('a dependent admin client does not connect during a flush', async (t) => {
  const own = new Producer()
  const admin = {
    connect: () => own.calls.push('connect'),
    fetchTopicMetadata: () => Promise.reject(DENIED),
  }
  own.dependentAdmin = t.mock.fn(() => admin)
  own.flush = async () => {
    // Without its wait for the flush, the wrapper would connect as soon as it has the admin client.
    await until(() => own.dependentAdmin.mock.callCount() > 0)
    own.calls.push('flushed')
  }
  const producer = partitioned(own, 'java')
  await Promise.all([producer.flush(), assert.rejects(producer.send(to('denied')), DENIED)])
  assert.deepEqual(own.calls, ['flushed', 'connect'])
})

test('abort and disconnect fail the records that are still held', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  for (const name of ['abort', 'disconnect']) {
    const own = Object.assign(new Producer(), { fails: AWAY })
    const producer = await partitioned(own, 'java').transaction()
    const ends = [assert.rejects(producer.send(to('orders')), { code: -152 }), producer[name]()]
    t.mock.timers.tick(5_000)
    await Promise.all(ends)
    assert.deepEqual([own.calls, own.records], [[name], []])
  }
})

/** Calls its inner client as lib/kafkajs/_producer.js of version 1.11 does. */
class Producer {
  count = 6
  asked = 0
  mostAtOnce = 0
  records = []
  calls = []
  #inner
  #isActive = false

  constructor(globalConfig = {}) {
    let running = 0
    this.#inner = Object.assign(new EventEmitter(), {
      globalConfig,
      isConnected: () => true,
      produce: (topic, partition, value, key, timestamp, opaque, headers) => {
        this.records.push({ topic, partition, value, key, timestamp, headers })
        opaque.resolve()
      },
      getMetadata: ({ topic: name }, done) => {
        this.asked += 1
        this.mostAtOnce = Math.max(this.mostAtOnce, (running += 1))
        setImmediate(() => {
          running -= 1
          const partitions = { length: name === 'denied' ? 0 : this.count }
          done(this.fails, { topics: [{ name, partitions }] })
        })
      },
    })
    for (const name of ['flush', 'commit', 'abort', 'disconnect']) {
      this[name] = async () => void this.calls.push(name)
    }
  }

  _getInternalClient = () => this.#inner
  isActive = () => this.#isActive
  partitions = () => this.records.map(({ partition }) => partition)
  dependentAdmin = () => ({ connect() {}, fetchTopicMetadata: () => Promise.reject(DENIED) })

  async transaction() {
    this.#isActive = true
    return this
  }

  async send({ topic, messages }) {
    const keys = []
    for (const { key } of messages) keys.push(this.serialize ? await this.serialize(key) : key)
    const produce = ({ partition, value, headers }, at) =>
      new Promise((resolve, reject) => {
        this.#inner.produce(topic, partition, value, keys[at], 0, { resolve, reject }, headers)
      })
    return Promise.all(messages.map(produce))
  }
}
