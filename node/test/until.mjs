// Lets a test wait for a condition, so that it does not depend on the speed of the machine.

import assert from 'node:assert/strict'
import { setImmediate } from 'node:timers/promises'

// Only a test that fails waits this many milliseconds.
const GIVE_UP = 30_000

/**
 * Resolves when the condition holds. It is checked once per turn of the event loop, after the
 * callbacks of settled promises have run.
 */
export async function until(condition) {
  const deadline = Date.now() + GIVE_UP
  while (!condition()) {
    assert.ok(Date.now() < deadline, `this never became true: ${condition}`)
    await setImmediate()
  }
}
