/**
 * Turns the server's description of a publication's copies into the arcs of one moment, and gives each arc a lane.
 * Every judgement about a copy comes from the server.
 */
import { contactsOf } from '../../run/model'
import type { CopyEnd, Gap, Intervals, RingCopy } from '../../wire/messages.gen'
import { isAlive } from '../failures'
import { spanOf, type Band } from '../overlay/band'
import type { Figure } from '../overlay/figure'

interface Placed {
  /** It stays the same while the publication spreads. */
  id: string
  lane: number
  start: number
  span: number
  isAmber: boolean
}

export interface CopyArc extends Placed {
  copy: RingCopy
  index: number
  /** The number of steps from the start to the goal. */
  jump: number
  /** Undefined: the copy is on its way. */
  fate: CopyEnd['fate'] | undefined
  /** The nodes that have got the publication twice because of this copy. */
  doubled: number[]
}

export interface GapArc extends Placed {
  gap: Gap
}

export type Arc = CopyArc | GapArc

/** A publication as far as it has spread. The arcs are in the order of time. */
export interface Spread {
  of: Intervals
  arcs: Arc[]
  lanes: number
}

/** If a lane for each hop would be narrower, only a split starts a new lane, px. */
export const NARROWEST = 4
/** Beyond so many lanes, arcs that overlap share a lane, because all lanes would become too narrow. */
const MOST_LANES = 20
/** Times that differ by less are the same moment, s. */
const INSTANT = 1e-6

export const isCopy = (arc: Arc): arc is CopyArc => 'copy' in arc
export const isOn = ({ owners }: Intervals, ...positions: number[]): boolean =>
  positions.every((p) => Number.isInteger(p) && p >= 0 && p < owners.length)
const timeOf = (arc: Arc): number => (isCopy(arc) ? arc.copy.t : arc.gap.t)
export const parentOf = (arc: Arc): number => (isCopy(arc) ? arc.copy.parent : arc.gap.parent)

/** Returns the positions between the ends of an interval. */
export const positionsIn = ({ owners: { length } }: Intervals, start: number, end: number): number[] =>
  Array.from({ length: spanOf(start, end, length) - 1 }, (_, k) => (start + k + 1) % length)

/**
 * Returns the lanes of all copies and gaps. With `onlySplits`, a copy that has no sibling stays in its parent's lane.
 * An arc that would hide an unrelated arc moves outwards.
 */
function lanesOf(
  { copies, gaps, owners }: Intervals,
  onlySplits: boolean,
): { copies: number[]; gaps: number[] } {
  const { length } = owners
  const all = [...copies, ...gaps]
  const parts = new Map<number, number>()
  for (const { parent, replaces } of all) if (replaces < 0) parts.set(parent, (parts.get(parent) ?? 0) + 1)
  // The arcs of a chain continue or replace each other, so they may overlap.
  type Place = { lane: number; chain: number; start: number; span: number }
  const places: Place[] = []
  const inLane: Place[][] = []
  const startsIn = (a: Place, b: Place): boolean => (a.start - b.start + length) % length < b.span
  const hides = (a: Place, b: Place): boolean => a.chain !== b.chain && (startsIn(a, b) || startsIn(b, a))
  for (const [k, one] of [...all.entries()].sort(([, a], [, b]) => a.t - b.t)) {
    const { start, end, parent, replaces } = one
    const [jump, fault] = 'goal' in one ? [spanOf(start, one.goal, length) % length, one.fault] : [0, '']
    const stays = onlySplits && parts.get(parent) === 1 && !fault
    const kept = places[replaces] ?? (stays ? places[parent] : undefined)
    const place = {
      lane: kept?.lane ?? (places[parent]?.lane ?? -1) + 1,
      chain: kept?.chain ?? k,
      start,
      span: Math.max(jump, spanOf(start, end, length)),
    }
    while (place.lane < MOST_LANES - 1 && inLane[place.lane]?.some((other) => hides(place, other)))
      place.lane++
    places[k] = place
    ;(inLane[place.lane] ??= []).push(place)
  }
  const lanes = places.map(({ lane }) => lane)
  return { copies: lanes.slice(0, copies.length), gaps: lanes.slice(copies.length) }
}

