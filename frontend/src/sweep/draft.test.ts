/** Tests the title, the seeds and the axes of a draft. */
import { expect, it, vi } from 'vitest'
import { ApiError } from '../wire/api'
import { sweepsApi } from './api'
import { asSweep, pathsOf } from './document'
import { Draft } from './draft.svelte.js'
import type { SweepField } from './fields'
import { addGoal, setGoal } from './goal/editing'
import { restoreDraft, saveDraft } from './savedDraft'

it('a revised sweep keeps its title for more seeds, but not for another metric', () => {
  const base = { topology: { kind: 'line', n: 3 }, protocol: { name: 'psvr' }, duration_s: 9 }
  const draft = new Draft()
  draft.revise(
    asSweep({ name: 'Who delivers?', base, axes: [], repetitions: 5, metrics: ['delivery_ratio'] }),
  )
  draft.repetitions = 10
  expect(draft.document).toMatchObject({ name: 'Who delivers?', repetitions: 10 })
  draft.lead('bytes')
  expect(draft.document?.name).toBe('How much do runs differ in bytes sent?')
})

const BASE = { topology: { kind: 'line', n: 3 }, protocol: { name: 'psvr' }, duration_s: 9 }
const LOSS = { path: 'radio.loss', values: [0, 0.1] }
function copied(axes: object[]): Draft {
  const draft = new Draft()
  draft.copyDocument(asSweep({ name: 'Copied', base: BASE, axes, repetitions: 5, metrics: ['bytes'] }))
  return draft
}

it('a copied title goes with its question, and a typed title stays', () => {
  const draft = copied([{ path: 'topology', values: [BASE.topology] }, LOSS])
  expect(draft.name).toBe('Copied')
  draft.lead('air_time_s')
  expect(draft.document?.name).toBe('How does loss change air time?')
  draft.name = 'Mine'
  draft.remove(LOSS.path)
  expect(draft.name).toBe('Mine')
  const other = copied([])
  other.reset()
  expect(other.name).toBe('')
})

it('the own question keeps nothing of a copied sweep', () => {
  const draft = copied([LOSS])
  draft.openOwn()
  expect([draft.name, draft.axes, draft.metrics, draft.repetitions]).toEqual(['', [], [], 60])
  expect(draft.scenario.ofThisRun).toBe(true)
})

it.each([-3, 0, 2.5, null, 1e7])('%s seeds give no runs', (seeds) => {
  const draft = copied([LOSS])
  draft.repetitions = seeds
  expect([draft.runs, draft.ready]).toEqual([0, false])
})

it('a zipped axis loses whole rows, and gets them back', () => {
  const whole = { zip: [{ path: 'protocol', values: ['a', 'b'], labels: ['A', 'B'] }, LOSS] }
  const draft = copied([whole])
  draft.narrow(whole, [false, true])
  expect(draft.axes).toEqual([
    {
      zip: [
        { path: 'protocol', values: ['b'], labels: ['B'] },
        { ...LOSS, values: [0.1] },
      ],
    },
  ])
  draft.narrow(whole, [true, true])
  expect(draft.axes).toEqual([whole])
})

it('fields that are chosen before the server answers are all tried, and the sweep waits for them', async () => {
  vi.spyOn(sweepsApi, 'values')
    .mockResolvedValueOnce({ problems: ['unfit', 'unfit'] })
    .mockResolvedValue({ problems: [null, null] })
  const options = ['x', 'y'].map((value) => ({ value, label: value }))
  const draft = copied([])
  const added = ['a', 'b', 'b', 'c'].map((path) =>
    draft.toggle({ path, kind: 'options', options } as SweepField),
  )
  expect(draft.ready).toBe(false)
  await Promise.all(added)
  expect([pathsOf(draft.axes), draft.refusal?.path, draft.ready]).toEqual([['b', 'c'], 'a', true])
})

it('the form writes only the times that the user types, and a cleared time is automatic again', () => {
  const base = { topology: BASE.topology, protocol: BASE.protocol, workload: { publishers: 2 }, events: [] }
  const draft = new Draft()
  draft.copyDocument(asSweep({ base, axes: [LOSS], repetitions: 5 }))
  expect([draft.document?.base, draft.ready]).toEqual([base, true])
  draft.scenario.chooseTime('duration_s', 900)
  draft.scenario.chooseTime('workload.rate_per_s', 0.1)
  expect(draft.document?.base).toEqual({
    ...base,
    duration_s: 900,
    workload: { publishers: 2, rate_per_s: 0.1 },
  })
  draft.scenario.chooseTime('duration_s', null)
  draft.scenario.chooseTime('workload.rate_per_s', null)
  expect(draft.document?.base).toEqual(base)
})

it('runs whose automatic rates differ share the lowest rate, until their axis is removed', async () => {
  const base = { topology: BASE.topology, protocol: BASE.protocol, workload: {}, events: [] }
  const draft = new Draft()
  draft.copyDocument(asSweep({ base, axes: [{ path: 'radio.kind', values: ['ideal', 'lora'] }] }))
  const problem = { path: 'base.workload.rate_per_s', value: '', allowed: '', message: 'missing' }
  vi.spyOn(sweepsApi, 'estimate').mockRejectedValue(new ApiError(422, problem))
  vi.spyOn(sweepsApi, 'automatic').mockResolvedValue({
    values: { 'workload.rate_per_s': [0.01] },
    ignored: {},
  })
  draft.requestEstimate(draft.document!)
  await expect.poll(() => draft.document?.base['workload'], { timeout: 10_000 }).toEqual({ rate_per_s: 0.01 })
  expect(draft.problem).toBeNull()
  draft.remove('radio.kind')
  expect(draft.document?.base).toEqual(base)
})

