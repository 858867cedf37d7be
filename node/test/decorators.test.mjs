// Runs the programs of `decorator_programs.mjs` on test doubles, because the real clients take
// minutes to compile.

import { ProducerDouble } from './producer_double.mjs'
import { testKafkaJSPrograms, testProducerPrograms } from './decorator_programs.mjs'

/** Where librdkafka's partitioners put the key `user-3` among 6 partitions. */
const PARTITIONS = { murmur2_random: 5, consistent_random: 0 }

class Producer extends ProducerDouble {
  constructor(config) {
    super((topic, given, value, key, timestamp, opaque) => {
      const partition = given < 0 ? PARTITIONS[config.partitioner ?? 'consistent_random'] : given
      setImmediate(() => this.emit('delivery-report', null, { partition, opaque }))
    })
    this.globalConfig = config
    this.topicConfig = config
  }

  getMetadata({ topic }, done) {
    done(null, { topics: [{ name: topic, partitions: { length: 6 } }] })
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
