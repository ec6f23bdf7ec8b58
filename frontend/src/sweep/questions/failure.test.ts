/** Tests when the question "Which failure hurts most?" is offered, and the sweep that it builds. */
import { describe, expect, it } from 'vitest'
import type { Scenario } from '../../run/scenario'
import { range } from '../../util/lists'
import type { Protocol } from '../../wire/messages.gen'
import type { ListAxis } from '../document'
import { failureAxisOf } from '../failures/axis'
import { failureQuestion, whyNoFailures } from './failure'
import { illustrationOf } from './illustration'
import type { Situation } from './situation'
import { situationOf } from './situationFixture'

const star = (n: number, fields: Partial<Scenario> = {}, declared: Partial<Protocol> = {}): Situation =>
  situationOf(
    range(n).map(String),
    range(n - 1).map((v) => [0, v + 1]),
    fields,
    declared,
  )
const LOSSY = { radio: { kind: 'ideal', loss: 0.1 } }
const JOINS = { events: [{ t: 1, do: 'add-node' as const, id: '1' }] }
const FRAGILE = { overlays: { brokers: {} }, weaknesses: { 'link-fails': '' } } as unknown as Protocol

describe('the question about failures', () => {
  it.each<[string, Situation]>([
    ['', star(2)],
    ['', star(300)],
    ['', star(5, {}, FRAGILE)],
    ['this network has more than 300 nodes', star(301)],
    ['this network is too large for a quick answer', star(101, {}, { compiled: false })],
    ['this network has no links', star(1)],
    ['this network has only one node at the start of the run', star(2, JOINS)],
    ['the nodes of this run move', star(5, { mobility: { kind: 'waypoint' } })],
    ['the nodes of this run come and go', star(5, { events: [{ do: 'storm', joins_per_s: 1 } as never] })],
    ['Flooding delivers no publications', star(5, {}, { services: [] })],
    ['this radio loses frames, which can cause a message storm in Flooding', star(5, LOSSY, FRAGILE)],
  ])('gives the reason "%s" for not being offered', (reason, situation) =>
    expect(whyNoFailures(situation)).toBe(reason),
  )

  it.each<[Partial<Scenario>, number]>([
    [{}, 2],
    [LOSSY, 10],
    [{ radio: { kind: 'lora' } }, 10],
    [{ events: [{ t: 1, do: 'set-loss', loss: 0.5 }] }, 2],
  ])('with %j has %i seeds', (fields, seeds) =>
    expect(failureQuestion(star(5, fields)).document.repetitions).toBe(seeds),
  )

  it('fails the nodes that exist at the start, before the first publication', () => {
    const publication = { t: 3, do: 'publish' as const, node: '2', channel: 'c' }
    const { document, notes } = failureQuestion(star(5, { events: [...JOINS.events, publication] }))
    expect(failureAxisOf(document)?.nodes).toEqual(['0', '2', '3', '4'])
    expect(notes.join()).toContain('changes during the run are left out')
    const [baseline, ...others] = document.base.events!
    const times = others.filter((event) => event.do === 'publish').map(({ t }) => t! - baseline!.t!)
    expect([times.length, Math.min(...times), Math.max(...times)]).toEqual([20, 0.5, 19.5])
    expect(illustrationOf(document, null).varied?.values).toEqual(['1 of 4'])
  })

  it('keeps the publishers of a workload', () => {
    const workload = { publishers: ['1', '2', '3'], subscribers: 2 }
    expect(failureQuestion(star(5, { workload })).document.base['workload']).toMatchObject(workload)
  })

  it.each([[1], [{ share: 0.2 }], ['role:sensor']])(
    "lists the run's own nodes for the choice %j, and begins with its seed",
    (choice) => {
      const workloadNodes = { publishers: ['4'], subscribers: ['2'] }
      const situation = star(5, { seed: 7, workload: { publishers: choice, subscribers: choice } })
      const { base, first_seed } = failureQuestion({ ...situation, workloadNodes }).document
      const nodes = (command: string) => [
        ...new Set(base.events?.filter((e) => e.do === command).map((e) => e.node)),
      ]
      expect({ publishers: nodes('publish'), subscribers: nodes('subscribe') }).toEqual(workloadNodes)
      expect(first_seed).toBe(7)
    },
  )

  it('says if it leaves out publishers', () => {
    const workloadNodes = { publishers: range(21).map(String), subscribers: ['2'] }
    const { notes } = failureQuestion({ ...star(30, { workload: { publishers: 21 } }), workloadNodes })
    expect(notes).toContain('Only the first 20 publishers publish.')
  })

  it.each([
    [['Town hall', 'Zürich'], true],
    [['same', 'same'], false],
    [['no failure', 'b'], false],
    [['a\nb', 'b'], false],
    [['a\u00a0b', 'b'], false],
    [['x'.repeat(101), 'b'], false],
  ])('labels the runs with the names %j only if the server accepts them', (names, isLabelled) => {
    const situation = star(2)
    situation.network.nameOf = (id) => names[Number(id)]!
    const { labels } = failureQuestion(situation).document.axes[0] as ListAxis
    expect(labels).toEqual(isLabelled ? ['no failure', ...names] : undefined)
  })

  it('shows the estimate first only if the sweep takes long', () =>
    expect([star(30, LOSSY), star(100), star(100, LOSSY)].map((one) => failureQuestion(one).isLong)).toEqual([
      false,
      false,
      true,
    ]))
})
