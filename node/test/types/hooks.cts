// Compiled by `tsc --strict` without any client, never run: the hooks through `require`.

import copartition = require('copartition')
import confluent = require('copartition/confluent')
import kafkajs = require('copartition/kafkajs')
import rdkafka = require('copartition/node-rdkafka')
import platformatic = require('copartition/platformatic')

const partitionMetadata = [{ partitionId: 0, leader: 1 }]
const create: kafkajs.Partitioner = kafkajs.createPartitioner('java', { unassigned: 'sticky' })
const placed: number = create()({ topic: 't', partitionMetadata, message: { key: 'a' } })
const hook: platformatic.Partitioner = platformatic.partitioner('java')
const number: number = hook({ topic: 't' }, new Uint8Array(1), { metadata: undefined })
const options: confluent.RefreshingOptions = { refreshInterval: 1 }
kafkajs.createPartitioner('kafkajs', { topics: { orders: 'librdkafka' } })
// @ts-expect-error A topic's partitioner must be a name.
platformatic.partitioner('platformatic', { topics: { orders: undefined } })
const codeOf = (error: unknown): copartition.ErrorCode => (error as copartition.CopartitionError).code
// @ts-expect-error No error has this code.
void (codeOf(null) === 'unknown_partitoner')
void [placed, number, options]

interface ShopTopics {
  orders: string
  refunds?: string
}
declare const topics: ShopTopics
declare const producer: confluent.Producer & rdkafka.Producer
kafkajs.createPartitioner('kafkajs', { topics })
platformatic.partitioner('platformatic', { topics })
rdkafka.setPartitioner(producer, 'java', { topics })
rdkafka.setPartitioner<rdkafka.Producer>(producer, { topics: { orders: 'java' } })
// @ts-expect-error A list has no partitioners.
confluent.setPartitioner(producer, { topics: ['orders'] })
// @ts-expect-error A name is not a map.
confluent.setPartitioner(producer, { topics: 'orders' })
// @ts-expect-error A Map is not a plain object.
confluent.setPartitioner(producer, { topics: new Map([['orders', 'java']]) })
// @ts-expect-error A topic's partitioner must be a name.
confluent.setPartitioner(producer, { topics: { orders: 5 } })

confluent.setPartitioner(producer, { topics })
confluent.setPartitioner(producer, 'java', { topics })
void rdkafka.setPartitioner(producer, { topics }).fetchPartitionCount('orders')
void rdkafka.setPartitioner(producer, 'java').fetchPartitionCount('orders')
// @ts-expect-error A name is required.
kafkajs.createPartitioner()
// @ts-expect-error A name is required.
platformatic.partitioner(undefined)
// @ts-expect-error A name or topics is required.
confluent.setPartitioner(producer)
// @ts-expect-error A name or topics is required.
rdkafka.setPartitioner(producer, { unassigned: 'error' })

// This getter's result has whatever type the caller expects, as in the npm package `config`.
declare const config: { get<Value>(path: string): Value }
kafkajs.createPartitioner('java', config.get('options'))
kafkajs.createPartitioner('java', { topics: config.get('topics') })
platformatic.partitioner('java', config.get('options'))
confluent.setPartitioner(producer, config.get('partitioner'))
confluent.setPartitioner(producer, config.get('options'))
confluent.setPartitioner(producer, 'java', config.get('options'))
rdkafka.setPartitioner(producer, config.get('partitioner'))
rdkafka.setPartitioner(producer, 'java', config.get('options'))
rdkafka.setPartitioner(producer, config.get('options'))
rdkafka.setPartitioner(producer, { topics: config.get('topics') })
