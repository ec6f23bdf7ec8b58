/** Defines the symbols of a flood in the legend, and words a flood for the story line. */
import type { LegendEntry, Part } from '../../canvas/glyphs'
import { shape } from '../../canvas/shapes'
import { lossIcon } from '../../canvas/sketch/sketch'
import { outcomeOf } from '../../run/measures/outcome'
import { countOf } from '../../run/subscribers'
import { count, plural } from '../../util/format'
import type { Air, AirFrame, Publication } from '../../wire/messages.gen'
import { spreadOf } from '../spread'
import { INSTANT_S, reasonOf, type Flood } from './flood'

const ARCS = 'M5.4 -3.4q1.8 3.4 0 6.8M8 -5q2.6 5 0 10M-5.4 -3.4q-1.8 3.4 0 6.8M-8 -5q-2.6 5 0 10'
const arrow = (
  ink: 'pub' | 'wrong-ink' | 'ink-2',
  tail: number,
  dash: number[] = [],
  width = 1.6,
): Part[] => [
  { d: `M${tail} 0H4`, stroke: ink, width, dash },
  { d: 'M10 0L2 3.8L4 0L2 -3.8z', fill: ink },
]
const RINGS = [2.4, 5, 7.5].map((r) => shape.circle(r)).join('')

export const FLOOD_SYMBOLS = {
  arcs: [
    { d: shape.circle(2.8), stroke: 'ink-3', width: 1 },
    { d: ARCS, stroke: 'pub', width: 1.3 },
  ],
  flying: [
    { d: shape.line(9), stroke: 'chord' },
    { d: shape.circle(2.4), fill: 'pub' },
  ],
  copy: arrow('pub', -9),
  routeCopy: arrow('pub', -9, [], 3),
  possibleCopy: arrow('pub', -9, [3, 4]),
  lost: arrow('wrong-ink', -3),
  rival: arrow('ink-2', -7, [2, 3.5]),
  rings: [{ d: RINGS, stroke: 'pub', width: 0.7 }],
  otherRings: [{ d: RINGS, stroke: 'ink-3', width: 0.7, dash: [2, 2] }],
} satisfies Record<string, Part[]>

/** Returns the entries for the rings of these frames. */
export function legendOfRings(frames: readonly AirFrame[], hasRange: boolean): LegendEntry[] {
  const entries: LegendEntry[] = [
    [FLOOD_SYMBOLS.rings, hasRange ? 'on the air, nominal range' : 'on the air'],
    [FLOOD_SYMBOLS.otherRings, 'other traffic on the air'],
  ]
  return entries.filter((_, k) => frames.some(({ is_other }) => +is_other === k))
}

/** What the painter of a flood has drawn. */
interface PaintedFlood {
  flood: Flood
  style: { onAir?: readonly AirFrame[] }
  isHypothetical: boolean
  has: Record<'arcs' | 'ranks' | 'copies' | 'route' | 'unicasts' | 'losses' | 'rivals', boolean>
  signed: readonly number[]
}

/** Returns the legend of a flood as it was last painted. */
export function legendOf(
  { flood, style, has, isHypothetical, signed }: PaintedFlood,
  hasRange: boolean,
): LegendEntry[] {
  const sent = isHypothetical ? 'would send' : 'sent'
  const entries: [...LegendEntry, isDrawn: boolean][] = [
    [FLOOD_SYMBOLS.arcs, has.ranks ? `${sent}, in this order` : sent, has.arcs],
    [FLOOD_SYMBOLS[isHypothetical ? 'possibleCopy' : 'copy'], 'first copy', has.copies],
    [FLOOD_SYMBOLS.routeCopy, 'on the route', has.route],
    [isHypothetical ? 'possible-route' : 'route', 'unicast hop', has.unicasts],
    [FLOOD_SYMBOLS.lost, isHypothetical ? 'would be lost' : 'lost copy', has.losses],
    [FLOOD_SYMBOLS.rival, 'other traffic', has.rivals],
  ]
  const reasons = new Set(signed.map((v) => reasonOf(flood.losses.get(v)!)))
  return [
    ...entries.filter(([, , isDrawn]) => isDrawn).map(([symbol, text]): LegendEntry => [symbol, text]),
    ...[...reasons].map(({ glyph, text }): LegendEntry => [lossIcon(glyph), text]),
    ...legendOfRings(style.onAir ?? [], hasRange),
  ]
}

/** Says how many nodes had sent a publication by the time `t`, and how many had stayed silent. */
export function spreadText(air: Air, p: Publication, t: number): string {
  const { senders, silent } = spreadOf(air, p.final ? Infinity : t + INSTANT_S)
  if (!senders.size) return ''
  const have = (k: number): string => (p.final ? '' : k === 1 ? 'has ' : 'have ')
  const sent = `${plural(senders.size, 'node')} ${have(senders.size)}sent it`
  if (air.left_out) return `At least ${sent}.`
  const { arrived, expected, missed } = outcomeOf(p)
  const inReach = countOf(p, { expected: false }) ? ' in reach' : ''
  const more = countOf(p, { state: 'arrived', expected: false })
  const also = more ? `, and also ${count(more)} more` : ''
  return (
    (silent.size ? `${sent}, and ${count(silent.size)} ${have(silent.size)}stayed silent.` : `${sent}.`) +
    // Without a miss, the sentence above has this count.
    (missed && arrived
      ? ` It ${have(1)}reached ${count(arrived)} of ${plural(expected, 'subscriber')}${inReach}${also}.`
      : '')
  )
}
