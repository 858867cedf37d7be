// Tests the analysis: the same answers as the command, from any iterables.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { test } from 'node:test'
import copartition from 'copartition'
import { requireDev, vectors } from './checkout.mjs'

const {
  checkConfig,
  chooseKey,
  compare,
  explain,
  identify,
  key,
  keysFor,
  partition,
  plan,
  probeKeys,
  splitKeys,
  spread,
  verify,
} = copartition

const folder = join(vectors, '../analysis')
const read = (file) => readFileSync(join(folder, file), 'utf8')
const { cases } = JSON.parse(read('cases.json'))

const keys = Array.from({ length: 40 }, (_, n) => `user-${n + 1}`)
const java = keys.map((key) => partition(key, 12))

const fields = {
  observed: (row) => row.partition,
  weights: (row) => row.weight,
  labels: (row) => row.label,
  offsets: (row) => row.offset,
  timestamps: (row) => row.timestamp,
  tombstones: (row) => row.value === null,
}

const bytes = (hex) => (hex === null ? null : Buffer.from(hex, 'hex'))

const sampleRows = (sample) =>
  read(`samples/${sample}.ndjson`).split('\n').filter(Boolean).map((line) => JSON.parse(line))

function columns(sample, names, toKey) {
  const rows = sampleRows(sample)
  const of = names.map((name) => [name, rows.map(fields[name])])
  return { keys: rows.map(({ key }) => toKey(key)), ...Object.fromEntries(of) }
}

const camelCase = (name) => name.replace(/_(.)/g, (_, letter) => letter.toUpperCase())

/** The case's answer by this package. */
function answer({ function: name, samples, columns: names, arguments: given, text_keys: isText }) {
  const toKey = isText ? String : bytes
  const options = Object.fromEntries(
    Object.entries(given).map(([name, value]) => [camelCase(name), value]),
  )
  const { partitions, partitioner, ...more } = options
  const [first] = samples.map((sample) => columns(sample, names, toKey))
  const { keys, observed, ...log } = first ?? {}
  const { events, ...chosen } = more
  if (more.only) more.only = more.only.map(toKey)
  switch (name) {
    case 'identify':
    case 'split_keys':
      return copartition[camelCase(name)](keys, observed, partitions, { ...log, ...more })
    case 'verify':
      return verify(keys, observed, partitions, partitioner, { ...log, ...more })
    case 'spread':
      return spread(keys, partitions, partitioner, { observed, ...log, ...more })
    case 'compare': {
      const { keyFormat, ...limits } = more
      const topic = (sample, at) => {
        const records = columns(sample, names, toKey)
        return { name: `${sample}.ndjson`, ...records, keyFormat, partitions: partitions[at] }
      }
      return compare(samples.map(topic), limits)
    }
    case 'explain': {
      const { key: value, ...rest } = more
      return explain(value, partitions, rest)
    }
    case 'plan':
      return plan({ ...first, ...options })
    case 'choose_key':
      return chooseKey(sampleRows(events), partitions, partitioner, chosen)
    case 'keys_for':
      return keysFor(partitions, partitioner, more)
    case 'probe_keys':
      return probeKeys(partitions)
    case 'check_config':
      return checkConfig(options.client, options.settings, options.like)
    default:
      throw new Error(`no function ${name}`)
  }
}

/** The document as JavaScript has it, without what differs by host. */
function named(value, without, by) {
  if (Array.isArray(value)) return value.map((item) => named(item, without))
  if (value === null || typeof value !== 'object') return value
  const keyedByData = ['labels', 'partitions'].includes(by)
  return Object.fromEntries(
    Object.entries(value)
      .filter(([name]) => keyedByData || !without.includes(name))
      .map(([name, member]) => [
        keyedByData ? name : camelCase(name),
        named(member, without, name),
      ]),
  )
}

// The last bits of a probability depend on the math library, which differs between builds: some use
// the system's, and others the crate libm.
const PROBABILITY_FIELDS = ['p', 'chance']
const MAX_RELATIVE_ERROR = 1e-12

