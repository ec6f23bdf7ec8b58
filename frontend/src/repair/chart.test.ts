/** Tests the axis, the rows, the notes and the publications of the chart of a repair. */
import { describe, expect, it } from 'vitest'
import type { TalliedPublication } from '../run/measures/deliveryRatio'
import { expectWording } from '../util/wordingFixture'
import type { LayerStep, LeaseRules, RepairSteps, RunState, StepPeriod } from '../wire/messages.gen'
import { leftLabel, spanOf, ticksOf } from './axis'
import { episodeOf } from './episode'
import { hasRepair } from './hasRepair'
import { leaseTimers } from './leases'
import { missesText, periodOf } from './misses'
import { earlierNote, stretchesOf } from './notes'
import { barsOf, barText } from './publicationBars'
import { leadingRow, periodsText, rowsOf, timerText } from './rows'

const LAYERS: LayerStep[] = ['a', 'b', 'c'].map((layer) => ({ layer, phrase: layer, timers: [] }))

type Period = [seconds: number, layer: number | null, kind?: StepPeriod['kind']]

/** Returns the steps after a fault at 60 s. Unless `more` says otherwise, the last period still lasts. */
function stepsOf(lengths: Period[], more: Partial<RepairSteps> = {}): RepairSteps {
  let t = 60
  const periods = lengths.map(([seconds, layer, kind = layer === null ? 'correct' : 'repair']) => ({
    from_s: t,
    to_s: (t += seconds),
    layer,
    kind,
  }))
  const sum = (layer: number | null): number => lengths.reduce((s, p) => (p[1] === layer ? s + p[0] : s), 0)
  const totals = { layers_s: [0, 1, 2].map(sum), correct_s: sum(null) }
  const current = periods.at(-1)?.layer ?? null
  const rest = {
    left_out: 0,
    final: true,
    returned: false,
    relapses: 0,
    was_wrong: false,
    sample_s: 0.1,
    failed: null,
  }
  return { from_s: 60, periods, totals, healing: totals, correct_since_s: null, current, ...rest, ...more }
}

// prettier-ignore
const [HEALED, RELAPSED, REPEATED] = [
  stepsOf([[3.6, 0], [26.8, 2]], { correct_since_s: 90.4, current: null }),
  stepsOf([[4, 0], [96, null], [2, 0, 'relapse']], { correct_since_s: 64, relapses: 1 }),
  stepsOf([[4, null], [2, 0], [1, 1], [3, 0]]),
]

describe('the axis', () => {
  const span = (now_s: number, steps: RepairSteps | null, missed_s?: number): number =>
    spanOf([{ from_s: 60, now_s, steps, missed_s }])

  it('spans 20 s, and doubles when it is full', () => {
    expect([60, 80, 80.1, 100, 101].map((t) => span(t, null))).toEqual([20, 20, 40, 40, 80])
  })

  it('stays while the network is healed, and grows for a relapse or for a miss that no judge saw', () => {
    expect([span(5000, HEALED), span(162, RELAPSED), span(5000, HEALED, 130)]).toEqual([40, 160, 80])
  })

  it('fits the slowest compared run', () => {
    const quick = stepsOf([[4, 0]], { correct_since_s: 64, current: null })
    expect(spanOf([quick, HEALED].map((steps) => ({ from_s: 60, now_s: 500, steps })))).toBe(40)
  })

  it.each([
    [20, 'fault', 9.5 / 20, 276, ['fault', '+5 s', '', '+15 s']],
    [160, 'start', 0.95, 276, ['start', '40 s', '80 s', '120 s']],
    [40, 'fault', 3, 100, ['fault', '', '+20 s', '']],
    [2560, 'fault', 3, 400, ['fault', '+10 min', '+20 min', '+30 min', '']],
  ])('labels %i s without collisions', (span_s, origin, now, width, labels) => {
    expect(ticksOf(span_s, origin, now, width).map(({ label }) => label)).toEqual(labels)
  })

  it('names the node that has left only if that is short and no count', () => {
    expect(['P', '88', 'hall'].map(leftLabel)).toEqual(['P left', null, null])
  })
})

describe('the rows', () => {
  const told = (steps: RepairSteps): string[] =>
    rowsOf(steps, LAYERS).map((r) => [r.phrase, r.state, r.total, r.remark].filter(Boolean).join(' '))

  it('tell finished, current and future steps apart', () => {
    expect(told(stepsOf([[1.5, 1]]))).toEqual([
      'a correct 0.0 s',
      'b current 1.5 s so far',
      'c waiting not begun',
    ])
    expect(told(HEALED)).toEqual(['a correct 3.6 s', 'b correct 0.0 s', 'c correct 26.8 s'])
  })

  it('sum steps that return, and count the gaps', () => {
    expect(told(REPEATED)).toEqual([
      'a current 5.0 s in all',
      'b waiting 1.0 s',
      'c waiting not begun',
      'No errors 4.0 s in gaps',
    ])
  })

  it('do not announce a step during a relapse', () => expect(told(RELAPSED)[1]).toBe('b waiting 0.0 s'))

  it('are led by the current step, or else by the longest', () => {
    const leading = (steps: RepairSteps) => leadingRow(rowsOf(steps, LAYERS), steps)?.phrase
    expect([REPEATED, HEALED, stepsOf([])].map(leading)).toEqual(['a', 'c', undefined])
  })
})

