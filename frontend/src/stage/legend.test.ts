/** Compares the legend with the shapes that the map paints, for every kind of drawing and at every size. */
import { afterEach, describe, expect, it, vi } from 'vitest'
import { LiveFlood } from '../air/map/live'
import { FakeBrowser } from '../canvas/browserFixture'
import { iconOf } from '../canvas/glyphs'
import { TopologyView } from '../canvas/map'
import { apart } from '../canvas/overlay/curve'
import { SvgContext } from '../canvas/svg'
import { readTheme } from '../canvas/theme'
import { drawingOf } from '../preview/drawing'
import { createFlights, createState, FLAG, LINK, pushFlight } from '../run/model'
import { previewOutcomeOf } from '../run/publicationFixture'
import type { Run } from '../run/run.svelte'
import { worldOf } from '../run/worldFixture'
import { isMinor, legendOf } from '../state/legend'
import { range } from '../util/lists'
import { sketchOfStep } from '../why/marks'
import type { Air, PreviewOutcome, Why, WhyStep } from '../wire/messages.gen'
import { paintedOn } from './paintedFixture'

afterEach(() => vi.unstubAllGlobals())

/** The symbol that a person sees for each entry of the legend. */
const SEEN: Record<string, string[]> = {
  subscriber: ['black node'],
  'subscriber, got the publication': ['pink node'],
  'does not subscribe': ['hollow node'],
  publisher: ['publisher'],
  'subscriber, missed it': ['hollow subscriber', 'black badge'],
  'subscriber, would miss it': ['hollow subscriber', 'black badge'],
  'subscriber, would get it': ['pink halo'],
  decides: ['blue ring'],
  sent: ['arcs'],
  'sent, in this order': ['arcs', 'ordinal'],
  'would send': ['arcs'],
  'would send, in this order': ['arcs', 'ordinal'],
  'first copy': ['arrow'],
  // These arrows differ only in their width, which has its own test.
  'on the route': [],
  'lost copy': ['amber arrow'],
  'would be lost': ['amber arrow'],
  'lost in a collision': ['collision sign'],
  'on the air, nominal range': ['rings'],
  route: ['pink line'],
  'the route so far': ['pink line'],
  'the route it would take': ['dashed pink line'],
  'no copy sent': ['amber gap'],
  link: ['grey link'],
}

/**
 * The nodes form a grid of five columns or more. The publication passes along 0, 1, 2 and 3 to node 4, which stays silent.
 * Subscriber 2 sends it, subscriber 4 is silent, and subscriber 9 misses it. Node 6 is silent too, and node 7 loses a copy.
 */
const SUBSCRIBERS = [2, 4, 9]
const SENDERS = [0, 1, 2, 3]
const AIR: Air = {
  number: 1,
  t: 1,
  node: 0,
  has_air_time: true,
  capture_db: 6,
  frames: SENDERS.map((v) => ({
    sender: v,
    to: -1,
    start: v + 1,
    end: v + 2,
    message: 'PUB',
    is_other: false,
    retry: 0,
    fragment: 0,
  })),
  receptions: SENDERS.map((v) => ({ frame: v, t: v + 2, first: v === 1 ? [2, 6] : [v + 1], again: [] })),
  losses: [
    {
      frame: 2,
      sender: 2,
      node: 7,
      t: 4,
      reason: 'collision',
      is_final: true,
      dbm: null,
      locked_on: -1,
      rivals: [],
    },
  ],
  waits: [],
  silences: [4, 6].map((node) => ({ node, t: 5, frame: 3, reason: '' })),
  left_out: 0,
}

