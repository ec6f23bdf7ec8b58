/** Tests what a result carries over to the sweep that it starts, and when it gives up its socket. */
import { afterEach, expect, it, vi } from 'vitest'
import { sweepPage } from '../state/sweepPage.svelte'
import { api } from '../wire/api'
import { CLOSE, type Job } from '../wire/messages.gen'
import { sweepsApi } from './api'
import { dimensionsOf } from './dimensionsFixture'
import { parseGoal } from './goal/goalUrl'
import { Result } from './result.svelte.js'
import { whyEmpty } from './resultText'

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
  vi.spyOn(sweepsApi, 'names').mockResolvedValue({ axes: dimensionsOf(DOCUMENT.axes), measures: {} })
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
  expect(result.rerun.moreSeeds).toBe(30)
  result.setGoal({ ...GOAL, bounds: [{ ...GOAL.bounds[0]!, share: 0.95 }] })
  expect(result.rerun.moreSeeds).toBe(52)
  result.setGoal(GOAL)
  result.draft.axes = [...result.draft.axes, { path: 'topology.n', values: [3, 4] }]
  await result.rerun.addSeeds()
  expect(parseGoal(new URLSearchParams(sweepPage.chart))).toEqual(GOAL)
})

it('a finished sweep whose summary has not arrived does not claim to simulate', () =>
  expect(whyEmpty({ state: 'done', done: 20 } as Job)[0]).toBe('Loading the results'))

it('the address names an owner’s goal that its readers would not get', async () => {
  const { address } = await opened(undefined, GOAL)
  expect(parseGoal(new URLSearchParams(address.split('#')[1]))).toEqual(GOAL)
})

it('more seeds count only the runs that the server does not have in any sweep', async () => {
  const { rerun } = await opened()
  const estimate = vi.spyOn(sweepsApi, 'estimate').mockResolvedValue({ kept_runs: 27 } as never)
  rerun.requestKept()
  expect(rerun.moreRuns).toBe('')
  await vi.advanceTimersByTimeAsync(1000)
  expect(estimate.mock.calls).toMatchObject([[{ repetitions: 20 }, {}, false]])
  expect(rerun.moreRuns).toBe('13 more runs')
})

it('a cancelled sweep is followed while other owners resume and delete it', async () => {
  const result = await opened()
  const socket = { close: vi.fn<() => void>() } as unknown as WebSocket
  vi.spyOn(sweepsApi, 'live').mockReturnValue('ws://localhost')
  vi.stubGlobal('WebSocket', new Proxy(Object, { construct: () => socket }))
  result.retry()
  for (const [state, done] of [
    ['cancelled', 4],
    ['cancelled', 6],
    ['running', 9],
  ] as const) {
    socket.onmessage?.({ data: JSON.stringify({ ...result.job, state, done }) } as MessageEvent)
    expect(result.job).toMatchObject({ state, done })
  }
  socket.onclose?.({ code: CLOSE.UNKNOWN_SESSION } as CloseEvent)
  expect([result.missing, result.problem?.allowed]).toEqual([true, ''])
})

it('a finished sweep does not keep reconnecting', async () => {
  const sockets = vi.fn<() => void>()
  expect((await opened(sockets)).offline).toBe(false)
  expect(sockets.mock.calls.length).toBeLessThan(3)
})
