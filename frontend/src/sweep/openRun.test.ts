/** Tests at which moment a run of a sweep is opened. */
import { expect, it, vi } from 'vitest'
import type { SweepRun } from '../wire/messages.gen'
import { openRun } from './openRun'
import type { Result } from './result.svelte'

const { beginAt } = vi.hoisted(() => ({ beginAt: vi.fn() }))
vi.mock('../state/open.svelte', () => ({ opening: { beginAt } }))
vi.mock('../state/sweepPage.svelte', () => ({ sweepPage: {} }))
vi.mock('./api', () => ({ sweepsApi: {} }))

const document = { version: 1, topology: { kind: 'line', n: 3 }, protocol: { name: 'psvr' }, duration_s: 60 }

it.each([
  [30, 28],
  [1.5, 0],
  [null, 0],
])('opens a run whose worst moment is at %s s at %s s, with its digest', async (worst_s, from_s) => {
  const result = { attempt: (action: () => Promise<void>) => action() } as Result
  await openRun(result, { document, digest: 'abc', seed: 1, worst_s } as unknown as SweepRun)
  expect(beginAt.mock.lastCall?.slice(1, 3)).toEqual([from_s, 'abc'])
})
