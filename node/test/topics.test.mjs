// The option `topics` of every drop-in, and the error for a missing partitioner name.
// tests/interop/broker/drop_ins/test_listed_topic.py tests the real producers against a broker.

import assert from 'node:assert/strict'
import { EventEmitter } from 'node:events'
import { test } from 'node:test'
import confluent from 'copartition/confluent'
import { createPartitioner } from 'copartition/kafkajs'
import rdkafka from 'copartition/node-rdkafka'
import { partitioner } from 'copartition/platformatic'
import { answers } from './real_clients.mjs'

const COUNT = 6
const partitionMetadata = [0, 1, 2, 3, 4, 5].map((partitionId) => ({ partitionId, leader: 1 }))

/** Returns a mock of node-rdkafka's producer, whose `produce` returns the partition that it got. */
function mockProducer(fields) {
  const nativeClient = { produce: (_, partition) => partition }
  return Object.assign(new EventEmitter(), {
    _client: nativeClient,
    _errorWrap() {},
    isConnected: () => true,
    produce: (...args) => nativeClient.produce(...args),
    getMetadata: ({ topic }, done) =>
      done(null, { topics: [{ name: topic, partitions: partitionMetadata }] }),
    ...fields,
  })
}

/** Returns a mock of Confluent's KafkaJS-style producer, whose `send` resolves to the partition. */
function mockConfluentProducer(globalConfig) {
  const client = mockProducer({ globalConfig })
  client._client.produce = (...args) => args[5].resolve(args[1])
  return {
    _getInternalClient: () => client,
    dependentAdmin() {},
    send: ({ topic, messages: [{ key, partition }] }) =>
      new Promise((resolve, reject) => {
        client.produce(topic, partition, null, key, 0, { resolve, reject })
      }),
  }
}

// Each function takes a drop-in's arguments, and returns a function from topic and key to partition.
const DROP_INS = {
  kafkajs(...args) {
    const place = createPartitioner(...args)()
    return (topic, key) => place({ topic, partitionMetadata, message: { key } })
  },
  platformatic(...args) {
    const place = partitioner(...args)
    const metadata = { topics: { get: () => ({ partitionsCount: COUNT }) } }
    return (topic, key) => place({ topic }, key, { metadata }) % COUNT
  },
  confluent(...args) {
    const producer = confluent.setPartitioner(mockConfluentProducer({}), ...args)
    return (topic, key) => producer.send({ topic, messages: [{ key }] })
  },
  'node-rdkafka'(...args) {
    const producer = rdkafka.setPartitioner(mockProducer(), ...args)
    return async (topic, key) => {
      await producer.fetchPartitionCount(topic)
      return producer.produce(topic, -1, null, key)
    }
  },
}

const RECORDED = [...answers()].filter(([, key, count]) => key?.length > 0 && count === COUNT)

for (const [client, open] of Object.entries(DROP_INS)) {
  test(`${client}: a tool that never hashes the key and an ambiguous name are refused`, () => {
    for (const [name, code] of [
      ['maxwell', 'key_not_hashed'],
      ['materialize', 'key_not_hashed'],
      ['confluent-kafka-javascript', 'unknown_partitioner'],
    ]) {
      assert.throws(() => open(name), { code })
      assert.throws(() => open('java', { topics: { orders: name } }), { code })
    }
  })

  test(`${client}: each topic gets the partitions of the real client that it names`, async () => {
    const topics = { orders: 'librdkafka:fnv1a_random', ['__proto__']: 'pykafka:hashing' }
    const place = open('java', { topics })
    const unlisted = ['orders.eu', 'Orders', 'constructor'].map((topic) => [topic, 'java'])
    for (const [topic, name] of [...Object.entries(topics), ...unlisted]) {
      const rows = RECORDED.filter(([source]) => source === name)
      assert.ok(rows.length > 50, name)
      for (const [, key, , expected] of rows) assert.equal(await place(topic, key), expected, topic)
    }
  })

  test(`${client}: each topic has its own rule for null keys, and its own round robin`, async () => {
    const topics = { hashed: 'librdkafka:murmur2', listed: 'sarama' }
    const place = open('java', { topics, unassigned: 'round_robin' })
    const used = { hashed: new Set(), listed: new Set(), unlisted: new Set() }
    for (let round = 0; round < COUNT; round++) {
      for (const topic of Object.keys(used)) used[topic].add(await place(topic, null))
    }
    assert.deepEqual([[...used.hashed], used.listed.size, used.unlisted.size], [[3], COUNT, COUNT])
  })

  test(`${client}: topics is validated at construction`, () => {
    assert.throws(() => open(undefined, { topics: {} }), { code: 'unknown_partitioner' })
    for (const name of ['jaba', undefined, 1]) {
      const expected = { code: 'unknown_partitioner', message: /^topics\["orders"\]: / }
      assert.throws(() => open('java', { topics: { orders: name } }), expected)
    }
    for (const topics of [null, 'orders', ['orders'], new Map([['orders', 'java']])]) {
      assert.throws(() => open('java', { topics }), { code: 'key_type' })
    }
    for (const topic of ['', '.', '..', 'orders.*', '^orders', 'a,b', 'a\n', 'a'.repeat(250)]) {
      assert.throws(() => open('java', { topics: { [topic]: 'java' } }), { code: 'input' })
    }
    for (const topic of ['a', '...', 'A.b_c-1', 'a'.repeat(249)]) {
      open('java', { topics: { [topic]: 'java' } })
    }
  })
}

