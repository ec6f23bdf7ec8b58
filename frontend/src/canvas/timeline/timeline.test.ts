/** Tests the timeline's lanes, time window, axis, curves, marks and overview. */
import { describe, expect, it } from 'vitest'
import { createCurves, pushSample, type Mark } from '../../run/model'
import {
  clampWindow,
  firstAfter,
  following,
  runLength,
  timelineGeometry,
  stretched,
  tickLabel,
  tickSeconds,
} from './geometry'
import { humps, peakIn, valueAt } from './humps'
import { TimeWindow } from './timeWindow'
import { cluster, labelOf } from './marks'
import { Bins } from './overview'

describe('the lanes of the timeline', () => {
  const parts = { screen: 'wide', open: true, layers: 4, delivery: true, overview: true } as const

  it('are stacked without gaps', () => {
    const g = timelineGeometry(parts)
    const rows = [g.events, ...g.layers, g.delivery!, g.axis!, g.overview!]
    rows.slice(1).forEach((row, i) => expect(row.top).toBe(rows[i]!.top + rows[i]!.height))
    expect(g.height).toBe(g.overview!.top + g.overview!.height)
  })

  it('have deliveries and an overview only on request', () => {
    const g = timelineGeometry({ ...parts, delivery: false, overview: false })
    expect([g.delivery, g.overview]).toEqual([null, null])
  })

  it.each(['wide', 'flat', 'phone'] as const)(
    'keep the compact trace at one height for any number of runs on a %s screen',
    (screen) => {
      const traces = [0, 1, 4, 8].map((layers) => timelineGeometry({ ...parts, screen, open: false, layers }))
      expect(new Set(traces.map((g) => g.height)).size).toBe(1)
      expect(traces.map((g) => g.layers.length)).toEqual([1, 1, 4, 8])
      for (const { layers, top, bottom } of traces)
        layers.forEach((bar, i) => {
          expect(bar.top).toBeGreaterThanOrEqual(layers[i - 1]?.base ?? top)
          expect(bar.base).toBeLessThanOrEqual(bottom)
        })
    },
  )
})

describe('the window', () => {
  it('starts at 0 and then follows with a little of the future', () => {
    expect(following(5, 30)).toEqual({ from: 0, to: 30 })
    const w = following(100, 30)
    expect(w.to - w.from).toBe(30)
    expect(w.to - 100).toBeCloseTo(2.1)
  })

  it('stays inside the run', () => {
    expect(clampWindow({ from: -5, to: 5 }, 100)).toEqual({ from: 0, to: 10 })
    expect(clampWindow({ from: 95, to: 105 }, 100)).toEqual({ from: 90, to: 100 })
    expect(clampWindow({ from: 0, to: 500 }, 100)).toEqual({ from: 0, to: 100 })
  })

  it('keeps the time at the centre of a zoom fixed', () => {
    const w = stretched({ from: 10, to: 30 }, 15, 2)
    expect((15 - w.from) / (w.to - w.from)).toBeCloseTo(0.25)
  })
})