function stageOf(n: number, names = range(n).map(String), subscribers = SUBSCRIBERS) {
  const browser = new FakeBrowser()
  browser.resize(1200, 640)
  const columns = n > 30 ? 20 : 5
  // Two nodes of the middle size are close together, as in a random network, so that the nodes become small symbols.
  const x = Float32Array.from(range(n), (v) => (n > 10 && v === n - 1 ? columns - 1.9 : v % columns))
  const y = Float32Array.from(range(n), (v) => Math.floor(v / columns))
  const links = [...range(n - 1).map((v) => [v, v + 1] as const), [4, 9] as const]
  const world = worldOf(range(n).map(String), links, { names, x, y, range_m: 1.5 })
  const [state, flights] = [createState(n, world.m), createFlights(64)]
  state.link.fill(LINK.forth | LINK.back | LINK.acceptedForth | LINK.acceptedBack)
  for (const v of subscribers) state.flags[v]! |= FLAG.subscriber
  // An earlier publication leaves no mark.
  state.flags[8]! |= FLAG.publisher
  const view = new TopologyView(browser.element())
  view.setWorld(world)
  view.setState(state)
  view.setFlights(flights, [{ name: 'PUB', shape: 'publication' }])
  view.setPlaying(false)
  view.paths.publish(0, 1, 1)
  view.paths.choose(1)
  for (const v of [2, 4]) view.paths.deliver(v, 1)
  const shown = {
    world,
    model: { world, state },
    indexOf: (id: string) => world.ids.indexOf(id),
    name: String,
  } as unknown as Run
  function paint(): ReturnType<typeof paintedOn> {
    for (browser.wall of [1000, 2000, 3000]) view.frame(9)
    return paintedOn(view, n)
  }
  return { browser, view, flights, shown, paint }
}
type Stage = ReturnType<typeof stageOf>

function preview({ view, shown }: Stage, air: Air | null): void {
  const hops = SENDERS.map((v) => ({
    t: v,
    sender: v,
    receiver: v + 1,
    from_pos: -1,
    to_pos: -1,
    kind: 0,
    lost: '',
    on_route: true,
  }))
  const outcome = { ...previewOutcomeOf({ arrived: ['2', '4'], missed: ['9'] }), node: '0', hops, air }
  view.setSketch(drawingOf(shown, outcome as unknown as PreviewOutcome, [], true).sketch)
}

function explain({ view, shown }: Stage, air: Air | null): void {
  const step = { kind: 'omitted', t: 5, title: '', nodes: ['4', '3'], link: ['4', '9'] } as WhyStep
  const why = {
    node: '0',
    t: 1,
    air,
    failed_nodes: [],
    hops: SENDERS.map((v) => ({
      sender: `${v}`,
      receiver: `${v + 1}`,
      start: v,
      end: v + 1,
      outcome: 'delivered',
      parent: v ? v - 1 : null,
    })),
    rows: [
      { node: '9', state: 'missed', kind: 'withheld', t: null, way: SENDERS },
      { node: '2', state: 'arrived', t: 2, way: [0, 1] },
    ],
    cause: { node: '4', t: 5, also: [], steps: [step], belief: null },
  } as unknown as Why
  view.setSketch(sketchOfStep({ shown, why, row: why.rows[0], step, t: 5, isThen: true, lit: undefined }))
}

const DRAWINGS: Record<string, (stage: Stage) => void> = {
  'a flood'({ view }) {
    view.broadcasts = new LiveFlood(view, {
      airs: [AIR],
      broadcast: new Set([1]),
      controls: new Set(),
      isPlaying: false,
    })
    view.setStates([[9, 'missed']])
  },
  'a route'({ view, flights }) {
    for (const v of SENDERS) pushFlight(flights, v + 1, 1, v, v + 1, -1, -1, 1, 0)
    view.setStates([[9, 'missed']])
  },
  'a previewed flood': (stage) => preview(stage, AIR),
  'a previewed route': (stage) => preview(stage, null),
  'Why? for a flood': (stage) => explain(stage, AIR),
  'Why? for a route': (stage) => explain(stage, null),
}

