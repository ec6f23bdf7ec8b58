/** Tests the entries and addresses that the web UI writes to the browser's history. */

import { describe, expect, it } from 'vitest'
import { Entries, addressOf, type Place } from './places'
import { addressKey, readAddress, readSweepPath } from './url'
import { readView } from './view'

const RUN: Place = {
  run: 'a',
  from: '',
  link: '',
  view: readView(''),
  edited: false,
  introduction: false,
  lesson: null,
  editing: false,
  drawing: false,
  why: null,
  sweep: null,
  chart: '',
}
const lesson = (name: string, step = 1, result: string | null = null) => ({ name, step, result })

/** States that a user tells apart. Each has a second form, whose differences do not count as navigation. */
const PLACES: Record<string, [Partial<Place>, Partial<Place>]> = {
  introduction: [{ introduction: true }, { run: 'z' }],
  run: [{ from: '#s1.x' }, { from: '', link: 's1.y', view: readView('view=ring&node=a'), editing: true }],
  'another run': [{ run: 'b', from: '/s/abc' }, { from: '' }],
  'edited run': [{ run: 'e', edited: true }, { run: 'f' }],
  lessons: [{ lesson: 'all' }, { editing: true }],
  'step 1': [{ lesson: lesson('leases') }, { run: 'z' }],
  'step 2': [{ lesson: lesson('leases', 2) }, { run: 'z' }],
  exercise: [{ lesson: lesson('flooding') }, { run: 'e', edited: true }],
  why: [{ why: 0 }, { from: '#watch.b' }],
  'sweep form': [{ sweep: { id: null } }, { run: 'z' }],
  sweep: [{ sweep: { id: 'abc' } }, { chart: 'run=3' }],
  goal: [{ sweep: { id: 'abc' }, chart: 'minimise=bytes' }, { chart: 'chart=lines&minimise=bytes' }],
}
const NAMES = Object.keys(PLACES)
const placeOf = (name: string, varied = false): Place => ({
  ...RUN,
  ...PLACES[name]?.[0],
  ...(varied ? PLACES[name]?.[1] : {}),
})

/** A tab's session history, as the HTML standard describes it, with the web UI's `Entries` on top. */
class Tab {
  states: Place[] = []
  at = 0
  readonly entries: Entries

  constructor(framed = false) {
    const history = {
      pushState: (state: Place) => void this.states.splice(++this.at, Infinity, state),
      replaceState: (state: Place) => void (this.states[this.at] = state),
    }
    this.entries = new Entries(history, '/', framed)
    this.entries.record(placeOf('introduction'))
  }

  go(by: number): void {
    const state = this.states[this.at + by]
    if (!state) return
    this.at += by
    this.entries.arrived(state)
    this.entries.record(state)
  }
}

/** What the user expects: a list of names, and a position in it. */
interface Expected {
  names: string[]
  at: number
}
type Step = [label: string, apply: (tab: Tab, expected: Expected) => void]

function visit(expected: Expected, name: string): void {
  if (expected.names[expected.at] !== name) expected.names.splice(++expected.at, Infinity, name)
}

const STEPS: Step[] = [
  ...NAMES.map((name): Step => [
    `open ${name}`,
    (tab, expected) => {
      tab.entries.acted()
      tab.entries.record(placeOf(name))
      visit(expected, name)
    },
  ]),
  [
    'an action with two effects',
    (tab, expected) => {
      tab.entries.acted()
      tab.entries.record({ ...RUN, run: 'on the way' })
      tab.entries.record(placeOf('another run'))
      expected.names.splice(++expected.at, Infinity, 'another run')
    },
  ],
  [
    'a minor change',
    (tab, { names, at }) => {
      tab.entries.acted()
      tab.entries.record(placeOf(names[at] ?? '', true))
    },
  ],
  ...[-1, 1].map((by): Step => [
    by < 0 ? 'Back' : 'Forward',
    (tab, expected) => {
      tab.go(by)
      if (expected.names[expected.at + by]) expected.at += by
    },
  ]),
  [
    'Back by key, to a place that redirects',
    (tab, expected) => {
      if (expected.at === 0) return
      tab.entries.acted()
      tab.go(-1)
      tab.entries.record(placeOf('lessons'))
      expected.names[--expected.at] = 'lessons'
    },
  ],
]

function* sequences(length: number): Generator<Step[]> {
  if (length === 0) return yield []
  for (const rest of sequences(length - 1)) for (const step of STEPS) yield [...rest, step]
}