describe('the visible time window', () => {
  const at = (now: number): { l: TimeWindow; told: boolean[] } => {
    const told: boolean[] = []
    const l: TimeWindow = new TimeWindow(() => told.push(l.follows))
    l.furthest = 180 // the overview shows 200 s
    l.advance(now)
    l.zoom(now, 33 / (l.window.to - l.window.from))
    told.length = 0
    return { l, told }
  }

  it('shows the whole run for some minutes, and then its latest part', () => {
    const l = new TimeWindow(() => undefined)
    for (const now of [0, 33.5, 100, 270]) {
      l.advance(now)
      l.shift(5)
      expect([l.showsAll, l.moved]).toEqual([true, false])
    }
    l.advance(1000)
    expect([l.showsAll, l.moved]).toEqual([false, false])
    expect(l.window.to - l.window.from).toBeCloseTo(300)
  })

  it('grows further on a slow radio, and can still be moved to an early moment', () => {
    const l = new TimeWindow(() => undefined)
    l.timeScale = 50
    l.advance(10_000)
    expect(l.showsAll).toBe(true)
    l.advance(40_000)
    l.reveal(27)
    expect(l.window.from).toBeLessThanOrEqual(27)
  })

  it('returns to the whole run when it is zoomed far out, and then grows with the run again', () => {
    const { l } = at(100)
    l.shift(-30)
    expect([l.showsAll, l.moved]).toEqual([false, true])
    l.zoom(50, 10)
    l.advance(200)
    expect([l.showsAll, l.moved]).toEqual([true, false])
  })

  it('stops following the run when it is moved, and reports that once', () => {
    const { l, told } = at(100)
    l.shift(-30)
    expect([l.follows, told]).toEqual([false, [false]])
    const seen = l.window
    l.advance(110)
    expect(l.window).toEqual(seen)
  })

  it('follows the run again when it is moved back to the present', () => {
    const { l } = at(100)
    l.shift(-30)
    l.shift(30)
    expect(l.follows).toBe(true)
    l.advance(120)
    expect(l.window.to).toBeGreaterThan(120)
  })

  it('keeps the present at the same position when it is zoomed in while following', () => {
    const { l } = at(100)
    l.zoom(100, 0.5)
    expect(l.follows).toBe(true)
    expect(l.window.to - l.window.from).toBeCloseTo(16.5)
    expect((100 - l.window.from) / 16.5).toBeCloseTo(0.93)
  })

  it('is moved by dragging its middle on the overview, and resized by dragging an edge', () => {
    const { l } = at(100)
    l.look({ from: 20, to: 50 })
    l.drag(l.gripOverview(35 * 5, 1000), 45 * 5, 1000)
    expect(l.window).toEqual({ from: 30, to: 60 })
    expect(l.edgeAt(60 * 5, 1000)).toBe('to')
    l.drag(l.gripOverview(60 * 5, 1000), 40 * 5, 1000)
    expect(l.window).toEqual({ from: 30, to: 40 })
  })

  it('jumps to a press beside it on the overview', () => {
    const { l } = at(100)
    l.look({ from: 20, to: 50 })
    l.gripOverview(150 * 5, 1000)
    expect(l.window).toEqual({ from: 135, to: 165 })
  })

  it('goes to the start with Home and to the present with End, and ignores unrelated keys', () => {
    const { l } = at(100)
    expect(l.key('Home')).toBe(true)
    expect(l.window.from).toBe(0)
    l.key('End')
    expect(l.follows).toBe(true)
    expect(l.key('x')).toBe(false)
  })
})

describe('the axis', () => {
  it('has round ticks far enough apart', () => {
    expect(tickSeconds(33, 1090)).toBe(5)
    expect(tickSeconds(33, 330)).toBe(10)
    expect(tickSeconds(0.6, 1000)).toBe(0.1)
  })

  it('labels ticks in seconds, and in minutes from ten minutes on', () => {
    expect(tickLabel(85, 5)).toBe('85 s')
    expect(tickLabel(0.5, 0.1)).toBe('0.5 s')
    expect(tickLabel(750, 30)).toBe('12:30')
  })

  it('ends at a round number ahead', () => {
    expect(runLength(120)).toBe(150)
    expect(runLength(10)).toBe(30)
  })

  it('finds samples by time', () => {
    expect(firstAfter([1, 2, 2, 5], 4, 2)).toBe(3)
    expect(firstAfter([1, 2, 2, 5], 4, 0)).toBe(0)
    expect(firstAfter([1, 2, 2, 5], 2, 9)).toBe(2)
  })
})

