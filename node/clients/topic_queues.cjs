'use strict'

// Waiting sends, in their order for each topic.

class TopicQueues {
  // The last send of each topic, as a promise that it is passed on.
  #last = new Map()

  // How many topics have waiting sends.
  get size() {
    return this.#last.size
  }

  isEmpty(topic) {
    return !this.#last.has(topic)
  }

  // Calls `handOver` with the count when it is known and all earlier sends are passed on. Resolves
  // to its result. After a failed send the next one continues.
  async inTurn(topic, count, handOver) {
    const turn = Promise.allSettled([count, this.#last.get(topic)]).then(([counted]) => {
      if (this.#last.get(topic) === turn) this.#last.delete(topic)
      if (counted.status === 'rejected') throw counted.reason
      // In an object, so that `await` does not wait for the delivery.
      return { delivered: handOver(counted.value) }
    })
    this.#last.set(topic, turn)
    return (await turn).delivered
  }

  // Resolves when all currently waiting sends are passed on or have failed.
  async empty() {
    await Promise.allSettled(this.#last.values())
  }
}

module.exports = { TopicQueues }