/** Replaces each probability in `actual` with the one in `expected`, if the two are close enough. */
function alignProbabilities(actual, expected) {
  if (actual === null || typeof actual !== 'object') return
  for (const [name, value] of Object.entries(actual)) {
    const wanted = expected?.[name]
    if (PROBABILITY_FIELDS.includes(name) && typeof value === 'number' && typeof wanted === 'number') {
      if (Math.abs(value - wanted) <= MAX_RELATIVE_ERROR * wanted) actual[name] = wanted
    } else {
      alignProbabilities(value, wanted)
    }
  }
}

test("every answer is the same as the command's document", () => {
  for (const it of cases) {
    if (it.error) {
      assert.throws(() => answer(it), (error) => error.message.includes(it.error), it.name)
      continue
    }
    const expected = named(JSON.parse(read(`expected/${it.name}.json`)), it.without)
    const actual = named(answer(it), it.without)
    alignProbabilities(actual, expected)
    assert.deepEqual(actual, expected, it.name)
  }
  assert.ok(cases.length >= 60, `only ${cases.length} cases`)
  assert.equal(new Set(cases.map((it) => it.function)).size, 11)
})

test('since may be seconds or milliseconds with a fraction', () => {
  const timestamps = [1796004608249, 1796004608250, 1796004608251]
  const check = (since) => verify(['a', 'b', 'c'], [0, 0, 0], 6, { timestamps, since })
  for (const since of [1796004608.25, 1796004608250.5, '1796004608.25']) {
    assert.equal(check(since).olderRecords, 1)
  }
  for (const since of [1.5, NaN, Infinity]) assert.throws(() => check(since), /since as a number/)
})

test('since is an error for rows of kcat -J, until their times are passed', () => {
  const rows = keys.map((key, at) => ({ key, partition: (java[at] + 1) % 12, ts: Date.now() }))
  const message = /a record has no timestamp.*in the option timestamps/
  assert.throws(() => verify(rows, 12, { since: '1h' }), { code: 'input', message })
  const timestamps = rows.map((row) => row.ts)
  assert.equal(verify(rows, 12, { since: '1h', timestamps }).wrongRecords, 40)
})

test('only text keys may be decoded, and the suggested format passes', () => {
  const { Binary, Utf8, vectorFromArray } = requireDev('apache-arrow')
  const { keys, observed } = columns('digits', ['observed'], String)
  const buffers = keys.map((text) => Buffer.from(text))
  for (const column of [keys, vectorFromArray(keys), vectorFromArray(keys, new Utf8())]) {
    const { passed, suggestedKeyFormat: keyFormat } = verify(column, observed, 12)
    assert.equal(passed, null)
    assert.equal(verify(column, observed, 12, { keyFormat }).passed, true)
  }
  for (const column of [buffers, vectorFromArray(buffers, new Binary())]) {
    assert.equal(verify(column, observed, 12).passed, false)
  }
})

test('the bytes of a field are its key', () => {
  for (const kind of [Buffer, Uint8Array]) {
    const events = Array.from({ length: 5000 }, (_, n) => ({ id: kind.from(key.long(n % 1000)) }))
    const [found] = chooseKey(events).keys
    assert.deepEqual([found.fields, found.distinctKeys], [['id'], 1000])
    assert.match(found.keyHex, /^0{13}[0-3]..$/)
  }
})

test('a partitioner is found in any nested object', () => {
  const producer = { createPartitioner: () => () => 0 }
  class Config {
    createPartitioner = producer.createPartitioner
    self = this
  }
  const bare = Object.assign(Object.create(null), producer)
  for (const nested of [producer, [producer], new Map(Object.entries(producer)), new Config(), bare]) {
    assert.equal(checkConfig('kafkajs', { producer: nested }).passed, null)
  }
  const harmless = { retry: { retries: 3 }, producer: { createPartitioner: undefined } }
  assert.equal(checkConfig('kafkajs', harmless).passed, true)
})

