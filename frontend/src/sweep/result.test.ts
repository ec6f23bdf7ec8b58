/** Tests what a result carries over to the sweep that it starts, and when it gives up its socket. */
import { afterEach, expect, it, vi } from 'vitest'
import { sweepPage } from '../state/sweepPage.svelte'
import { api } from '../wire/api'
import { sweepsApi } from './api'
import { parseGoal } from './goal/goalUrl'
import { Result } from './result.svelte.js'

vi.mock('./runSession.svelte', () => ({ RunSession: vi.fn<() => void>() }))

const DOCUMENT = {
  base: { topology: { kind: 'line', n: 3 }, protocol: { name: 'psvr' }, duration_s: 9 },
  axes: [{ path: 'radio.loss', values: [0, 0.1] }],
  repetitions: 10,
  metrics: ['bytes', 'healed_s'],
}
const GOAL = {
  minimise: 'bytes',
  bounds: [{ metric: 'healed_s', at_most: 15, share: 0.9 }],
  choose: ['radio.loss'],
}

/** Opens a finished sweep on a server whose sockets cannot be opened. */
async function opened(sockets = vi.fn<() => void>(), ownGoal?: object): Promise<Result> {
  vi.useFakeTimers()
  const events = { addEventListener() {}, removeEventListener() {} }
  const globals = { ...events, document: events, location: new URL('http://localhost/sweep/a') }
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value)
  vi.spyOn(sweepsApi, 'live').mockImplementation(() => {
    sockets()
    throw new Error('refused')
  })
  const job = { id: 'a', state: 'done', runs: 20, done: 0, summary_version: 1, has_own_goal: !!ownGoal }
  for (const name of ['job', 'start'] as const) vi.spyOn(sweepsApi, name).mockResolvedValue(job as never)
  for (const name of ['serverProtocols', 'networks'] as const) vi.spyOn(api, name).mockResolvedValue([])
  vi.spyOn(api, 'schema').mockResolvedValue({})
  vi.spyOn(sweepsApi, 'document').mockResolvedValue({ ...DOCUMENT, goal: ownGoal })
  vi.spyOn(sweepsApi, 'summary').mockResolvedValue({ points: [] } as never)
  const result = new Result('a')
  await vi.advanceTimersByTimeAsync(60_000)
  return result
}

afterEach(() => {
  sweepPage.leave()
  vi.useRealTimers()
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

it('the visitor’s goal gets the seeds that it needs, and survives a further axis', async () => {
  const result = await opened()
  result.setGoal(GOAL)
  expect(result.rerun.moreSeeds).toBe(25)
  result.draft.axes = [...result.draft.axes, { path: 'topology.n', values: [3, 4] }]
  await result.rerun.addSeeds()
  expect(parseGoal(new URLSearchParams(sweepPage.chart))).toEqual(GOAL)
})

it('the address names an owner’s goal that its readers would not get', async () => {
  const { address } = await opened(undefined, GOAL)
  expect(parseGoal(new URLSearchParams(address.split('#')[1]))).toEqual(GOAL)
})

it('a further value counts only the runs that the server does not keep', async () => {
  const { draft, rerun } = await opened()
  draft.axes = [{ path: 'radio.loss', values: [0, 0.1, 0.2] }]
  expect(rerun.moreRuns).toBe('')
  draft.estimate = { kept_runs: 20 } as never
  expect(rerun.moreRuns).toBe('40 more runs')
})

it('a finished sweep does not keep reconnecting', async () => {
  const sockets = vi.fn<() => void>()
  expect((await opened(sockets)).offline).toBe(false)
  expect(sockets.mock.calls.length).toBeLessThan(3)
})
