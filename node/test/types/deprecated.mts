// A type-checking test that uses the package's deprecated types, functions, fields and options.
// It stands for users' existing programs, so it must keep compiling without changes to its code.

import * as copartition from 'copartition'
import type { Diagnosed, HashLuck, Moved, MovedSide, SpreadOut, WhoPlaced } from 'copartition'
import { createPartitioner, type Unkeyed } from 'copartition/kafkajs'

const columns: copartition.Columns = { labels: ['shop'] }
const options: copartition.MovesOptions = { partitions: 6, to: 12 }
const moved: Moved = copartition.moves(options)
const spread: SpreadOut = copartition.spread(['a'], 6, 'java', { unkeyed: 'round-robin' })
const java = new copartition.Partitioner('java', 6)
const unkeyed: Unkeyed = 'sticky'

export const side: MovedSide = moved.from
export const luck: HashLuck | null = spread.hashLuck
export const who: WhoPlaced | null = copartition.verify(['a'], [0], 6).elsewhere
export const diagnosed: Diagnosed = copartition.doctor('java')
export const texts: string[] = [java.missingKey, ...moved.checklist]
export const numbers: number[] = [
  copartition.split(['a'], [0], 6, columns).missingKeyRecords,
  java.countBatch(['a']).unkeyed,
]
export const create = createPartitioner('java', { unkeyed })
