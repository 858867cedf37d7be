// Compiled by `tsc --strict` beside the types of the clients on librdkafka, never run.

import confluent from '@confluentinc/kafka-javascript'
import { setPartitioner as setKafkaJSPartitioner } from 'copartition/confluent'
import { setPartitioner } from 'copartition/node-rdkafka'
import rdkafka from 'node-rdkafka'

const kafka = new confluent.KafkaJS.Kafka({ 'bootstrap.servers': 'a:1' })
const wrapped: confluent.KafkaJS.Producer = setKafkaJSPartitioner(kafka.producer(), 'java', {
  unassigned: 'error',
  refreshInterval: 1000,
})
void wrapped.send({ topic: 't', messages: [{ key: 'a', value: 'v' }] })

const own = new rdkafka.HighLevelProducer({ 'bootstrap.servers': 'a:1' })
const counted = setPartitioner(own, 'java', { refreshInterval: 1000 })
const same: rdkafka.HighLevelProducer = counted
const count: Promise<number> = counted.fetchPartitionCount('t')
const styled = setPartitioner(new confluent.Producer({ 'bootstrap.servers': 'a:1' }), 'java')
void [same, count, styled.fetchPartitionCount('t')]

const topics = { orders: 'java' }
void setPartitioner(own, { topics, unassigned: 'error' }).fetchPartitionCount('orders')
void setKafkaJSPartitioner(kafka.producer(), { topics }).connect()
const stream = rdkafka.Producer.createWriteStream({}, {}, { objectMode: true })
void setPartitioner(stream.producer, { topics }).fetchPartitionCount('orders')
setPartitioner(own, 'java').setKeySerializer(String)
// @ts-expect-error options without a name need topics
setPartitioner(own, { unassigned: 'error' })

// @ts-expect-error the first argument is a producer
setKafkaJSPartitioner(kafka, 'java')
// @ts-expect-error the first argument is a producer
setPartitioner('java', 'java')