it('says that a removed metric is replaced', () => {
  const draft = copied([])
  expect(draft.metricNote).toBe('')
  draft.metrics = ['messages']
  expect(draft.metricNote).toContain('“messages”, which was removed')
})

it('the publications that probe a fault move with it, and other traffic stays', () => {
  const fault = { t: 40, do: 'fail-node', node: '1' } as const
  const moved = (times: number[], workload?: object) => {
    const events = [fault, ...times.map((t) => ({ t, do: 'publish', node: '0', channel: 'a' }))]
    const base = { topology: BASE.topology, protocol: BASE.protocol, events, workload }
    const draft = new Draft()
    draft.copyDocument(asSweep({ name: '', base, axes: [], repetitions: 5, metrics: [] }))
    draft.scenario.chooseFault(0, fault, 100)
    return draft.base
  }
  expect(moved([40.5, 41.5])?.events?.map(({ t }) => t)).toEqual([100, 100.5, 101.5])
  expect(moved([30, 50])?.events?.map(({ t }) => t)).toEqual([100, 30, 50])
  expect(moved([], { publications: 'periodic-at-once' })).toMatchObject({
    workload: { start_s: 100 },
    warmup_s: 100,
  })
  expect(moved([], { publications: 'periodic' })).not.toHaveProperty('workload.start_s')
})

it('runs the JSON text that it shows, and nothing while that text cannot be read', () => {
  const draft = copied([LOSS])
  draft.json.text = JSON.stringify({ base: BASE, axes: [], repetitions: 7 })
  expect([draft.runs, draft.ready]).toEqual([7, true])
  const mistyped = [
    { goal: { choose: 1 } },
    { repetitions: '10' },
    { first_seed: '2' },
    { metrics: 'bytes' },
  ].map((fields) => JSON.stringify({ base: BASE, ...fields }))
  for (const text of ['{"base": ', '{"base": {}}', ...mistyped]) {
    draft.json.text = text
    expect([draft.json.text, draft.ready]).toEqual([text, false])
  }
  draft.repetitions = 8
  expect([JSON.parse(draft.json.text).repetitions, draft.ready]).toEqual([8, true])
})

function stubStorage(): void {
  const stored = new Map<string, string>()
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => stored.get(key),
    setItem: (key: string, text: string) => stored.set(key, text),
    removeItem: (key: string) => stored.delete(key),
  })
}

it('the saved draft does not replace a copy that was opened after the reload', () => {
  stubStorage()
  saveDraft(copied([]))
  const opened = copied([LOSS])
  restoreDraft(opened)
  vi.unstubAllGlobals()
  expect(opened.axes).toEqual([LOSS])
})

it('survives a reload, with its title and with text that cannot be read', () => {
  stubStorage()
  const [before, after] = [copied([LOSS]), new Draft()]
  before.name = 'Mine'
  addGoal(before)
  before.json.text = '{"half'
  saveDraft(before)
  restoreDraft(after)
  vi.unstubAllGlobals()
  expect(after.document).toEqual(before.document)
  expect([after.json.text, after.unfolded]).toEqual(['{"half', 'json'])
})

it('keeps and edits the factor of a multiple', () => {
  const [lease, forget] = ['protocol.params.lease_s', 'protocol.params.forget_s']
  const zip = (values: number[], times: number) => [
    {
      zip: [
        { path: lease, values },
        { path: forget, times },
      ],
    },
  ]
  const draft = copied(zip([2, 4], 3))
  expect(draft.runs).toBe(10)
  draft.change({ path: lease, values: [1, 2, 4] })
  expect(draft.document?.axes).toEqual(zip([1, 2, 4], 3))
  draft.multiply(forget, 4)
  expect(draft.document?.axes).toEqual(zip([1, 2, 4], 4))
})

it('gives a goal the seeds that it needs, and drops it with its choices', () => {
  const draft = copied([LOSS])
  addGoal(draft)
  const goal = { minimise: 'bytes', bounds: [], choose: [LOSS.path] }
  expect(draft.document).toMatchObject({ goal, repetitions: 30 })
  expect(asSweep({ base: BASE, goal }).repetitions).toBe(30)
  setGoal(draft, { ...goal, bounds: [{ metric: 'healed_s', at_most: 15, share: 0.95 }] })
  expect(draft.repetitions).toBe(52)
  expect(draft.fragment).toContain('at_most.healed_s=15')
  draft.remove(LOSS.path)
  expect(draft.document).not.toHaveProperty('goal')
})

it('puts both conditions into one storm, whose axes follow it when the events change', () => {
  const draft = new Draft()
  const subscribe = { t: 4, do: 'subscribe', node: '1' }
  draft.copyDocument(asSweep({ base: { ...BASE, events: [subscribe] }, axes: [], repetitions: 2 }))
  draft.axes = ['link_flaps_per_s', 'churn_per_s'].map((name) => ({
    path: `events.1.${name}`,
    values: [0, 1],
  }))
  expect(draft.base?.events).toEqual([subscribe, { t: 4, do: 'storm', link_flaps_per_s: 0, churn_per_s: 0 }])
  draft.scenario.eventless = true
  expect(pathsOf(draft.axes)).toEqual(['events.0.link_flaps_per_s', 'events.0.churn_per_s'])
  draft.axes = []
  expect(draft.base?.events).toEqual([])
})
