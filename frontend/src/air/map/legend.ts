/** Defines the symbols of a flood in the legend, and words a flood for the story line. */
import type { Part } from '../../canvas/glyphs'
import { shape } from '../../canvas/shapes'
import { outcomeOf } from '../../run/measures/outcome'
import type { LegendEntry } from '../../state/sketches.svelte'
import { count, plural } from '../../util/format'
import type { Air, Publication } from '../../wire/messages.gen'
import { spreadOf } from '../spread'
import { INSTANT_S, reasonOf } from './flood'
import type { FloodSketch } from './sketch'

const ARCS = 'M5.4 -3.4q1.8 3.4 0 6.8M8 -5q2.6 5 0 10M-5.4 -3.4q-1.8 3.4 0 6.8M-8 -5q-2.6 5 0 10'
const arrow = (ink: 'pub' | 'wrong-ink', tail: number): Part[] => [
  { d: `M${tail} 0H4`, stroke: ink, width: 1.6 },
  { d: 'M10 0L2 3.8L4 0L2 -3.8z', fill: ink },
]

export const FLOOD_SYMBOLS = {
  arcs: [{ d: shape.circle(3.4) + ARCS, stroke: 'pub', width: 1.3 }],
  sent: [{ d: shape.circle(3.6), fill: 'pub' }],
  silent: [{ d: shape.circle(4.4), fill: 'paper', stroke: 'pub', width: 1.5 }],
  flying: [
    { d: shape.line(9), stroke: 'chord' },
    { d: shape.circle(2.4), fill: 'pub' },
  ],
  copy: arrow('pub', -9),
  lost: arrow('wrong-ink', -3),
  rings: [{ d: [2.4, 5, 7.5].map((r) => shape.circle(r)).join(''), stroke: 'pub', width: 0.7 }],
} satisfies Record<string, Part[]>

/** Returns the legend of a flood as it was last painted. */
export function legendOf(
  { flood, style, isWorded, saysSilent, isHypothetical, signed }: FloodSketch,
  hasRange = false,
): LegendEntry[] {
  const [sent, silent, lost] = isHypothetical
    ? ['would send', 'would stay silent', 'would be lost']
    : ['sent', 'stayed silent', 'lost copy']
  const entries: [keyof typeof FLOOD_SYMBOLS, string, isUsed: unknown][] = [
    ['arcs', flood.ranks.size ? `${sent}, in this order` : sent, isWorded && flood.broadcasters.size],
    ['sent', sent, !isWorded && flood.broadcasters.size],
    ['silent', silent, !saysSilent && flood.silent.size],
    ['copy', 'first copy', flood.copies.length],
    ['lost', lost, isWorded && flood.losses.size],
    ['rings', hasRange ? 'on the air, nominal range' : 'on the air', style.onAir?.length],
  ]
  const reasons = new Set(signed.map((v) => reasonOf(flood.losses.get(v)!)))
  return [
    ...entries
      .filter(([, , isUsed]) => isUsed)
      .map(([name, text]): LegendEntry => [FLOOD_SYMBOLS[name], text]),
    ...[...reasons].map(({ glyph, text }): LegendEntry => [glyph, text]),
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
  const inReach = p.out_of_reach.length ? ' in reach' : ''
  return (
    (silent.size ? `${sent}, and ${count(silent.size)} ${have(silent.size)}stayed silent.` : `${sent}.`) +
    // Without a miss, the sentence above has this count.
    (missed && arrived
      ? ` It ${have(1)}reached ${count(arrived)} of ${plural(expected, 'subscriber')}${inReach}.`
      : '')
  )
}
