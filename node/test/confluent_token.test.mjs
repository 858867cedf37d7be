// OAuth tokens for the admin connection of the wrapper for @confluentinc/kafka-javascript, around
// a model of the client. The broker's table of situations runs the real one.

import assert from 'node:assert/strict'
import { EventEmitter } from 'node:events'
import { test } from 'node:test'
import { partitioned } from 'copartition/confluent'

const DENIED = Object.assign(new Error('Broker: Topic authorization failed'), { code: 29 })
const TIMED_OUT = Object.assign(new Error('Local: Timed out'), { code: -185 })
const DOWN = new Error('the identity provider is down')
const extensions = new Map(Object.entries({ cluster: 'a', pool: 'b' }))
const token = (lifetime = 100_000) => ({ tokenValue: 't', lifetime, principal: 'app', extensions })
const after = (seconds) => new Promise((resolve) => void setTimeout(resolve, seconds * 1000))
const turn = () => new Promise(setImmediate)

test("the admin client uses the producer's tokens, and none of its callbacks", async (t) => {
  const provider = t.mock.fn()
  const { producer, native, admins, denied } = model(t, provider, { stats_cb() {} })
  await producer.connect()
  assert.equal(await denied(120), DENIED)
  // The first token has expired, and the producer gets the next one late.
  void after(5).then(() => native.setOAuthBearerToken('u', 900_000, 'app', null))
  assert.equal(await denied(10), DENIED)
  assert.deepEqual(admins[0].answers, [token()])
  assert.deepEqual(admins[1].answers, [
    { ...token(900_000), tokenValue: 'u', extensions: new Map() },
  ])
  assert.equal(admins[0].config.stats_cb, undefined)
  assert.equal(provider.mock.callCount(), 0)
})

for (const [style, slow] of Object.entries({
  promise: () => after(20).then(token),
  callback: (_, done) => void after(20).then(() => done(null, token())),
})) {
  test(`a slow provider is called once, and a denied topic stays denied: ${style}`, async (t) => {
    const provider = t.mock.fn(slow)
    const { own, admins, denied } = model(t, provider)
    await own.connect()
    assert.deepEqual([await denied(40), await denied(5)], [DENIED, DENIED])
    assert.deepEqual([admins.length, provider.mock.callCount()], [2, 1])
  })
}

for (const [what, provider, failures] of [
  ['resolves after the close', () => after(60).then(token), 0],
  ['rejects after the close', () => after(60).then(() => Promise.reject(DOWN)), 0],
  ['calls back after the close', (_, done) => void after(60).then(() => done(DOWN)), 0],
  ['hangs', () => {}, 0],
  ['rejects', () => Promise.reject(DOWN), 1],
  ['resolves without a token', async () => {}, 1],
  ['throws', () => assert.fail(DOWN), 1],
]) {
  test(`only the send fails if the provider ${what}`, async (t) => {
    const { own, admins, denied } = model(t, provider)
    await own.connect()
    const { code, message } = await denied(70)
    assert.match(message, /missing or denied/)
    assert.deepEqual([code, admins[0].isClosed, admins[0].answers.length], [3, true, failures])
  })
}

test("with librdkafka's own OIDC login, the admin client closes only with the producer", async (t) => {
  const { own, admins, denied } = model(t, undefined, { 'sasl.oauthbearer.method': 'OIDC' })
  await own.connect()
  await denied(70)
  assert.equal(admins[0].isClosed, false)
  own._getInternalClient().emit('disconnected')
  t.mock.timers.tick(1)
  assert.equal(admins[0].isClosed, true)
})

test('no admin client connects if the producer has closed during its own request', async (t) => {
  const { own, admins, denied } = model(t)
  await own.connect()
  own._getInternalClient().isConnected = () => false
  assert.deepEqual([(await denied(1)).message, admins], ['Client is disconnected', []])
})

/** `denied` sends to a denied topic, lets some seconds pass, and returns the send's error. */
function model(t, provider, settings) {
  t.mock.timers.enable({ apis: ['setTimeout', 'Date'] })
  t.mock.method(performance, 'now', () => Date.now())
  const admins = []
  class Admin {
    answers = []
    isClosed = false
    constructor(config) {
      this.config = config
    }
    async connect() {
      admins.push(this)
      const done = (error, given) => this.answers.push(error ?? given)
      const refresh = this.config.oauthbearer_token_refresh_cb
      setImmediate(() => refresh?.('', done)?.then((given) => done(null, given), done))
    }
    async disconnect() {
      this.isClosed = true
    }
    async fetchTopicMetadata() {
      throw this.answers.some((it) => it?.tokenValue) ? DENIED : TIMED_OUT
    }
  }
  const native = { setOAuthBearerToken() {} }
  let inner = null
  const own = {
    _getInternalClient: () => inner,
    dependentAdmin: () => new Admin(),
    async connect() {
      await Promise.resolve()
      inner = Object.assign(new EventEmitter(), {
        globalConfig: {
          'topic.metadata.propagation.max.ms': 0,
          oauthbearer_token_refresh_cb: provider,
          ...settings,
        },
        isConnected: () => true,
        getClient: () => native,
        getMetadata: (_, done) => done(null, { topics: [] }),
        produce() {},
      })
      await turn()
      native.setOAuthBearerToken('t', token().lifetime, 'app', [...extensions].flat())
    },
    send: ({ topic, messages: [{ partition, key }] }) =>
      new Promise((_, reject) => void inner.produce(topic, partition, null, key, 0, { reject })),
  }
  const producer = partitioned(own, 'java')
  async function denied(seconds) {
    let failure
    producer.send({ topic: 'denied', messages: [{ key: 'k' }] }).catch((error) => (failure = error))
    for (let second = 0; second < seconds; second += 1) {
      await turn()
      t.mock.timers.tick(1000)
    }
    return failure
  }
  return { own, producer, native, admins, denied }
}