test('only a kafkaJS block without fields is empty, as in the client', () => {
  const matchesJava = (kafkaJS) => checkConfig('confluent-kafka-javascript', { kafkaJS }).passed
  assert.deepEqual([{}, undefined, null].map(matchesJava), [false, false, false])
  assert.deepEqual([{ clientId: undefined }, { clientId: 'shop' }].map(matchesJava), [true, true])
})

test('splitKeys does not pass without records, or with ids in two encodings', () => {
  const ids = Array.from({ length: 40 }, (_, at) => 100 + at)
  const both = ids.flatMap((id) => [String(id), Buffer.of(0, 0, 0, id)])
  const observed = both.map((_, at) => at % 12)
  const found = splitKeys(both, observed, 12)
  assert.deepEqual([found.splitKeys, found.passed], [0, false])
  assert.equal(splitKeys([], 6).passed, null)
  assert.equal(splitKeys(['a'], [0], 6).passed, true)
})

test('a delete is undecided until timestamps order it', () => {
  const tombstones = [false, true]
  const open = splitKeys(['a', 'a'], [2, 0], 6, { tombstones })
  assert.deepEqual([open.undeadKeys, open.undecidedKeys], [0, 1])
  const decided = splitKeys(['a', 'a'], [2, 0], 6, { tombstones, timestamps: [1, 2] })
  assert.deepEqual([decided.undeadKeys, decided.undecidedKeys], [1, 0])
})

test('members are in the order of the document, in camelCase', () => {
  assert.deepEqual(Object.keys(splitKeys(['a'], [0], 6)), [
    'schema',
    'partitions',
    'records',
    'nullKeyRecords',
    'sampled',
    'misplacedRecords',
    'keys',
    'splitKeys',
    'undeadKeys',
    'undecidedKeys',
    'twoEncodings',
    'twoSpellings',
    'splitInnerKeys',
    'passed',
    'split',
  ])
  const text = JSON.stringify(identify(keys, java, 12))
  assert.ok(!/"\w+_\w+":/.test(text), text)
})

test('events are objects, whose fields may be of any type', () => {
  const events = function* () {
    for (let n = 0; n < 3000; n++) {
      yield { at: new Date(1796006766324 + n), user: { id: BigInt(n % 300) }, tags: ['a'] }
    }
  }
  const found = chooseKey(events())
  assert.deepEqual(found.keys.map((key) => [key.fields, key.verdict]), [
    [['user.id'], 'good'],
    [['at'], 'poor'],
  ])
  assert.equal(found.partitions, 12)
  assert.equal(chooseKey(events(), 6, { keys: [['user.id', 'at']] }).keys[0].distinctKeys, 3000)
})

test('chooseKey rates the load with the named partitioner', () => {
  const events = Array.from({ length: 1200 }, (_, n) => ({ site: `dc-${(n % 16) + 1}` }))
  assert.equal(chooseKey(events, 3, { keys: ['site'] }).partitioner, 'java')
  const choice = chooseKey(events, 3, 'librdkafka', { keys: ['site'] })
  assert.equal(choice.partitioner, 'librdkafka:consistent_random')
  // CRC-32 puts 10 of the 16 sites on one partition.
  assert.equal(choice.keys[0].skew, (10 * 3) / 16)
})

test('spread refuses observed partitions that contradict a named partitioner', () => {
  const users = ['user-1', 'user-3']
  assert.equal(spread(users, 6, 'java', { observed: [2, 5] }).records, 2)
  assert.equal(spread(users, 6, { observed: [0, 0] }).perPartition[0].records, 2)
  assert.throws(() => spread(users, 6, 'java', { observed: [2, 0] }), /plan --to-partitioner java/)
})

test('labels and rules keep their names', () => {
  const labels = keys.map((_, at) => (at % 2 ? '__proto__' : 'web_app'))
  const [part] = identify(keys, java, 12, { labels }).parts
  assert.deepEqual(Object.entries(part.labels), [['__proto__', 20], ['web_app', 20]])
  const several = identify(keys.slice(0, 3), java.slice(0, 3), 12)
  for (const { partitions } of several.decidingKeys) assert.ok('murmur2' in partitions)
})

