/** Tests the server check that precedes the start of a run. */
import { afterEach, describe, expect, it, vi } from 'vitest'
import type { Topology } from '../run/scenario'
import { nodesOf } from './checkLoad'
import { Preflight } from './preflight.svelte'
import type { Choice } from './preflight.svelte'

const { opening, closers, requests } = vi.hoisted(() => ({
  opening: { turn: 0 },
  closers: [] as (() => void)[],
  requests: [] as { seed: number; answer: () => void }[],
}))
vi.mock('svelte', () => ({ onDestroy: (close: () => void) => closers.push(close), untrack: vi.fn() }))
vi.mock('../state/open.svelte', () => ({ opening }))
vi.mock('../run/run.svelte', () => ({ run: {} }))
vi.mock('../wire/api', () => ({
  post: (body: unknown) => body,
  json: (_path: string, { scenario }: Choice) =>
    new Promise((resolve) => {
      const answer = (): void => resolve({ change: {}, warnings: [], problem: null })
      requests.push({ seed: scenario.seed!, answer })
    }),
}))

const choice = (seed: number): Choice => ({
  scenario: { version: 1, seed, topology: { kind: 'line', n: 3 }, protocol: { name: 'psvr' } },
  chosen: 'other',
})
/** Waits until exactly the requests with these seeds have been sent. */
const sent = (seeds: number[]): Promise<void> =>
  vi.waitFor(() => expect(requests.map(({ seed }) => seed)).toEqual(seeds), { interval: 1 })

afterEach(() => {
  closers.length = requests.length = 0
})

describe('starting a run while the server checks the scenario', () => {
  it('starts once after two clicks', async () => {
    const form = new Preflight(() => null)
    const starts = [form.confirm(choice(1)), form.confirm(choice(1))]
    expect(form.start.waiting).toBe(true)
    await sent([1])
    requests[0]!.answer()
    expect(await Promise.all(starts)).toEqual([null, choice(1).scenario])
    expect(form.start.waiting).toBe(false)
  })

  it.each([
    ['its form is closed', () => closers.forEach((close) => close())],
    ['another run is requested', () => opening.turn++],
  ])('is dropped when %s', async (_, interrupt) => {
    const form = new Preflight(() => null)
    const start = form.confirm(choice(1))
    await sent([1])
    interrupt()
    requests[0]!.answer()
    expect([await start, form.start.waiting]).toEqual([null, false])
  })

  it('keeps one request in flight, and then sends only the latest choice', async () => {
    const form = new Preflight(() => null)
    const first = form.confirm(choice(1))
    await sent([1])
    const later = [2, 3, 4].map((seed) => form.confirm(choice(seed)))
    await sent([1])
    requests[0]!.answer()
    await sent([1, 4])
    requests[1]!.answer()
    expect(await Promise.all([first, ...later])).toEqual([null, null, null, choice(4).scenario])
  })
})

it.each([
  [{ kind: 'geometric', n: 3000 }, 3000],
  [{ kind: 'geometric', groups: { a: 400, b: 200 } }, 600],
  [{ kind: 'grid', rows: 30, cols: 20 }, 600],
  [{ kind: 'zones', Z: 30 }, 900],
  [{ kind: 'explicit', nodes: [{ id: 'a' }, { id: 'b' }] }, 2],
])('the node count of %j is computed without building the network', (topology, nodes) =>
  expect(nodesOf(topology as Topology)).toBe(nodes),
)
