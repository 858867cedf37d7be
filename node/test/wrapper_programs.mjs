// Programs that replace or extend a producer's methods. Each runs on a plain producer that is set
// to Java's partitioner, and on a wrapped default one, and must give the same result.
//
// `wrappers.test.mjs` runs them on test doubles, and `librdkafka_beside_plain.mjs` on real clients.

import assert from 'node:assert/strict'
import { once } from 'node:events'
import { test } from 'node:test'
import { partitioned as partitionedKafkaJS } from 'copartition/confluent'
import { partitioned } from 'copartition/node-rdkafka'

const topic = 't7'
const key = 'user-3'
const value = Buffer.from('v')
const JAVA_CONFIG = { partitioner: 'murmur2_random' }
const OPTIONS = { topics: { [topic]: 'java' } }

/** Each function replaces a method with `decorate(original)`, and returns one that undoes that. */
const REPLACERS = {
  assignment(t, object, name, decorate) {
    const original = object[name]
    object[name] = decorate(original)
    return () => (object[name] = original)
  },
  'defineProperty and delete'(t, object, name, decorate) {
    Object.defineProperty(object, name, { value: decorate(object[name]), configurable: true })
    return () => delete object[name]
  },
  'node:test'(t, object, name, decorate) {
    const { mock } = t.mock.method(object, name, decorate(object[name]))
    return () => mock.restore()
  },
}

/** Calls `use` with a spy, with a stub and with the restored method, and returns what happened. */
async function replaceMethod(t, object, name, use) {
  const log = []
  const spy = (original) =>
    function (...args) {
      log.push(JSON.stringify(args))
      return original.apply(this, args)
    }
  for (const [description, replace] of Object.entries(REPLACERS)) {
    for (const decorate of [spy, () => () => 'stub']) {
      const original = object[name]
      const restore = replace(t, object, name, decorate)
      log.push(description, object[name] === original, await use())
      restore()
      log.push(object[name] === original, await use())
    }
  }
  // Without an implementation, node:test takes the original from the property's descriptor.
  t.mock.method(object, name)
  log.push(await use(), object[name].mock.callCount())
  // Sinon finds the stubs that it must restore among the own properties.
  log.push(Object.getOwnPropertyNames(object).includes(name))
  t.mock.reset()
  return log
}

