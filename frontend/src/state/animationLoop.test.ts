/** Tests how the animation loop handles errors. */

import { afterEach, expect, it, vi } from 'vitest'
import { onTick } from './animationLoop'

vi.mock('../run/run.svelte', () => ({ run: { tick: () => undefined } }))
vi.mock('../run/session.svelte', () => ({ session: { clock: { tick: (wall: number) => wall } } }))
afterEach(() => void vi.unstubAllGlobals())

it('the loop keeps calling a callback that has thrown, and reports each series of errors once', () => {
  const frames: FrameRequestCallback[] = []
  const reported: Error[] = []
  vi.stubGlobal('requestAnimationFrame', (frame: FrameRequestCallback) => frames.push(frame))
  vi.stubGlobal('reportError', (error: Error) => reported.push(error))
  const [painted, others]: [number[], number[]] = [[], []]
  onTick((now) => {
    if ([2, 3, 5].includes(now)) throw new Error(`at ${now}`)
    painted.push(now)
  })
  onTick((now) => others.push(now))
  for (let second = 1; second <= 6; second++) frames.shift()!(1000 * second)
  expect(painted).toEqual([1, 4, 6])
  expect(others).toEqual([1, 2, 3, 4, 5, 6])
  expect(reported.map(({ message }) => message)).toEqual(['at 2', 'at 5'])
})
