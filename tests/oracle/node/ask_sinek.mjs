// Asks sinek with the `murmurHashVersion` in the first argument: `3`, its default, or `2`.
//
// `JSProducer#send` runs unchanged. The kafkajs producer below it is replaced, so no broker is needed.

import { answer, require } from './rows.mjs'

const setting = process.argv[2]
const JSProducer = require('sinek/lib/kafkajs/JSProducer.js')
const { version } = require('sinek/package.json')

await answer({
  client: 'sinek',
  version,
  partitioner: setting,
  place: async (keys, count) => {
    const noptions = { 'metadata.broker.list': '127.0.0.1:1', 'client.id': 'oracle' }
    const options = setting === '3' ? {} : { murmurHashVersion: setting }
    const sinek = new JSProducer({ noptions, options }, null, count)
    sinek.producer = { send: async () => ({}) }
    const results = keys.map((key) => sinek.send('topic', '', null, key?.toString() ?? null))
    return (await Promise.all(results)).map(({ partition }) => partition)
  },
})
