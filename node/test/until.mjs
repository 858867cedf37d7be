// Lets a test wait for a condition, so that it does not depend on the speed of the machine.

import assert from 'node:assert/strict'
import { setImmediate } from 'node:timers/promises'

// The timeout is generous, because only a failing test waits this long.
const TIMEOUT_MS = 30_000

/**
 * Resolves when `condition()` returns true. It is checked once per turn of the event loop, after
 * the callbacks of settled promises have run.
 */
export async function until(condition) {
  const deadline = Date.now() + TIMEOUT_MS
  while (!condition()) {
    assert.ok(Date.now() < deadline, `this never became true: ${condition}`)
    await setImmediate()
  }
}