test('any iterables give the same answer', () => {
  const expected = identify(keys, java, 12)
  assert.equal(expected.parts[0].candidates[0].rule, 'murmur2')
  function* each(values) {
    yield* values
  }
  for (const given of [
    [new Set(keys), java],
    [each(keys), each(java)],
    [keys.map((key) => Buffer.from(key)), Int32Array.from(java)],
    [keys, Float64Array.from(java)],
  ]) {
    assert.deepEqual(identify(...given, 12), expected)
  }
  const offsets = BigInt64Array.from(keys, (_, at) => BigInt(at))
  const timestamps = keys.map(() => 1796006766463n)
  const [{ spans }] = identify(keys, java, 12, { offsets, timestamps }).parts
  assert.equal(spans[0].first.timestamp, 1796006766463)
})

test('many batches are read to their end', () => {
  const count = 100_000
  const many = Array.from({ length: count }, (_, n) => `user-${n % 1000}`)
  const found = spread(many, 12, 'java', { weights: new Uint8Array(count).fill(2) })
  assert.deepEqual([found.rows, found.records, found.keys], [count, 2 * count, 1000])
})

test('null and undefined are null keys, and mean unknown in other columns', () => {
  const found = splitKeys(['a', null, undefined], [1, 2, 3], 6, {
    offsets: [null, undefined, 5],
    tombstones: [true, null, undefined],
  })
  assert.deepEqual([found.records, found.nullKeyRecords], [3, 2])
})

test('errors of user code are not changed', () => {
  const thrown = new Error('of the iterable')
  function* failing() {
    yield 'user-1'
    throw thrown
  }
  const getter = Object.defineProperty(['user-1'], 0, {
    get() {
      throw thrown
    },
  })
  for (const ask of [
    () => identify(failing(), java, 12),
    () => identify(getter, [1], 12),
    () => splitKeys(['a'], failing(), 12),
    () => spread(getter, 12),
    () => plan({ partitions: 12, to: 24, keys: failing() }),
    () => compare([{ name: 'a', keys: getter, observed: [1], partitions: 12 }]),
  ]) {
    assert.throws(ask, (error) => error === thrown)
  }
})

const topic = { name: 'orders', keys: ['a'], observed: [1], partitions: 6 }