it('names relapses, periods that are left out, and errors from before the fault', () => {
  const names = (steps: RepairSteps) => stretchesOf(steps, true).map((s) => [s.text, s.from_s, s.to_s])
  expect(names(HEALED)).toEqual([])
  expect(names(RELAPSED)).toEqual([
    ['1 relapse', 64, 162],
    ['repair', 60, 64],
  ])
  expect(names({ ...REPEATED, left_out: 1, periods: REPEATED.periods.slice(1) })).toEqual([
    ['not drawn', 60, 64],
  ])
  expect(earlierNote(HEALED)).toBeNull()
  expect(earlierNote(stepsOf([[2, 1, 'earlier']]))?.text).toBe('wrong before the fault')
})

describe('a change of subscriptions at 100 s', () => {
  const reading = { kind: 'subscription', counted_from_s: 100, correct_since_s: null, final: false } as const
  const rowsAfter = (...lengths: Period[]) => {
    const { steps } = episodeOf({ reading, steps: stepsOf([[4, 0], [36.1, null], ...lengths]) })
    return rowsOf(steps!, LAYERS, true).map(({ phrase, total, periods }) => [
      phrase,
      total,
      periods[0]?.from_s,
    ])
  }

  it('begins the chart anew, with the top layer alone and without the wait for the first sample', () =>
    expect(rowsAfter([4.9, 2, 'subscription'])).toEqual([['c', '5.0 s', 100]]))

  it('has all rows once a lower layer has been wrong', () =>
    expect(rowsAfter([4.9, 2, 'subscription'], [1, 0, 'relapse']).map(([, total]) => total)).toEqual([
      '1.0 s',
      '',
      '5.0 s',
    ]))
})

it('is shown after a fault and between relapses, but never for a hidden fault', () => {
  const shows = (kind: string, steps: RepairSteps, hunting = false): boolean =>
    hasRepair({ hunting, state: { recovery: { reading: { kind, phase: 'legitimate' }, steps } } as RunState })
  expect([shows('fault', HEALED), shows('start', RELAPSED)]).toEqual([true, true])
  expect([shows('start', HEALED), shows('fault', HEALED, true)]).toEqual([false, false])
})

describe('the publications', () => {
  const sent = (number: number, t: number, missed = 0, pending = 0): TalliedPublication => ({
    number,
    t,
    expected: 5,
    arrived: 5 - missed - pending,
    missed,
    pending,
  })

  it('share a bar if they are close, whose click asks about the first miss', () => {
    const { bars } = barsOf([sent(1, 61, 4, 1), sent(2, 63), sent(3, 63.1, 2), sent(4, 81, 5)], 60, 20, 200)
    expect(bars.map(({ asked, size }) => [asked, size])).toEqual([
      [1, 1],
      [3, 2],
    ])
  })

  it('need few bars however many they are, and lose no miss', () => {
    const { bars, barWidth } = barsOf(
      Array.from({ length: 4000 }, (_, k) => sent(k, 60 + k / 200, 1)),
      60,
      20,
      270,
    )
    expect(bars.length).toBeLessThanOrEqual(91)
    expect([barWidth, bars.reduce((sum, { missed }) => sum + missed, 0)]).toEqual([2, 4000])
  })

  const counted = (p: TalliedPublication, later = 0) => {
    const [last, isEarlier] = [p.missed || later ? p : null, p.t < 60]
    const earlier = isEarlier ? p : sent(0, 0)
    return periodOf({ total: p, earlier, last_earlier: isEarlier ? last : null, later, last }, [])
  }

  it('begin with a bar at the fault for the misses of earlier publications', () => {
    const { bars } = barsOf(counted(sent(7, 59.8, 1)).publications, 60, 20, 200)
    expect(bars.map(({ x, asked }) => [x, asked])).toEqual([[0, 7]])
  })

  it('are worded, like the rest of the chart', () => {
    const bar = (...all: TalliedPublication[]): string =>
      barText(barsOf(all, 60, 20, 200).bars[0]!, 60, 'fault')
    const timer = { param: 'x', phrase: 'timer of', seconds: 0.1 + 0.2 }
    const rules = { message: 'SUB', lease: timer, expiry: timer, check: timer, expiry_text: 'As declared.' }
    return expectWording('chart', {
      'the periods of a row': periodsText(rowsOf(RELAPSED, LAYERS)[0]!.periods, RELAPSED, 'fault'),
      'the timers of leases': leaseTimers(rules as LeaseRules)
        .map((one) => `${timerText(one)}: ${one.help}`)
        .join('\n'),
      'a bar of one publication': bar(sent(1, 61, 4, 1)),
      'a bar of two publications': bar(sent(2, 63), sent(3, 63.1, 2)),
      'the bar of earlier publications': bar(...counted(sent(7, 59.8, 1)).publications),
      '3 misses': missesText(counted(sent(1, 73, 3)), 60),
      'a miss at the fault': missesText(counted(sent(1, 60, 1)), 60),
      'a miss of an earlier publication': missesText(counted(sent(1, 59.8, 1)), 60),
      'misses before and after the healing': missesText(counted(sent(1, 73, 3), 2), 60),
      'misses only after the healing': missesText(counted(sent(1, 73), 2), 60),
      'no miss, and a pending delivery': missesText(counted(sent(1, 73, 0, 1)), 60),
      'no miss, briefly': missesText(counted(sent(1, 73)), 60, true),
      'no publication': missesText(periodOf(undefined, []), 60),
    })
  })
})