/** Tests the wrapper for node-rdkafka. `connect(t, Class, topicConfig)` resolves to a producer. */
export function testProducerPrograms(client, Producer, connect) {
  class Orders extends Producer {
    #sent = 0

    get sent() {
      return this.#sent
    }
    set sent(count) {
      this.#sent = count
    }
    reset() {
      this.#sent = 0
      return this
    }
    publish() {
      this.#sent += 1
      return this.produce(topic, null, value, key)
    }
    publishLater() {
      setImmediate(() => this.produce(topic, null, value, key, null, ++this.#sent))
    }
    publishUncounted() {
      return this.produce(topic, null, value, key)
    }
  }

  const delivered = async (producer, result) =>
    result === 'stub' ? result : (await once(producer, 'delivery-report'))[1].partition
  const send = (producer) => delivered(producer, producer.produce(topic, null, value, key))
  const publish = (producer) => delivered(producer, producer.publish())

  const programs = {
    'replacing produce': (t, producer) =>
      replaceMethod(t, producer, 'produce', () => send(producer)),
    'a stub on the class'(t, producer) {
      t.mock.method(Producer.prototype, 'produce', () => 'stub', { times: 1 })
      return send(producer)
    },
    async 'a decorator that inherits from the producer'(t, producer) {
      const decorator = Object.create(producer)
      decorator.produce = () => 'stub'
      return [await send(decorator), await send(producer)]
    },
    async 'a subclass with a private field'(t, producer) {
      producer.sent = 10
      const log = []
      for (const method of ['publishUncounted', 'publishLater', 'publish']) {
        log.push(await delivered(producer, producer[method]()), producer.sent)
        await producer.fetchPartitionCount?.(topic)
      }
      return [...log, producer.reset() === producer, producer instanceof Orders]
    },
    'replacing the methods of that subclass': async (t, producer) => [
      await replaceMethod(t, producer, 'produce', () => publish(producer)),
      await replaceMethod(t, producer, 'publish', () => publish(producer)),
    ],
  }
  for (const [description, program] of Object.entries(programs)) {
    test(`${client}: ${description} works as without the wrapper`, async (t) => {
      const expected = await program(t, await connect(t, Orders, JAVA_CONFIG))
      const plain = await connect(t, Orders, {})
      const alreadyWrapped = partitioned(await connect(t, Orders, {}), { topics: {} })
      for (const producer of [plain, alreadyWrapped]) {
        const wrapper = partitioned(producer, OPTIONS)
        await wrapper.fetchPartitionCount(topic)
        assert.deepEqual(await program(t, wrapper), expected)
      }
    })
  }

  test(`${client}: only a method with private members redirects the producer`, async (t) => {
    const plain = await connect(t, Orders, {})
    const before = await send(plain)
    const wrapper = partitioned(plain, OPTIONS)
    await wrapper.fetchPartitionCount(topic)
    const java = await delivered(wrapper, wrapper.publishUncounted())
    assert.notEqual(java, before)
    assert.equal(await send(plain), before)

    wrapper.reset()
    assert.equal(await send(plain), java)
    assert.throws(() => partitioned(plain, 'sarama').publish(), { code: 'input' })
  })

  test(`${client}: the producer's own produce can be set to the wrapper's`, async (t) => {
    const plain = await connect(t, Producer, {})
    const wrapper = partitioned(plain, OPTIONS)
    await wrapper.fetchPartitionCount(topic)
    plain.produce = (...args) => wrapper.produce(...args)
    assert.equal(await send(plain), await send(await connect(t, Producer, JAVA_CONFIG)))
  })
}

/** Tests the wrapper for the KafkaJS-style producer. `connect(t, config)` resolves to one. */
export function testKafkaJSPrograms(client, connect) {
  const record = () => ({ topic, messages: [{ key, value }] })
  const delivered = async (result) => [await result].flat().map((sent) => sent.partition ?? sent)

  const programs = {
    'replacing send': (t, producer) =>
      replaceMethod(t, producer, 'send', async () => [
        await delivered(producer.send(record())),
        await delivered(producer.sendBatch({ topicMessages: [record()] })),
      ]),
    'replacing other methods': async (t, producer) => [
      await replaceMethod(t, producer, 'flush', () => producer.flush({ timeout: 60_000 })),
      await replaceMethod(t, producer, 'isActive', () => producer.isActive()),
    ],
    'an added method'(t, producer) {
      producer.publish = function () {
        return this.send(record())
      }
      return delivered(producer.publish())
    },
    async 'a tracer that reads and copies the messages'(t, producer) {
      const log = []
      const prototype = Object.getPrototypeOf(producer)
      const { send } = prototype
      t.mock.method(prototype, 'send', function ({ messages: [message] }) {
        const partition = message.partition ?? -1
        log.push(partition.toString(), `${partition}`, '' + partition, JSON.stringify(partition))
        return send.call(this, { topic, messages: [{ ...message }] })
      })
      for (const partition of [null, 0, 3]) {
        log.push(await delivered(producer.send({ topic, messages: [{ key, value, partition }] })))
      }
      t.mock.reset()
      return log
    },
  }
  for (const [description, program] of Object.entries(programs)) {
    test(`${client}: ${description} works as without the KafkaJS-style wrapper`, async (t) => {
      const expected = await program(t, await connect(t, JAVA_CONFIG))
      assert.deepEqual(
        await program(t, partitionedKafkaJS(await connect(t, {}), OPTIONS)),
        expected,
      )
    })
  }
}
