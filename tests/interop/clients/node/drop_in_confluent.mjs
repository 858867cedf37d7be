// Sends with the KafkaJS-like producer of @confluentinc/kafka-javascript as it reads: see
// as_read.mjs. The kind `serializing` has a key serializer, and `murmur2` has Java's partitioner.

import { setTimeout } from 'node:timers/promises'
import kafka from '@confluentinc/kafka-javascript'
import dropIn from 'copartition/confluent'
import {
  bootstrap,
  dropInArguments,
  follow,
  kind,
  librdkafka,
  own,
  retried,
  serialize,
} from './as_read.mjs'

const serializes = kind === 'serializing'
const serializer = { serialize: async (_, key) => serialize(key), close() {} }
const settings = serializes
  ? { 'js.key.serializer.builder': { build: (config) => [serializer, config] } }
  : { partitioner: 'murmur2_random' }
const { TOKEN_PROVIDER, WRAP_LATE } = process.env
// This is longer than the wait for a missing topic.
const SLOW = 6_000
const PROVIDERS = {
  slow: () => setTimeout(SLOW, token()),
  failing: () => setTimeout(SLOW).then(PROVIDERS.throwing),
  throwing() {
    throw new Error('the identity provider is down')
  },
  // Like an open socket, the timer keeps the process alive.
  hanging: () => setTimeout(3_600_000),
}

function token() {
  const part = (it) => Buffer.from(JSON.stringify(it)).toString('base64url')
  const exp = Math.floor(Date.now() / 1000) + 3600
  const value = `${part({ alg: 'none' })}.${part({ sub: 'app', exp })}.`
  return { value, tokenValue: value, lifetime: exp * 1000, principal: 'app' }
}

/** One kind has a provider with a callback, and the other has one that returns a promise. */
function login() {
  let calls = 0
  const provider = () => (calls++ === 0 ? Promise.resolve(token()) : PROVIDERS[TOKEN_PROVIDER]())
  const sasl = { mechanism: 'oauthbearer', oauthBearerProvider: provider }
  if (!serializes) return { kafkaJS: { brokers: [bootstrap], sasl } }
  return {
    'security.protocol': 'sasl_plaintext',
    'sasl.mechanism': 'OAUTHBEARER',
    oauthbearer_token_refresh_cb: (_, done) => void provider().then((it) => done(null, it), done),
  }
}

const wrap = (client) => (own ? client : dropIn.setPartitioner(client, ...dropInArguments()))
const producer = await retried(async () => {
  const common = TOKEN_PROVIDER ? login() : {}
  const client = new kafka.KafkaJS.Kafka(common).producer({ ...librdkafka, ...settings })
  const made = WRAP_LATE ? client : wrap(client)
  await made.connect()
  return WRAP_LATE ? wrap(made) : made
})
// The client waits for 5 seconds at most.
const patiently = (call) => retried(call, ({ code }) => code === kafka.CODES.ERRORS.ERR__TIMED_OUT)
await follow({
  queues: true,
  async send({ topic, key, partition, value }) {
    const messages = [{ key: serializes ? key : serialize(key), partition, value }]
    const [sent] = await producer.send({ topic, messages })
    return { partition: sent.partition, offset: sent.baseOffset }
  },
  begin: () => producer.transaction(),
  commit: () => patiently(() => producer.commit()),
  abort: () => patiently(() => producer.abort()),
  async close(answered) {
    await patiently(() => producer.flush({ timeout: 1000 }))
    // The client emits 100 reports at a time, and drops the rest when it disconnects.
    await answered
    await producer.disconnect()
  },
})