describe('the intervals in which a layer is wrong', () => {
  const t = [0, 1, 2, 3, 4, 5, 6]
  const wrong = [0, 0, 4, 9, 0, 0, 3]

  it('begin at the first wrong sample and end at the first correct sample', () => {
    const [first, second] = humps(t, wrong, 7, 0, 10, 0)
    expect(first).toEqual({
      t: [2, 2, 2, 3, 3, 3, 4, 4],
      wrong: [0, 4, 4, 4, 9, 9, 9, 0],
      peak: 9,
      open: false,
    })
    expect(second).toMatchObject({ t: [6, 6, 6], peak: 3, open: true })
  })

  it('hold a value until the next sample, also after a peak within one pixel', () => {
    const [hump] = humps([40, 40.01, 40.02, 44.5], [2, 30, 1, 55], 4, 0, 50, 0.1)
    expect(hump).toMatchObject({ t: [40, 40, 40, 44.5, 44.5, 44.5], wrong: [0, 30, 1, 1, 55, 55] })
  })

  it('merge samples that share a pixel, keeping the peak', () => {
    const many = Array.from({ length: 1000 }, (_, i) => i / 1000)
    const value = many.map((_, i) => (i === 500 ? 70 : 1))
    const [hump] = humps(many, value, 1000, 0, 1, 0.1)
    expect(new Set(hump!.t).size).toBeLessThan(20)
    expect(Math.max(...hump!.wrong)).toBe(70)
    expect(hump!.peak).toBe(70)
  })

  it('are left out if they are outside the window', () => {
    expect(humps(t, wrong, 7, 4.5, 5.5, 0)).toEqual([])
    expect(peakIn(t, wrong, 7, 5.1, 5.9)).toBe(0)
    expect(peakIn(t, wrong, 7, 2.5, 5)).toBe(9)
  })

  it('have a value at every time since the first sample', () => {
    expect(valueAt(t, wrong, 7, 3.7)).toBe(9)
    expect(valueAt(t, wrong, 7, -1)).toBeNull()
  })
})

describe('marks', () => {
  const mark = (time: number, effect: Mark['effect'] = 'change'): Mark => ({
    t: time,
    symbol: effect === 'fault' ? 'cross' : 'sub',
    effect,
    label: `at ${time}`,
    node: 0,
  })
  const toX = (time: number): number => time * 10

  it('are grouped if they have the same symbol and lie close together', () => {
    const made = cluster([mark(1), mark(1.1), mark(1.15, 'fault'), mark(2), mark(30)], toX, 200)
    expect(made.map((c) => c.marks.length)).toEqual([3, 1])
    expect(made.map(labelOf)).toEqual(['3 events', 'at 1.15'])
  })

  it('are labelled with their number of commands, and with the kind of command if all are alike', () => {
    const subscribe = { ...mark(1), many: 'nodes subscribe' }
    const labels = (other: Mark) => cluster([{ ...subscribe, size: 2 }, other], toX, 200).map(labelOf)
    expect(labels(subscribe)).toEqual(['3 nodes subscribe'])
    expect(labels({ ...subscribe, many: 'nodes unsubscribe' })).toEqual(['3 events'])
  })

  it('are left out if they are outside the window', () => {
    expect(cluster([mark(-5), mark(50)], toX, 200)).toEqual([])
  })
})

describe('the overview', () => {
  it('keeps the peak of the layers’ sum for each pixel, also as samples are added', () => {
    const c = createCurves(['a', 'b'])
    const bins = new Bins()
    for (let i = 0; i <= 10; i++) pushSample(c, i, [i === 3 ? 5 : 0, i === 3 ? 2 : 0])
    expect(bins.update(c, 10, 10)[3]).toBe(7)
    pushSample(c, 10.5, [1, 1])
    expect(bins.update(c, 20, 20)[10]).toBe(2)
    expect(bins.update(c, 20, 20)[3]).toBe(7)
  })

  it('has no gaps when the time of the last sample is extended', () => {
    const c = createCurves(['a'])
    const bins = new Bins()
    for (const t of [0, 1]) pushSample(c, t, [4])
    bins.update(c, 10, 10)
    c.t[1] = 6
    bins.update(c, 10, 10)
    pushSample(c, 7, [2])
    expect([...bins.update(c, 10, 10)]).toEqual([4, 4, 4, 4, 4, 4, 4, 2, 0, 0])
  })

  it('does not rise before the first sample after a fault', () => {
    const c = createCurves(['a'])
    pushSample(c, 0, [1])
    pushSample(c, 4, [9])
    expect([...new Bins().update(c, 5, 5)]).toEqual([1, 1, 1, 1, 9])
  })

  it('starts over with another run', () => {
    const c = createCurves(['a'])
    const bins = new Bins()
    pushSample(c, 2, [9])
    bins.update(c, 10, 10)
    const other = createCurves(['a'])
    pushSample(other, 2, [0])
    expect(bins.update(other, 10, 10)[2]).toBe(0)
  })
})