/** Lanes that are closer together have no room for words, px. */
const LETTERED_PITCH = 12

/** Returns how many copies, ends and gaps have happened by `now`. The arcs change only if this number changes. */
export function happenedBy({ copies, ends, gaps }: Intervals, now: number): number {
  let count = 0
  for (const list of [copies, ends, gaps]) for (const { t } of list) if (t <= now + INSTANT) count++
  return count
}

/** Returns the arcs at the time `now`, for a band that is `width` px wide. */
export function spreadAt(of: Intervals, now: number, width: number): Spread {
  const { length } = of.owners
  const hasHappened = ({ t }: { t: number }): boolean => t <= now + INSTANT
  const countOf = ({ copies, gaps }: ReturnType<typeof lanesOf>): number =>
    Math.max(0, ...copies, ...gaps) + 1
  const byHop = lanesOf(of, false)
  const bySplit = lanesOf(of, true)
  const [pitch, widest] = [width / countOf(byHop), width / countOf(bySplit)]
  const lanes = pitch < NARROWEST || (pitch < LETTERED_PITCH && widest >= LETTERED_PITCH) ? bySplit : byHop
  const ends = of.ends.filter(hasHappened)
  const fates = new Map(ends.map(({ index, fate }) => [index, fate]))
  const duplicates = ends.filter(({ fate }) => fate === 'duplicate')
  const replaced = new Set([...of.copies, ...of.gaps].filter(hasHappened).map(({ replaces }) => replaces))
  const copies = of.copies.flatMap((copy, index): CopyArc[] => {
    const { start, goal, end } = copy
    if (!hasHappened(copy) || replaced.has(index) || !isOn(of, start, goal, end)) return []
    const fate = fates.get(index)
    const caused = copy.fault ? duplicates.filter(({ cause }) => cause === index) : []
    return [
      {
        id: `copy ${index}`,
        lane: lanes.copies[index]!,
        start,
        span: spanOf(start, end, length),
        isAmber: copy.fault !== '' || copy.passed.length > 0 || fate === 'lost',
        copy,
        index,
        jump: spanOf(start, goal, length) % length,
        fate,
        doubled: [...new Set(caused.flatMap((one) => of.copies[one.index]?.receiver ?? []))],
      },
    ]
  })
  const gaps = of.gaps.flatMap((gap, k): GapArc[] => {
    const { start, end, missed, is_flooded } = gap
    if (!hasHappened(gap) || !isOn(of, start, end)) return []
    const isAmber = missed.length > 0 && !is_flooded
    return [{ id: `gap ${k}`, lane: lanes.gaps[k]!, start, span: spanOf(start, end, length), isAmber, gap }]
  })
  return { of, arcs: [...copies, ...gaps].sort((a, b) => timeOf(a) - timeOf(b)), lanes: countOf(lanes) }
}

/** Returns the band of the ring that has the positions of the description, or undefined if no such ring is drawn. */
export function bandFor(
  { owners }: Intervals,
  { drawing, scene: { state, nodes } }: Figure,
): Band | undefined {
  const isDisputed = (p: number, part: number): boolean =>
    nodes.filter((v) => state.part[v] === part && contactsOf(state, v).includes(p)).length > 1
  return drawing.laps?.find(
    ({ start, length, part }) =>
      length === owners.length &&
      owners.every((owner, p) => {
        const node = drawing.seats[start + p]?.node ?? -1
        return node === owner || (owner < 0 && (!isAlive(state, node) || isDisputed(p, part)))
      }),
  )?.band
}

/** Whether the intervals of correct copies lead back to their senders, so that an interval is no area of the map. */
export function revisitsNodes(of: Intervals): boolean {
  return of.copies.some(
    ({ sender, start, end, fault }) =>
      !fault && isOn(of, start, end) && positionsIn(of, start, end).some((p) => of.owners[p] === sender),
  )
}

/** Returns the first copy that is known to have caused a duplicate. The story line names the same copy. */
export function culpritOf({ of, arcs }: Spread): CopyArc | undefined {
  const first = of.ends.find(({ cause }) => cause >= 0)?.cause
  return arcs.filter(isCopy).find(({ index, doubled }) => index === first && doubled.length)
}