const NAME_OF = new Map(
  NAMES.flatMap((name) => [false, true].map((varied) => [JSON.stringify(placeOf(name, varied)), name])),
)

describe('the browser history', () => {
  it('has exactly the entries that the user expects, after every sequence of four steps', () => {
    const wrong: string[] = []
    let count = 0
    for (const steps of sequences(4)) {
      const tab = new Tab()
      const expected = { names: ['introduction'], at: 0 }
      for (const [, apply] of steps) apply(tab, expected)
      const names = tab.states.map((state) => NAME_OF.get(JSON.stringify(state)))
      if (`${names} ${tab.at}` !== `${expected.names} ${expected.at}`)
        wrong.push(steps.map(([label]) => label).join(', '))
      count++
    }
    expect(wrong.slice(0, 5)).toEqual([])
    expect(count).toBe(STEPS.length ** 4)
  })

  it('gets no entry from a web UI inside a frame', () => {
    for (const steps of sequences(2)) {
      const tab = new Tab(true)
      for (const [, apply] of steps) apply(tab, { names: ['introduction'], at: 0 })
      expect(tab.states).toHaveLength(1)
    }
  })

  it('has an entry for the network editor, which the run of the drawing replaces', () => {
    const tab = new Tab()
    for (const place of [RUN, { ...RUN, drawing: true }]) {
      tab.entries.acted()
      tab.entries.record(place)
    }
    expect(tab.states.slice(1)).toEqual([RUN, { ...RUN, drawing: true }])
    tab.entries.acted()
    tab.entries.record({ ...RUN, run: 'b', drawing: true })
    tab.entries.record({ ...RUN, run: 'b' })
    expect(tab.states.slice(1)).toEqual([RUN, { ...RUN, run: 'b' }])
  })

  it('is written with the next change after the browser has refused', () => {
    const written: Place[] = []
    let refuses = true
    const write = (place: Place): void => {
      if (refuses) throw new DOMException('too many calls', 'SecurityError')
      written.push(place)
    }
    const entries = new Entries({ pushState: write, replaceState: write }, '/', false)
    entries.record(RUN)
    refuses = false
    entries.record(RUN)
    expect(written).toEqual([RUN])
  })
})

describe('the address of a history entry', () => {
  const read = (place: Partial<Place>): URL => new URL(addressOf({ ...RUN, ...place }, '/'), 'http://host')

  it.each(['', '#s1.x', '#c1.x.s1.y', '/s/abc', '#watch.abc'])('is the link %j of its run', (from) => {
    const { pathname, hash } = read({ from, why: 3 })
    expect(addressKey(readAddress(pathname, hash))).toBe(from)
  })

  it.each([lesson('leases'), lesson('leases', 12), lesson('leases', 1, 's1.x')])(
    'names the lesson %j',
    (asked) => {
      const { pathname, hash } = read({ from: '/s/abc', lesson: asked })
      expect(readAddress(pathname, hash)).toEqual({ kind: 'lesson', ...asked })
    },
  )

  const view = readView('view=ring&node=e&then=play')

  it.each([
    [{ link: 's1.y' }, '/#s1.y&view=ring&node=e&then=play'],
    [{ link: 's1.y', from: '#s1.x' }, '/#s1.x&view=ring&node=e&then=play'],
    [{ from: '/s/abc' }, '/s/abc#view=ring&node=e&then=play'],
    [{ from: '#watch.abc' }, '/#watch.abc'],
    [{ link: 's1.y', introduction: true }, '/'],
    [{ link: 's1.y', lesson: lesson('leases') }, '/#lesson.leases'],
    [{ link: 's1.y', from: '#s1.x', lesson: 'all' as const }, '/#learn'],
    [{}, '/'],
  ])('%j with a view is %s', (place, address) => {
    expect(addressOf({ ...RUN, ...place, view }, '/')).toBe(address)
  })

  it('stays short if it would have more than 8,000 characters', () => {
    const lengthWith = (n: number): number => addressOf({ ...RUN, link: 'x'.repeat(n) }, '/').length
    expect([lengthWith(7_900), lengthWith(7_999)]).toEqual([7_902, 1])
  })

  it('names a sweep and its chart', () => {
    const { pathname, hash } = read({ sweep: { id: 'abc' }, chart: 'run=3', lesson: lesson('leases') })
    expect([readSweepPath(pathname), hash]).toEqual([{ id: 'abc' }, '#run=3'])
    expect(read({ sweep: { id: null }, from: '#s1.x' }).href).toBe('http://host/sweep')
  })
})
