import assert from 'node:assert/strict'
import { test } from 'node:test'
import { clients, Partitioner, settings } from 'copartition'

test('every client names a partitioner with its policies', () => {
  const rows = clients()
  assert.ok(rows.length >= 60, `only ${rows.length} rows`)
  for (const row of rows) {
    const { name, keyed, emptyKey, nullKey } = new Partitioner(row.partitioner, 12)
    assert.deepEqual(
      [row.partitioner, row.keyed, row.emptyKey, row.nullKey],
      [name, keyed, emptyKey, nullKey],
    )
  }
})

test('every client has its source', () => {
  for (const { usage, known, version, source, whyNotRun } of clients()) {
    assert.ok(['default', 'setting', 'retired', 'port'].includes(usage))
    if (known === 'run') {
      assert.ok(version)
      assert.deepEqual([source, whyNotRun], [null, null])
    } else {
      assert.deepEqual([known, version], ['read', null])
      assert.ok(whyNotRun)
      assert.ok(source || usage === 'port')
    }
  }
})

test('a client that changed has a row for each range of versions', () => {
  const [now, before] = clients().filter(({ client }) => client === 'kafkajs')
  assert.deepEqual(now, {
    client: 'kafkajs',
    since: '2.0.0',
    until: null,
    setting: null,
    written: 'createPartitioner: Partitioners.DefaultPartitioner',
    default: true,
    partitioner: 'kafkajs',
    keyed: 'murmur2',
    emptyKey: 'hashed',
    nullKey: 'round_robin',
    hashedInput: 'key',
    inputSetting: null,
    usage: 'default',
    known: 'run',
    version: 'kafkajs 2.2.4',
    source: null,
    whyNotRun: null,
    oldestChecked: '2.0.0',
    newestChecked: '2.2.4',
    numbering: null,
  })
  assert.deepEqual([before.until, before.partitioner, before.usage], ['2.0.0', 'kafkajs@1', 'retired'])
})

test('a setting is found', () => {
  assert.equal(settings('node-rdkafka', 'java+before=:').condition, null)
  const { hook, condition, ...found } = settings('librdkafka', 'BuiltInPartitioner')
  assert.match(condition, /rd_kafka_topic_new/)
  assert.equal(typeof hook, 'string')
  assert.deepEqual(found, {
    client: 'librdkafka',
    version: null,
    like: 'java',
    possible: true,
    written: 'partitioner=murmur2_random',
    since: '0.11.5',
    partitioner: 'librdkafka:murmur2_random',
    dropIn:
      'cop_rdkafka_conf_set_partitioner(conf, "java", COP_UNASSIGNED_CLIENT, why, sizeof why)\n' +
      '/* Make each topic configuration with rd_kafka_default_topic_conf_dup(producer). */',
    emptyKeyDiffers: null,
    nullKeyDiffers: ['sticky', 'built_in'],
    versionNote: null,
    likeVersionNote: null,
    likeCondition: null,
  })
  assert.equal(settings('kafkajs', 'materialize').dropIn, null)
  assert.deepEqual(settings('sarama', 'librdkafka').emptyKeyDiffers, ['hashed', 'sticky'])
})

test('without a setting there is a hook', () => {
  const { hook, ...found } = settings('java', 'librdkafka')
  assert.match(hook, /partitioner\.class/)
  assert.deepEqual(found, {
    client: 'java',
    version: null,
    like: 'librdkafka:consistent_random',
    possible: false,
    written: null,
    since: null,
    partitioner: null,
    dropIn:
      'partitioner.class=io.github.copartition.ProducerPartitioner\n' +
      'copartition.partitioner=librdkafka:consistent_random',
    emptyKeyDiffers: null,
    nullKeyDiffers: null,
    versionNote: null,
    likeVersionNote: null,
    likeCondition: null,
    condition: null,
  })
  assert.equal(settings('telegraf', 'java').hook, null)
})

test('a version that was not checked has a note', () => {
  const { versionNote, likeVersionNote } = settings('kafkajs@9', 'filebeat@99')
  assert.match(versionNote, /was not checked; the result is that of kafkajs 2\.0\.0 to 2\.2\.4$/)
  assert.match(likeVersionNote, /^this version of beats was not checked/)
})

test('a client with a drop-in has its line', () => {
  assert.equal(
    settings('platformatic', 'sarama').dropIn,
    "partitioner: require('copartition/platformatic').partitioner('sarama:hash')",
  )
  assert.equal(settings('platformatic', 'kafka-go').dropIn, null)
})

test('names are text', () => {
  for (const [names, code, message] of [
    [[5, 'java'], 'unknown_client', 'client must be a string, got number'],
    [['java', null], 'unknown_partitioner', 'partitioner must be a string, got null'],
    [[], 'unknown_client', 'client must be a string, got undefined'],
  ]) {
    assert.throws(() => settings(...names), (error) => {
      assert.equal(error.constructor, TypeError)
      assert.deepEqual([error.code, error.message], [code, message])
      return true
    })
  }
  assert.throws(() => settings('java', 'jaba'), { code: 'unknown_partitioner' })
})

test('settings have the condition of the other client', () => {
  assert.match(settings('kafkajs', 'faststream.kafka').likeCondition, /publish_batch/)
  assert.equal(settings('kafkajs', 'java').likeCondition, null)
})
