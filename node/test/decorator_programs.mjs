// Programs that replace or extend a producer's methods. Each runs on a plain producer that is set
// to Java's partitioner, and on a default one with `setPartitioner`, and must
// give the same result.
//
// `decorators.test.mjs` runs them on test doubles, and `librdkafka_beside_plain.mjs` on real clients.

import assert from 'node:assert/strict'
import { once } from 'node:events'
import { test } from 'node:test'
import confluentDropIn from 'copartition/confluent'
import rdkafkaDropIn from 'copartition/node-rdkafka'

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
      // `delete` can also leave the class's method, which must give the same result.
      log.push([original, Object.getPrototypeOf(object)[name]].includes(object[name]), await use())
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

/** Returns subclasses of a producer. Each one's `publish` sends the key `user-3`. */
function subclasses(Producer) {
  return {
    'an arrow function with a private field': class extends Producer {
      #sent = 0
      publish = () => this.produce(topic, null, value, key, null, ++this.#sent)
    },
    'an arrow function that calls a private method': class extends Producer {
      publish = () => this.#send()
      #send() {
        this.produce(topic, null, value, key)
      }
    },
    'super.produce': class extends Producer {
      publish() {
        super.produce(topic, null, value, key)
      }
    },
    'a timer in an arrow function': class extends Producer {
      publish = () => setImmediate(() => this.produce(topic, null, value, key))
    },
    'an override that serializes the key': class extends Producer {
      publish() {
        this.produce({ id: 3 })
      }
      produce({ id }) {
        super.produce(topic, null, value, `user-${id}`)
      }
    },
    'a replacement that serializes the key': class extends Producer {
      original = super.produce.bind(this)
      produce = (name, given, payload, { id }) => this.original(name, given, payload, `user-${id}`)
      publish() {
        this.produce(topic, null, value, { id: 3 })
      }
    },
  }
}

/** Tests the drop-in for node-rdkafka. `connect(t, Class, topicConfig)` resolves to a producer. */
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

  async function install(plain) {
    const producer = rdkafkaDropIn.setPartitioner(plain, OPTIONS)
    await producer.fetchPartitionCount(topic)
    return producer
  }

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
    test(`${client}: ${description} works as without setPartitioner`, async (t) => {
      const expected = await program(t, await connect(t, Orders, JAVA_CONFIG))
      assert.deepEqual(await program(t, await install(await connect(t, Orders, {}))), expected)
    })
  }

  for (const [description, Class] of Object.entries(subclasses(Producer))) {
    test(`${client}: setPartitioner applies to ${description}`, async (t) => {
      const expected = await publish(await connect(t, Class, JAVA_CONFIG))
      assert.notEqual(await publish(await connect(t, Class, {})), expected)
      assert.equal(await publish(await install(await connect(t, Class, {}))), expected)
    })
  }

  test(`${client}: a decorator that calls the result of setPartitioner runs once`, async (t) => {
    const expected = await send(await connect(t, Producer, JAVA_CONFIG))
    for (const schedule of [(call) => call(), setImmediate]) {
      const plain = await connect(t, Producer, {})
      const producer = await install(plain)
      const produce = producer.produce.bind(producer)
      let calls = 0
      plain.produce = (...args) => {
        assert.equal(++calls, 1)
        schedule(() => produce(...args))
      }
      assert.equal(await send(plain), expected)
    }
  })
}

/** Tests the drop-in for the KafkaJS-style producer. `connect(t, config)` resolves to one. */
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
    async 'a decorator that clones or rebuilds the messages'(t, producer) {
      const log = []
      const prototype = Object.getPrototypeOf(producer)
      const { send } = prototype
      for (const rebuild of [structuredClone, (message) => ({ key: message.key, value })]) {
        t.mock.method(prototype, 'send', function ({ messages: [message] }) {
          return send.call(this, { topic, messages: [rebuild(message)] })
        })
        log.push(await delivered(producer.send({ topic, messages: [{ key, value: null }] })))
        t.mock.reset()
      }
      return log
    },
    async 'a tracer on both layers of the client'(t, producer) {
      const outer = t.mock.method(Object.getPrototypeOf(producer), 'send')
      const inner = t.mock.method(Object.getPrototypeOf(producer._getInternalClient()), 'produce')
      const sent = record()
      const log = [await delivered(producer.send(sent)), outer.mock.calls[0].arguments[0] === sent]
      log.push(
        sent,
        inner.mock.calls.map((call) => call.arguments.slice(0, 5)),
      )
      t.mock.reset()
      return log
    },
  }

  for (const [description, program] of Object.entries(programs)) {
    test(`${client}: ${description} works as without the KafkaJS-style setPartitioner`, async (t) => {
      const expected = await program(t, await connect(t, JAVA_CONFIG))
      assert.deepEqual(
        await program(t, confluentDropIn.setPartitioner(await connect(t, {}), OPTIONS)),
        expected,
      )
    })
  }
}
