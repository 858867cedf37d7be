// A call that follows the habits of other tools gets an error that shows the call that works.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { keysFor, Partitioner, partition, settings } from 'copartition'
import { createPartitioner } from 'copartition/kafkajs'
import { partitioner } from 'copartition/platformatic'
import { requireDev } from './checkout.mjs'

const arrow = requireDev('apache-arrow')
const p = new Partitioner('java', 6)
const key = 'user-3'
const SCOPE = { createPartitioner, key, keysFor, p, Partitioner, partition, partitioner, settings }

/** Returns the value of the code that the error of `guess` ends with. */
function followAdvice(guess) {
  let advice
  assert.throws(guess, ({ message }) => {
    advice = /(?:as in|write) (.+)$/.exec(message)
    return advice !== null
  })
  return new Function(...Object.keys(SCOPE), `return ${advice[1]}`)(...Object.values(SCOPE))
}

test('a name in an object, or a number in its place', () => {
  assert.equal(
    followAdvice(() => partition(key, 6, { partitioner: 'sarama' })),
    2,
  )
  assert.equal(followAdvice(() => new Partitioner(6)).partitions, 6)
  assert.equal(followAdvice(() => keysFor(3, 6)).keys[0].partition, 3)
  assert.equal(followAdvice(() => settings('kafkajs', { like: 'java' })).like, 'java')
  assert.equal(typeof followAdvice(() => createPartitioner({ name: 'java' })), 'function')
  assert.equal(typeof followAdvice(() => partitioner({ name: 'java' })), 'function')
})

test('a method without its object', () => {
  assert.deepEqual([key].map(followAdvice(() => [key].map(p.partition))), [5])
  assert.deepEqual([key].map(followAdvice(() => [key].map(p.hash))), [p.hash(key)])
})

test('a column of decimals', () => {
  const decimals = arrow.vectorFromArray([null], new arrow.Decimal(0, 18, 128))
  assert.throws(() => p.partitionBatch(decimals), /Decimal.*: cast it to an integer/)
})