test('librdkafka itself places the topics that name its own partitioner', async () => {
  const args = ['librdkafka', { topics: { orders: 'java' } }]
  const promising = confluent.setPartitioner(mockConfluentProducer({}), ...args)
  const producer = rdkafka.setPartitioner(mockProducer({ globalConfig: {} }), ...args)
  for (const key of ['user-3', '', null]) {
    assert.equal(await promising.send({ topic: 'users', messages: [{ key }] }), undefined)
    assert.equal(producer.produce('users', -1, null, key), -1)
  }
  assert.equal(await promising.send({ topic: 'orders', messages: [{ key: 'user-3' }] }), 5)
  assert.throws(() => producer.produce('orders', -1, null, 'user-3'), { code: 'count_unknown' })
})

test("only Confluent's client without a topic configuration uses the global partitioner", async () => {
  const globalConfig = { partitioner: 'murmur2_random' }
  for (const [fields, expected] of [
    [{}, 5],
    [{ setPollInBackground() {} }, -1],
    [{ setPollInBackground() {}, topicConfig: {} }, 5],
  ]) {
    const producer = rdkafka.setPartitioner(mockProducer({ globalConfig, ...fields }), 'java')
    await producer.fetchPartitionCount('orders')
    assert.equal(producer.produce('orders', -1, null, 'user-3'), expected)
  }
})

test('with only topics, other records are passed through without a partition count', async () => {
  const options = { topics: { orders: 'java' }, unassigned: 'error' }
  const config = { partitioner: 'fnv1a' }
  const promising = confluent.setPartitioner(mockConfluentProducer(config), options)
  const producer = rdkafka.setPartitioner(mockProducer({ topicConfig: config }), options)
  for (const key of ['user-3', '', null]) {
    const record = { topic: 'users', messages: [{ key }] }
    assert.equal(await promising.send(record), undefined)
    assert.equal(producer.produce('users', -1, null, key), -1)
  }
  await producer.fetchPartitionCount('orders')
  assert.equal(producer.produce('orders', -1, null, 'user-3'), 5)
  assert.equal(await promising.send({ topic: 'orders', messages: [{ key: 'user-3' }] }), 5)
  assert.throws(() => producer.produce('orders', -1, null, null), { code: 'unassigned' })
})

test('only setPartitioner takes topics without a name, and only as its last argument', () => {
  const options = { topics: {} }
  assert.throws(() => createPartitioner(options), /first argument must name .* 'kafkajs'/)
  assert.throws(() => partitioner(options), /first argument must name .* 'platformatic'/)
  assert.throws(() => DROP_INS.confluent({ orders: 'java' }), /\{ topics: /)
  assert.throws(() => DROP_INS.confluent(options, {}), /as the second argument/)
  assert.throws(() => DROP_INS.confluent({ ...options, unasigned: 'error' }), /unasigned/)
})

test('a name beside topics is refused if it contradicts a partitioner in the configuration', async () => {
  const topics = { orders: 'sarama' }
  const contradiction = {
    code: 'input',
    message: /murmur2_random.*setPartitioner\(producer, \{ topics \}\)/,
  }
  for (const config of [
    { partitioner: 'murmur2_random' },
    { 'topic.partitioner': 'murmur2_random' },
  ]) {
    for (const [{ setPartitioner }, create] of [
      [rdkafka, (topicConfig) => mockProducer({ topicConfig })],
      [confluent, mockConfluentProducer],
    ]) {
      for (const name of ['librdkafka', 'librdkafka:murmur2', 'md5']) {
        const producer = create(config)
        assert.throws(() => setPartitioner(producer, name, { topics }), contradiction)
        // These two calls follow the error's advice.
        assert.equal(setPartitioner(producer, { topics }), producer)
        setPartitioner(create({}), name, { topics })
      }
      setPartitioner(create(config), 'librdkafka')
      setPartitioner(create(config), 'java', { topics, unassigned: 'sticky' })
    }
  }
})

test("the error for topics without a name has the names of the clients' other partitioners", () => {
  const topics = { orders: 'java' }
  assert.throws(() => createPartitioner({ topics }), /LegacyPartitioner.* 'kafkajs@1'/)
  assert.throws(
    () => partitioner({ topics }),
    /compatibilityPartitioner.* 'platformatic:compatibility'/,
  )
  createPartitioner('kafkajs@1', { topics })
  partitioner('platformatic:compatibility', { topics })
})

for (const [client, open] of Object.entries(DROP_INS)) {
  test(`${client}: a missing name is refused, and the error shows one that works`, async () => {
    const required = {
      code: 'unknown_partitioner',
      message: /required, got undefined.* such as 'java'/,
    }
    for (const args of [[], [undefined], [undefined, { unassigned: 'error' }]]) {
      assert.throws(() => open(...args), required)
    }
    assert.equal(await open('java')('orders', Buffer.from('user-3')), 5)
  })

  test(`${client}: an argument after the options is refused`, () => {
    const topics = { orders: 'sarama' }
    assert.throws(() => open('java', {}, { topics }), { code: 'key_type', message: /no further/ })
  })
}
