// Runs the programs of `wrapper_programs.mjs` on test doubles, because the real clients take
// minutes to compile.

import { EventEmitter } from 'node:events'
import { testKafkaJSPrograms, testProducerPrograms } from './wrapper_programs.mjs'

/** Where librdkafka's partitioners put the key `user-3` among 6 partitions. */
const PARTITIONS = { murmur2_random: 5, consistent_random: 0 }

class Producer extends EventEmitter {
  constructor(config) {
    super()
    this.globalConfig = config
    this.topicConfig = config
  }

  isConnected() {
    return true
  }

  getMetadata({ topic }, done) {
    done(null, { topics: [{ name: topic, partitions: { length: 6 } }] })
  }

  produce(topic, given, value, key, timestamp, opaque) {
    const { partitioner = 'consistent_random' } = this.topicConfig
    const partition = (given ?? -1) < 0 ? PARTITIONS[partitioner] : given
    setImmediate(() => this.emit('delivery-report', null, { partition, opaque }))
    return true
  }
}

class KafkaJSProducer {
  #client
  #isActive = false

  constructor(config) {
    this.#client = new Producer(config)
    this.#client.on('delivery-report', (_, report) => report.opaque.resolve([report]))
  }

  _getInternalClient() {
    return this.#client
  }

  isActive() {
    return this.#isActive
  }

  dependentAdmin() {}

  async flush() {}

  send({ topic, messages: [{ partition, value, key }] }) {
    return new Promise((resolve, reject) => {
      this.#client.produce(topic, partition, value, key, 0, { resolve, reject })
    })
  }

  async sendBatch({ topicMessages }) {
    return (await Promise.all(topicMessages.map((record) => this.send(record)))).flat()
  }
}

testProducerPrograms('a test double', Producer, (t, Class, config) => new Class(config))
testKafkaJSPrograms('a test double', (t, config) => new KafkaJSProducer(config))
