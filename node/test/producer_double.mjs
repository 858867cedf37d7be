// The parts of the real clients that a test double needs for `setPartitioner`.

import { EventEmitter } from 'node:events'

/**
 * Imitates how node-rdkafka's `Producer` calls its native client, as in lib/producer.js.
 * `nativeProduce` gets each record, and may return one of librdkafka's error codes.
 */
export class ProducerDouble extends EventEmitter {
  defaultPartition = -1
  connected = true

  constructor(nativeProduce) {
    super()
    this._client = {
      produce: (...record) => nativeProduce(...record) ?? 0,
      connect() {},
      disconnect: (done) => done(),
      beginTransaction: (done) => done(null),
      commitTransaction: (timeout, done) => done(null),
    }
  }

  isConnected() {
    return this.connected
  }

  produce(topic, partition, ...others) {
    if (!this.connected) throw new Error('Producer not connected')
    if (typeof topic !== 'string') throw new TypeError('"topic" must be a string')
    return this._errorWrap(
      this._client.produce(topic, partition ?? this.defaultPartition, ...others),
    )
  }

  _errorWrap(code) {
    if (code !== 0) throw Object.assign(new Error(`error ${code}`), { code })
    return true
  }

  connect() {
    this._client.connect()
  }

  disconnect(done) {
    this._client.disconnect(done)
  }

  beginTransaction(done) {
    this._client.beginTransaction(done)
  }

  commitTransaction(done) {
    this._client.commitTransaction(5_000, done)
  }
}
