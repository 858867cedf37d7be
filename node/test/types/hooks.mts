// Compiled by `tsc --strict` beside the clients' own types, never run.

import { Producer, stringSerializers } from '@platformatic/kafka'
import { Partitioner } from 'copartition'
import { createPartitioner, type Options, type Unassigned } from 'copartition/kafkajs'
import { partitioner } from 'copartition/platformatic'
import { Kafka, type ICustomPartitioner, type ProducerConfig } from 'kafkajs'

const unassigned: Unassigned = 'sticky'
const options: Options = { unassigned }
const create: ICustomPartitioner = createPartitioner('java', options)
// @ts-expect-error a name is required
const uncalled: ProducerConfig = { createPartitioner }
new Kafka({ brokers: ['a:1'] }).producer({ createPartitioner: createPartitioner('sarama:hash') })
const kafka = new Kafka({ brokers: ['a:1'] })
const ordersProducer = kafka.producer({
  createPartitioner: createPartitioner('kafkajs', { topics: { orders: 'librdkafka' } }),
})
void [create, uncalled, ordersProducer]

const producer = new Producer({
  clientId: 'a',
  bootstrapBrokers: ['a:1'],
  serializers: stringSerializers,
  partitioner: partitioner('java', { unassigned: 'round_robin' }),
})
void producer.send({ messages: [{ topic: 't', key: 'a' }], partitioner: partitioner('java') })
const bytes = new Producer({ clientId: 'a', bootstrapBrokers: ['a:1'], partitioner: partitioner('java') })
void bytes.close()

// @ts-expect-error there is no such choice
createPartitioner('java', { unassigned: 'random' })
// @ts-expect-error there is no such option
createPartitioner('java', { refreshInterval: 1 })
// @ts-expect-error a name is text
partitioner(5)

export async function send(topic: string, partitions: number, key: string | null, keys: (string | null)[], value: string) {
  const producer = new Kafka({ brokers: ['a:1'] }).producer()
  const java = new Partitioner('java', partitions)
  const partition = java.partition(key)
  await producer.send({ topic, messages: [partition === null ? { key, value } : { key, value, partition }] })

  const placed = java.partitionBatch(keys)
  const messages = keys.map((key, i) => (placed[i] === null ? { key, value } : { key, value, partition: placed[i] }))
  await producer.send({ topic, messages })
}
