// Lets a test control time.

import { requireDev } from './checkout.mjs'

const FakeTimers = requireDev('@sinonjs/fake-timers')

/**
 * Replaces `setTimeout`, `clearTimeout` and the globals named in `others` until the test `t` ends.
 * Returns a clock, whose `tick(milliseconds)` runs the timers that are then due.
 */
export function installFakeClock(t, others = []) {
  // A real timer may have started before the test, and must still be cleared.
  const clock = FakeTimers.install({
    toFake: ['setTimeout', 'clearTimeout', ...others],
    shouldClearNativeTimers: true,
  })
  t.after(() => clock.uninstall())
  return clock
}