test('the error for an invalid value has its index', () => {
  const refused = [
    [() => identify(['a'], [1, 2], 6), 'input', 'observed must have one value per key (1), got 2'],
    [
      () => identify(['a'], [1], 6, { weights: [] }),
      'input',
      'weights must have one value per key (1), got 0',
    ],
    [
      () => identify(['a', 42], [1, 2], 6),
      'key_type',
      'keys[1] must be a string, a Uint8Array, null or undefined, got number: ' +
        "use the option keyFormat: 'long' for Java Longs, or 'utf8' for text",
    ],
    [
      () => identify(['a', 'b\ud800'], [1, 2], 6),
      'key_type',
      'keys[1] must be text without lone surrogates, got "\\ud800" at index 1',
    ],
    [() => identify('abc', [1, 2, 3], 6), 'key_type', 'keys must be an iterable, got string'],
    [() => identify({}, [1], 6), 'key_type', 'keys must be an iterable, got object'],
    [() => spread(new Map([['guest', 600]]), 6), 'key_type', /^a Map is not a list: .*weights: map.values/],
    [() => identify(['a'], 1, 6), 'key_type', 'observed must be an iterable, got number'],
    [
      () => identify(['a', 'b'], [1, 6], 6),
      'input',
      'keys[1]: partition must be an integer below 6 (the partition count), got 6',
    ],
    ...[NaN, 1.7, -1, 2 ** 32 + 1].map((wrong) => [
      () => identify(['a'], [wrong], 6),
      'key_range',
      `observed[0] must be an integer from 0 to 2147483647, got ${wrong}`,
    ]),
    [() => identify(['a'], ['1'], 6), 'key_type', 'observed[0] must be a number, got string'],
    [
      () => splitKeys(['a'], [1], 6, { weights: [-1] }),
      'key_range',
      'weights[0] must be an integer from 0 to 9007199254740991, got -1',
    ],
    [
      () => splitKeys(['a'], [1], 6, { tombstones: [0] }),
      'key_type',
      'tombstones[0] must be a boolean or null, got number',
    ],
    [
      () => identify(['a'], [1], 6, { labels: [5] }),
      'key_type',
      'labels[0] must be a string, got number',
    ],
    [
      () => splitKeys(['a'], [1], 6, { offsets: [0.5] }),
      'key_range',
      'offsets[0] as a number must be an integer from -9007199254740991 to ' +
        '9007199254740991, got 0.5',
    ],
    [() => identify(['a'], [1], 6, 5), 'key_type', 'options must be an object, got number'],
    [() => spread(['a'], 6, 'java', { unassigned: 'x' }), 'input', /^unassigned: .*, got "x"$/],
    [() => spread(['a'], 6, 'java', { top: -1 }), 'key_range', /^top must be an integer/],
    [() => verify(['a'], [1], 6, 'java', { maxMismatch: 'x' }), 'input', /^maxMismatch must .* x$/],
    [() => identify(['a'], [1], 6, { keyMemory: 64 }), 'input', /^keyMemory 64 means 64 bytes/],
    [() => verify(['a'], [1], 6, 'java', { maxMismatch: 1.5 }), 'input', /got 1\.5$/],
    [() => verify(['a'], [1], 6, 'java', { since: 'x' }), 'input', /^time must be/],
    [
      () => verify(['a'], [1], 6, 'java', { since: new Date('x') }),
      'key_type',
      'since must be a Date, milliseconds since 1970, or text like 2026-11-30T02:10:08Z, got object',
    ],
    [() => verify(['a'], [1], 6, 'java', { history: '8,12' }), 'input', /history|count/],
    [() => verify(['a'], [1], 6, 'java', { only: [null] }), 'key_type', /^only\[0\] must be/],
    [() => verify(['a'], [1], 6, 'jaba'), 'unknown_partitioner', /^unknown partitioner/],
    [() => verify(['a'], [1], 6, 5), 'unknown_partitioner', /must be a string, got number$/],
    [() => compare([topic]), 'input', 'at least 2 topics are needed to compare, got 1'],
    [() => compare([topic, 5]), 'key_type', 'topics[1] must be an object, got number'],
    [() => compare([{ ...topic, name: 5 }, topic]), 'key_type', /^topics\[0\]\.name must be/],
    [() => compare([topic, { ...topic, keys: [5] }]), 'key_type', /^orders\.keys\[0\] must be/],
    [() => plan(6, 8), 'key_type', /one object, as in plan\(\{ partitions: 6, to: 8, keys \}\)/],
    [() => plan(6, 8, { keys: ['a'] }), 'key_type', /since plan takes one object, as in plan\(/],
    [() => plan(), 'partition_count', /got undefined$/],
    [() => plan({ partitions: 6, to: 0 }), 'partition_count', /got 0$/],
    [() => plan({ partitions: 6, to: 8, weights: [1] }), 'key_type', /^keys must be an iterable, got undefined$/],
    [() => chooseKey(5), 'key_type', 'events must be an iterable, got number'],
    [() => chooseKey(['a']), 'input', 'events[0]: event must be an object of fields, got "a"'],
    [() => chooseKey([{ a: 1 }], 0), 'partition_count', /got 0$/],
    [() => chooseKey([{ a: 1 }], 6, { keys: ['b'] }), 'input', /^events: there is no field b; .*: a$/],
    [() => chooseKey([{ a: 1 }], 6, { keys: [5] }), 'key_type', /^keys\[0\] must be/],
    [() => splitKeys([{ id: 'a', partition: 1 }], 6), 'key_type', /^records must have a key, got one with id,partition$/],
    [() => identify([{ key: 'a', partition: 1 }], '6'), 'partition_count', /^partition count must be an integer .* got a string$/],
    [() => chooseKey([{ a: 'x' }], 6, { weight: 'a' }), 'input', /integer from 0 to \d+, got x$/],
    [() => keysFor(6, 'java', { each: 0 }), 'key_range', /^each must be an integer from 1 to/],
    [() => plan({ partitions: 6 }), 'input', /^to or toPartitioner must be given$/],
    [() => keysFor(6, 'java', { partition: 6 }), 'input', /below 6|6/],
    [() => keysFor(6, 'java', { partition: [1.5] }), 'key_range', /^partition must be/],
    [() => probeKeys(1.7), 'partition_count', /got 1\.7$/],
    [() => checkConfig('kafkajz'), 'unknown_client', /did you mean kafkajs\?$/],
    [() => checkConfig('java', [5]), 'key_type', 'settings[0] must be a string, got number'],
  ]
  for (const [ask, code, message] of refused) {
    assert.throws(ask, (error) => {
      assert.ok(error instanceof (code === 'key_type' ? TypeError : Error), String(ask))
      assert.equal(error.code, code, `${ask}: ${error.message}`)
      if (typeof message === 'string') assert.equal(error.message, message)
      else assert.match(error.message, message)
      return true
    })
  }
  assert.ok(refused.length >= 35, `only ${refused.length} refusals`)
})

test('a misspelled option is refused by every function', () => {
  const asks = {
    identify: (wrong) => identify(['a'], [1], 6, wrong),
    splitKeys: (wrong) => splitKeys(['a'], [1], 6, wrong),
    verify: (wrong) => verify(['a'], [1], 6, 'java', wrong),
    spread: (wrong) => spread(['a'], 6, 'java', wrong),
    compare: (wrong) => compare([topic, topic], wrong),
    plan: (wrong) => plan({ partitions: 6, to: 8, ...wrong }),
    explain: (wrong) => explain('a', 6, wrong),
    chooseKey: (wrong) => chooseKey([{ a: 1 }], 6, wrong),
    keysFor: (wrong) => keysFor(6, 'java', wrong),
  }
  for (const [name, ask] of Object.entries(asks)) {
    ask({})
    assert.throws(() => ask({ maxMissmatch: 1 }), {
      name: 'TypeError',
      code: 'key_type',
      message: /^options must be an object of \w+.*, got one with "maxMissmatch"$/,
    }, name)
  }
})

test('records can be given as they are, also with the text of kafkajs', () => {
  const records = keys.map((key, at) => ({
    topic: 'orders',
    key: Buffer.from(key),
    partition: java[at],
    offset: String(at),
    timestamp: String(1000 + at),
    value: at % 2 ? null : Buffer.from('v'),
  }))
  const log = {
    offsets: keys.map((_, at) => at),
    timestamps: keys.map((_, at) => 1000 + at),
    tombstones: keys.map((_, at) => at % 2 === 1),
  }
  assert.deepEqual(identify(records, 12), identify(keys, java, 12, log))
  assert.deepEqual(splitKeys(records, 6 * 2), splitKeys(keys, java, 12, log))
  const { tombstones, ...times } = log
  const since = new Date(1010)
  assert.deepEqual(
    verify(records, 12, 'librdkafka', { since }),
    verify(keys, java, 12, 'librdkafka', { ...times, since: 1010 }),
  )
  assert.equal(verify(records, 12, undefined, { since }).records, 30)
  assert.throws(() => identify(['a'], 6), { code: 'input', message: /a record has no partition/ })
})

test('the partitioner can be left out before the options', () => {
  assert.deepEqual(spread(keys, 12, { top: 1 }), spread(keys, 12, 'java', { top: 1 }))
  assert.deepEqual(keysFor(6, { partition: 5 }), keysFor(6, 'java', { partition: 5 }))
  const checked = verify(keys, java, 12, 'java', { minKeys: 41 })
  assert.equal(checked.passed, null)
  assert.deepEqual(verify(keys, java, 12, { minKeys: 41 }), checked)
  const records = keys.map((key, at) => ({ key, partition: java[at] }))
  assert.deepEqual(verify(records, 12, { minKeys: 41 }), checked)
  assert.throws(() => spread(keys, 12, { topp: 1 }), { code: 'key_type' })
})

test('numbers are keys in the format that is said', () => {
  const numbers = Array.from({ length: 40 }, (_, n) => 300 + n)
  const longs = numbers.map(key.long)
  const observed = longs.map((it) => partition(it, 12))
  const named = (keys, more) => ['a', 'b'].map((name) => ({ name, keys, observed, partitions: 12, ...more }))
  for (const ask of [
    (keys, more) => identify(keys, observed, 12, more),
    (keys, more) => splitKeys(keys, observed, 12, more),
    (keys, more) => verify(keys, observed, 12, 'java', { ...more, only: keys.slice(0, 9) }),
    (keys, more) => spread(keys, 12, 'java', more),
    (keys, more) => plan({ partitions: 12, to: 24, keys, ...more }),
    (keys, more) => compare(named(keys, more)),
    (keys, more) => explain(keys[0], 12, more).keyHex,
  ]) {
    assert.deepEqual(ask(numbers, { keyFormat: 'long' }), ask(longs, {}))
    assert.deepEqual(ask(numbers.map(String), { keyFormat: 'long' }), ask(longs, {}))
  }
  assert.equal(spread([42, '42', 42n, null], 6, 'java', { keyFormat: 'utf8' }).keys, 1)
})

test('settings are texts, or an object', () => {
  const expected = checkConfig('librdkafka', ['partitioner=murmur2_random', 'linger.ms=5'])
  assert.deepEqual(
    checkConfig('librdkafka', { partitioner: 'murmur2_random', 'linger.ms': 5 }),
    expected,
  )
  assert.equal(expected.like.partitioner, 'java')
  assert.equal(checkConfig('librdkafka', { partitioner: 'murmur2 ' }).settings[0].effect, 'refused')
  assert.deepEqual(checkConfig('librdkafka'), checkConfig('librdkafka', []))
})

test('keyMemory limits the keys', () => {
  const keys = Array.from({ length: 5000 }, (_, number) => `user-${number}`)
  const observed = keys.map((key) => partition(key, 12))
  const topic = { name: 'orders', keys, observed, partitions: 12 }
  for (const keyMemory of [undefined, '64K', 65536]) {
    const isSmall = keyMemory !== undefined
    for (const check of [identify, splitKeys, verify]) {
      assert.equal(Boolean(check(keys, observed, 12, { keyMemory }).keysEstimated), isSmall)
    }
    assert.equal(compare([topic, topic], { keyMemory }).topics[0].sampled, isSmall)
    assert.equal(plan({ partitions: 12, to: 24, keys, keyMemory }).sampled, isSmall)
    assert.equal(spread(keys, 12, { keyMemory }).keysExact, !isSmall)
  }
})

test('a result with 300,000 split keys fits in a heap of 256 MB', () => {
  const program = `
    function* column(value) { for (let n = 0; n < 600_000; n++) yield value(n) }
    const { splitKeys } = require(${JSON.stringify(createRequire(import.meta.url).resolve('copartition'))})
    const result = splitKeys(column((n) => 'user-' + (n >> 1)), column((n) => n & 1), 12)
    process.stdout.write(String(result.split.length))`
  const printed = execFileSync(process.execPath, ['--max-old-space-size=256', '-e', program])
  assert.equal(String(printed), '300000')
})

test('labels keep their names, and the fields beside them are in camelCase', () => {
  const keys = Array.from({ length: 200 }, (_, n) => `user-${n}`)
  const observed = keys.map((key) => copartition.partition(key, 12))
  const result = identify(keys, observed, 12, { labels: keys.map((_, n) => (n % 2 ? 'a_b' : 'labels')) })
  assert.deepEqual(result.parts[0].labels, { a_b: 100, labels: 100 })
  assert.doesNotMatch(JSON.stringify(result).replaceAll('"a_b"', ''), /_\w+":/)
})