describe.each([10, 30, 200])('on %i nodes', (n) => {
  it.each(Object.keys(DRAWINGS))('%s has the same symbols, and the legend lists exactly these', (name) => {
    const stage = stageOf(n)
    DRAWINGS[name]!(stage)
    const { symbols } = stage.paint()
    const at = (...names: string[]): Set<number> =>
      new Set(names.flatMap((one) => [...(symbols.get(one) ?? [])]))
    expect(stage.view.scene!.font > 0, 'the names are inside the nodes').toBe(n === 10)
    expect(at('black node', 'pink node')).toEqual(new Set([2, 4]))
    expect(at('publisher')).toEqual(new Set([0]))
    expect(at('hollow node').size).toBe(n - SUBSCRIBERS.length - 1)
    expect([at('hollow subscriber'), at('black badge')]).toEqual([new Set([9]), new Set([9])])
    expect(at('arcs')).toEqual(new Set(name.includes('flood') ? SENDERS : []))

    const texts = legendOf([[stage.view, stage.shown]]).map(([, text]) => text)
    const ofNodes = texts.filter((text) => /subscrib|publisher/.test(text))
    expect(texts.slice(0, ofNodes.length)).toEqual(ofNodes)
    const listed = texts.flatMap((text) => SEEN[text] ?? text)
    const expected =
      name === 'a previewed flood' ? listed.map((one) => (one === 'arrow' ? 'dashed arrow' : one)) : listed
    // A black node inside a halo belongs to the entry of that halo.
    for (const v of at('pink halo')) symbols.get('black node')?.delete(v)
    if (!symbols.get('black node')?.size) symbols.delete('black node')
    expect(expected.toSorted()).toEqual([...symbols.keys()].sort())
  })

  // Nodes 1, 2 and 3 pass the publication on. The route of Why? goes on to the silent node 4.
  it.each([
    ['a flood', 3, false],
    ['a previewed flood', 3, false],
    ['Why? for a flood', 4, true],
  ])('%s has %i wide arrows, and the legend says if they mark a route', (name, wide, isRoute) => {
    const stage = stageOf(n)
    DRAWINGS[name]!(stage)
    stage.paint()
    const ctx = new SvgContext(1200, 640)
    stage.view.draw(ctx as unknown as CanvasRenderingContext2D)
    const strong = new RegExp(
      `d="((?:M[^A-Z"]*Q[^A-Z"]*)+)" fill="none" stroke="${readTheme(null).color.pub}"`,
    )
    expect(strong.exec(ctx.finish(''))?.[1]!.match(/Q/g)).toHaveLength(wide)
    expect(legendOf([[stage.view, stage.shown]]).some(([, text]) => text === 'on the route')).toBe(isRoute)
  })

  it('Why? writes "waits" and "silent" only beside the nodes that it mentions', () => {
    const stage = stageOf(n)
    const waits = (): number => stage.paint().texts.filter((text) => text === 'waits').length
    stage.view.name(
      [],
      [3, 5, 8].map((v) => ({ at: [v], text: 'waits', isActivity: true })),
    )
    expect(waits()).toBe(3)
    explain(stage, AIR)
    expect(waits()).toBe(1)
    expect(stage.paint().texts).not.toContain('silent')
  })

  it.each([1200, 390])('Why? names the nodes that it mentions on a map of %i px', (width) => {
    const stage = stageOf(n)
    stage.browser.resize(width, 400)
    explain(stage, AIR)
    const words = stage.paint().texts.flatMap((text) => text.split(' '))
    expect(words).toEqual(expect.arrayContaining(['0', '3', '4', '9']))
  })

  it("the publisher's icon has its arrowhead beside the node if the node has a name inside", () => {
    const { view, paint } = stageOf(n)
    paint()
    const [icon] = view.legend().find(([, text]) => text === 'publisher')!
    expect(icon).toBe(n === 10 ? 'named-publisher' : 'publisher')
  })

  it.each([
    ['a switched-off node', [1], [], ['dangling']],
    ['a cut link', [], [5], ['dead']],
    ['both failures', [1], [5], ['dead', 'dangling']],
  ])('the legend has the dashed links of %s', (_, nodes, links, icons) => {
    const { view, shown, paint } = stageOf(n)
    const { state } = shown.model
    for (const v of nodes) state.flags[v] = 0
    for (const k of links) state.link[k] = 0
    view.setState(state)
    paint()
    const dashed = view.legend().filter(([icon]) => icon === 'dead' || icon === 'dangling')
    expect(dashed.map(([icon]) => icon)).toEqual(icons)
  })

  it.each([
    ['switched off', 0, 'failed'],
    ['corrupted', FLAG.alive | FLAG.corrupted, 'corrupted'],
  ])('the icon of "%s" has a corner mark only if the node has its name inside', (text, flags, symbol) => {
    const { view, shown, paint } = stageOf(n)
    const { state } = shown.model
    state.flags[6] = flags
    view.setState(state)
    paint()
    expect(view.legend().filter(([, own]) => own === text)).toEqual([
      [n === 10 ? `named-${symbol}` : symbol, text],
    ])
  })

  it('a publisher that subscribes is filled, in the legend too', () => {
    const { view, paint } = stageOf(n, undefined, [0])
    const { symbols } = paint()
    expect([symbols.get('black node'), symbols.get('publisher')]).toEqual([new Set([0]), new Set([0])])
    const entries = view.legend().filter(([, text]) => /^publisher|^subscriber$/.test(text))
    expect(entries.map(([icon, text]) => [text, iconOf(icon).parts[0]!.fill])).toEqual(
      n === 10
        ? [
            ['subscriber', 'ink'],
            ['publisher', 'paper'],
          ]
        : [['publisher, also subscribes', 'ink']],
    )
  })

  it('only a subscriber that has missed the publication has the black badge', () => {
    const { view, shown, paint } = stageOf(n, undefined, [3, 5, 6, 7, 8, 9])
    view.setStates([
      [3, 'arrived'],
      [5, 'on-its-way'],
      [6, 'kept'],
      [7, 'out-of-reach'],
      [9, 'missed'],
    ])
    const { symbols } = paint()
    expect(symbols.get('hollow subscriber')).toEqual(new Set([5, 6, 7, 9]))
    expect([symbols.get('black badge'), symbols.get('black node')]).toEqual([new Set([9]), new Set([8])])
    expect(
      legendOf([[view, shown]])
        .map(([icon]) => icon)
        .slice(0, 6),
    ).toEqual(['delivered', 'missed', 'on-its-way', 'kept', 'out-of-reach', 'subscriber'])
  })

  it('after a fault, the map has amber and labels, and the row of the legend has few entries', () => {
    const stage = stageOf(n)
    const { view, shown, paint } = stage
    const { state } = shown.model
    DRAWINGS['a route']!(stage)
    state.link[5] = LINK.acceptedForth | LINK.acceptedBack
    for (const v of range(n)) state.flags[v]! |= FLAG.wrong(v === 5 || v === 6 ? 0 : 2)
    view.setState(state)
    view.setLossy([{ a: 7, b: 8, loss: 0.5, back: 0.5, until_s: null }])
    const { symbols, texts } = paint()
    expect(symbols.get('amber disc')).toEqual(new Set([5, 6]))
    expect(texts).toEqual(expect.arrayContaining(['failed', '5 and 6 still use it', 'loses 50 %']))
    expect(legendOf([[view, shown]]).flatMap((entry) => (isMinor(entry) ? [] : [entry[0]]))).toEqual([
      'wrong',
      'delivered',
      'missed',
      'route',
      'dead',
      'lossy-link',
      'shortcut',
    ])
  })

  it('messages that have arrived do not linger over a preview at a high speed', () => {
    const stage = stageOf(n)
    const { view } = stage
    DRAWINGS['a route']!(stage)
    stage.paint()
    view.setPlaying(true)
    view.frame(6, 100)
    expect(view.messages()).toHaveLength(SENDERS.length)
    preview(stage, null)
    view.frame(6, 100)
    expect(view.messages()).toEqual([])
  })

  it('messages stay outside the nodes that they leave and reach', () => {
    const { view, flights, paint } = stageOf(n)
    view.setFlights(flights, [{ name: 'SUB', shape: 'subscription' }])
    for (const start of [8.001, 8.999]) pushFlight(flights, start, 1, 5, 6, -1, -1, -1, 0)
    paint()
    const gaps = view.messages().flatMap((at) => [5, 6].map((v) => apart(at, view.screenOf(v))))
    expect(gaps).toHaveLength(4)
    expect(Math.min(...gaps)).toBeGreaterThan(view.scene!.r + 2)
  })
})

it('has hollow nodes and arcs where the nodes have their smallest size', () => {
  const stage = stageOf(1200)
  stage.browser.resize(600, 400)
  DRAWINGS['a flood']!(stage)
  const { symbols } = stage.paint()
  expect(stage.view.scene!.r).toBeLessThan(1.6)
  expect([symbols.get('hollow node')?.size, symbols.get('pink node')]).toEqual([1196, new Set([2, 4])])
  expect(symbols.has('arcs')).toBe(true)
})

it('writes "subscriber" only if some node does not subscribe', () => {
  expect(stageOf(10).paint().texts).toContain('subscriber')
  expect(stageOf(10, undefined, range(10)).paint().texts).not.toContain('subscriber')
})

it('writes long names beside their nodes instead of shrinking them', () => {
  const names = [
    'tower',
    'mill',
    'farm',
    'school',
    'bakery',
    'church',
    'station',
    'harbour',
    'ferry',
    'forest',
  ]
  const { view, paint } = stageOf(10, names)
  expect(paint().texts).toEqual(expect.arrayContaining(names))
  expect(view.scene!.font).toBe(0)
})
