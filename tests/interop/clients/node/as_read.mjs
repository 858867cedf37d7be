// The lines that a drop-in program follows as it reads them, and what becomes of each. The
// arguments are [KIND] BOOTSTRAP TOPIC PARTITIONER UNASSIGNED, the protocol is in tests/README.md.

import { createInterface } from 'node:readline'
import { setTimeout } from 'node:timers/promises'

export const [bootstrap, defaultTopic, partitioner, unassigned] = process.argv.slice(-4)

export const kind = process.argv.at(-5)

/** How long a record is tried. */
export const giveUpMs = Number(process.env.GIVE_UP_MS ?? 120_000)

export const transactionalId = process.env.TRANSACTIONAL_ID

/** Whether the client keeps its own partitioner. */
export const own = partitioner === '-'

/** If set, the only topic whose partitioner is replaced. */
export const listedTopic = process.env.LISTED_TOPIC

/** Returns a drop-in's arguments. Only a hook needs `ownName`, the plain client's partitioner. */
export const dropInArguments = (ownName) =>
  listedTopic
    ? [...(ownName ? [ownName] : []), { unassigned, topics: { [listedTopic]: partitioner } }]
    : [partitioner, { unassigned }]

/** The settings of the clients on librdkafka. */
export const librdkafka = {
  'bootstrap.servers': bootstrap,
  'topic.metadata.refresh.interval.ms': 1000,
  'topic.metadata.propagation.max.ms': Math.floor(giveUpMs / 4),
  'reconnect.backoff.max.ms': 1000,
  'sticky.partitioning.linger.ms': 0,
  'max.in.flight': 1,
  log_level: 0,
  ...(transactionalId && { 'transactional.id': transactionalId }),
}

/** The key serializer of every client that takes one. */
export const serialize = (key) => key && Buffer.from(key.hex, 'hex')

console.error('started')

/** Calls a function until it succeeds, for as long as a record is tried. */
export async function retried(call, isRetriable = () => true) {
  const until = Date.now() + giveUpMs
  for (;;) {
    try {
      return await call()
    } catch (error) {
      if (!isRetriable(error) || Date.now() > until) throw error
      await setTimeout(500)
    }
  }
}

/**
 * Follows each line as it comes, with the client's `send`, `begin`, `commit`, `abort` and `close`.
 * `send` resolves with the record's `partition` and `offset`.
 *
 * If the client `queues` no records, its user must wait: for the previous record of the same key
 * or transaction, and for all records before a transaction ends or the producer closes.
 */
export async function follow(client) {
  const answers = []
  const lastOfKey = new Map()
  const waited = () => client.queues || Promise.all(answers)
  for await (const line of createInterface({ input: process.stdin })) {
    const { key, partition, value, topic = defaultTopic, do: action } = JSON.parse(line)
    const failed = (error) => say({ value, error: described(error) })
    if (action === 'echo') {
      say({ value })
    } else if (action) {
      await waited()
      await client[action]().then(() => say({ value }), failed)
    } else {
      const send = () =>
        client.send({
          topic,
          key: key === null ? null : { hex: key },
          partition: partition ?? undefined,
          value: Buffer.from(value),
        })
      const turn = transactionalId ?? `${topic} ${key ?? value}`
      const answer = (lastOfKey.get(turn)?.then(send) ?? send()).then(
        (sent) => say({ value, partition: sent.partition, offset: Number(sent.offset) }),
        failed,
      )
      if (!client.queues) lastOfKey.set(turn, answer)
      answers.push(answer)
    }
  }
  await waited()
  if (!process.env.NO_CLOSE) await client.close(Promise.all(answers))
}

const described = (error) => [error, ...(error.errors ?? []).slice(-1).map(described)].join(' ')

function say(fate) {
  process.stdout.write(`${JSON.stringify(fate)}\n`)
}
