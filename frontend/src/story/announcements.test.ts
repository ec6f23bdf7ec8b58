/** Tests the timing of announcements for screen readers. */

import { afterEach, expect, it, vi } from 'vitest'
import { announcements } from './announcements'

afterEach(() => void vi.useRealTimers())

it('an announcement is withdrawn when it is outdated, even if nothing follows it', () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  let held = ''
  const announce = announcements((text) => (held = text))
  const after = (ms: number): string => {
    vi.advanceTimersByTime(ms)
    return held
  }
  const endMiss = announce('miss', () => 'Node a missed it.')
  expect([after(699), after(1)]).toEqual(['', 'Node a missed it.'])
  endMiss()
  const endCut = announce('cut', () => 'You cut e–c.')
  expect([after(0), after(3999), after(1)]).toEqual(['', '', 'You cut e–c.'])
  endCut()
  announce('undone at once', () => 'You cut d–b.')()
  announce('', () => 'A routine publication arrived.')
  expect(after(10_000)).toBe('')
})
