/** Words the copies of a publication. A sentence says what the sender believed, and claims only what the data show. */
import { andList, count, isAmbiguous, plural } from '../../util/format'
import { groupsOf } from '../../util/lists'
import type { Intervals, Jump, RingCopy } from '../../wire/messages.gen'
import { spanOf } from '../overlay/band'
import { positionText as at } from '../overlay/ringGround'
import {
  culpritOf,
  isCopy,
  parentOf,
  positionsIn,
  revisitsNodes,
  type Arc,
  type CopyArc,
  type GapArc,
  type Spread,
} from './arcs'
import { FAULTS } from './faults'

export interface Explanation {
  lead: string
  text: string
  /** Short sentences about the jumps that were not chosen, and about what the receiver does. */
  details: string[]
  isAmber: boolean
}

type Names = readonly string[]

/** Whether a name needs its noun even in a label, for example because it looks like a position. */
const needsNoun = (name: string): boolean => isAmbiguous(name) || /^p\d+$/i.test(name)

/** A letter could be read as an article. */
function node(names: Names, v: number): string {
  const name = names[v] ?? '?'
  return name.length === 1 || needsNoun(name) ? `node ${name}` : name
}
/** A name keeps its case at the beginning of a sentence, so it gets a noun. */
const subject = (names: Names, v: number): string => `Node ${names[v] ?? '?'}`
const copyName = (names: Names, { sender, receiver }: RingCopy): string =>
  `The copy from ${node(names, sender)} to ${node(names, receiver)}`
const copies = (k: number): string => plural(k, 'copy', 'copies')
const orList = (items: readonly number[]): string => andList(items.map(at)).replace(' and ', ' or ')

const MOST_NAMED = 3

/** Names the subscribers at these positions, or counts them if they are many. */
function subscribersAt({ owners }: Intervals, names: Names, positions: readonly number[]): string {
  const nodes = [...new Set(positions.map((p) => owners[p] ?? -1))]
  if (nodes.length > MOST_NAMED) return plural(nodes.length, 'subscriber')
  return `the subscriber${nodes.length > 1 ? 's' : ''} ${andList(nodes.map((v) => node(names, v)))}`
}

export const intervalText = (start: number, end: number): string =>
  start === end ? 'the whole ring' : `the interval from ${at(start)} to ${at(end)}`

/** Returns the positions of the subscribers that a copy has jumped over, or that a node has skipped. */
const skippedIn = ({ copies: all, gaps }: Intervals): number[] => [
  ...all.flatMap(({ passed }) => passed),
  ...gaps.flatMap(({ missed, is_flooded }) => (is_flooded ? [] : missed)),
]

/** Says why the sender has chosen the goal. */
function goalText(of: Intervals, names: Names, copy: RingCopy): string {
  const { owners } = of
  const { goal, next, length, receiver, is_farthest } = copy
  const sender = node(names, copy.sender)
  const choice =
    next < 0
      ? ''
      : is_farthest
        ? `, the farthest position that ${sender} may reach without passing ${at(next)}, the next subscriber in its table`
        : `, and ${sender} believes its next subscriber to be at ${at(next)}`
  const beliefs = [
    length > 0 && length !== owners.length && `the ring has ${plural(length, 'position')}`,
    owners[goal] !== receiver && `${node(names, receiver)} is at ${at(goal)}`,
  ].filter((text) => typeof text === 'string')
  const belief = beliefs.length ? ` ${subject(names, copy.sender)} believes that ${andList(beliefs)}.` : ''
  return `Its goal is ${at(goal)}${choice}.${belief}`
}

const WHY_NOT: Record<Exclude<Jump['why'], 'shorter'>, string> = {
  beyond: 'lies beyond the next subscriber',
  barred: 'is not allowed, because only links outside the tree are shortcuts here',
  'off-path': 'is not allowed, because it is not on the tree’s path to the next subscriber',
  failed: 'did not answer an earlier attempt',
  farther: 'would have been farther',
}

/** Returns a sentence for each reason against the other jumps of a copy's sender. */
function jumpTexts({ owners }: Intervals, names: Names, { jumps, more_jumps }: RingCopy): string[] {
  const texts = groupsOf(jumps, ({ why }) => why).map((same) => {
    const [{ node: v, why }] = same
    const positions = orList(same.map(({ position }) => position))
    const isOneNode = same.every((jump) => jump.node === v && owners[jump.position] === v)
    if (why === 'shorter')
      return `A jump to ${isOneNode ? `${node(names, v)} at ` : ''}${positions} would gain less.`
    return `${isOneNode ? subject(names, v) : 'A neighbour'} at ${positions} ${WHY_NOT[why]}.`
  })
  return more_jumps ? [...texts, `Not drawn: ${plural(more_jumps, 'more possible jump')}.`] : texts
}

/** Says how the receiver of the copy `parent` divides the rest of its interval, or the publisher (-1) the ring. */
function divisionText({ of, arcs }: Spread, names: Names, parent: number): string[] {
  const parts = arcs.filter((arc) => parentOf(arc) === parent)
  const sent = parts.filter(isCopy).map(({ copy }) => copy)
  const v = of.copies[parent]?.receiver ?? of.node
  const who = subject(names, v)
  if (!parts.length || of.left_out) return []
  const [flood] = parts.flatMap((arc) => (!isCopy(arc) && arc.gap.is_flooded ? [arc.gap] : []))
  if (flood) return [`${who} floods the publication${flood.replaces < 0 ? '' : ' after a lost copy'}.`]
  const { length } = of.owners
  const isAimed = ({ start, end, next }: RingCopy): boolean =>
    of.owners[start] === v && next >= 0 && spanOf(start, next, length) < spanOf(start, end, length)
  if (!sent.length) return [`${who} sends no copy.`]
  if (
    parts.some(({ isAmber }) => isAmber) ||
    skippedIn(of).length ||
    !sent.every(isAimed) ||
    revisitsNodes(of)
  )
    return [`${who} sends ${copies(sent.length)}.`]
  const all = arcs.filter(isCopy).length
  if (parent < 0 && all > sent.length)
    return [
      `${who} divides the ring at its own positions, and sends ${count(sent.length)} of the ${copies(all)}.`,
      'It sends one into each interval with a subscriber.',
    ]
  const divided = parent < 0 ? 'the ring' : 'the rest'
  return [
    `${who} divides ${divided} at its own positions, and sends one copy into each interval with a subscriber: ${copies(sent.length)}.`,
  ]
}

function faultText(
  of: Intervals,
  names: Names,
  { fault, parent, sender, start, goal, end }: RingCopy,
): string {
  const own = intervalText(start, end)
  const given = of.copies[parent]
  if (fault === 'left' && given)
    return `${subject(names, sender)} had to serve only ${intervalText(given.goal, given.end)}, but sent this copy into ${own}`
  if (fault === 'overlap') return `${subject(names, sender)} had already sent a copy into a part of ${own}`
  return `It had to serve ${own}, but jumped to ${at(goal)}`
}

function explainCopy(spread: Spread, names: Names, arc: CopyArc): Explanation {
  const { of } = spread
  const { copy, fate, doubled, isAmber } = arc
  const { start, end, fault, passed } = copy
  const it = copyName(names, copy)
  const details = [...jumpTexts(of, names, copy), ...divisionText(spread, names, arc.index)]
  const goal = goalText(of, names, copy)
  if (fault) {
    const who =
      doubled.length > MOST_NAMED
        ? plural(doubled.length, 'node')
        : andList(doubled.map((v) => node(names, v)))
    const result = who && `, so ${who} got a duplicate`
    const text = `${faultText(of, names, copy)}${result}.${fate === 'lost' ? ' It was lost.' : ''}`
    return { lead: `${it} ${FAULTS[fault]}.`, text, details: [goal, ...details], isAmber }
  }
  const duty = `serve the ${start === end ? 'whole ring' : 'interval'} from ${at(start)} to its end point ${at(end)}`
  const text = [
    goal,
    passed.length > 0 && `It jumps over ${subscribersAt(of, names, passed)}.`,
    copy.replaces >= 0 && 'It replaces a lost copy.',
  ]
  const lead = fate === 'lost' ? `${it} was lost, and had to ${duty}.` : `${it} must ${duty}.`
  return { lead, text: text.filter(Boolean).join(' '), details, isAmber }
}

function explainGap({ of }: Spread, names: Names, { gap, isAmber }: GapArc): Explanation {
  const lost = of.copies[gap.replaces]
  if (lost) {
    const lead = `${copyName(names, lost)} was lost, so ${node(names, gap.node)} flooded the publication.`
    return { lead, text: `The copy had to serve ${intervalText(gap.start, gap.end)}.`, details: [], isAmber }
  }
  const text = gap.is_flooded
    ? 'It floods the publication instead.'
    : isAmber
      ? `That leaves out ${subscribersAt(of, names, gap.missed)}.`
      : 'No subscriber there is waiting for the publication.'
  const where = gap.start === gap.end ? '' : ` into ${intervalText(gap.start, gap.end)}`
  return { lead: `${subject(names, gap.node)} sends no copy${where}.`, text, details: [], isAmber }
}

export const explain = (spread: Spread, names: Names, arc: Arc): Explanation =>
  isCopy(arc) ? explainCopy(spread, names, arc) : explainGap(spread, names, arc)

/** Returns short sentences about the whole publication: how it begins, and why it has or has no duplicate. */
export function summaryOf(spread: Spread, names: Names): string[] {
  const { of, arcs } = spread
  const sent = arcs.filter(isCopy)
  const culprit = culpritOf(spread)
  if (culprit?.copy.fault)
    return [`${copyName(names, culprit.copy)} ${FAULTS[culprit.copy.fault]}, and that caused a duplicate.`]
  const isOnce =
    sent.length > 1 &&
    !of.left_out &&
    !revisitsNodes(of) &&
    !skippedIn(of).length &&
    !of.gaps.some(({ is_flooded }) => is_flooded) &&
    sent.every(({ copy, fate }) => !copy.fault && (fate === 'received' || fate === 'delivered'))
  const once =
    'Each receiver divides only the rest of its own interval, and the parts do not overlap. So nobody gets two copies.'
  return [...divisionText(spread, names, -1), ...(isOnce ? [once] : [])]
}

export const leftOutText = ({ left_out }: Intervals): string =>
  left_out ? `${count(left_out)} more ${left_out > 1 ? 'copies are' : 'copy is'} not drawn.` : ''

/** Returns the words for the dark part of a copy's arc, the longest first. */
export function jumpLabels(names: Names, { copy: { sender, receiver }, fate }: CopyArc): string[] {
  const short = (v: number): string => (needsNoun(names[v] ?? '') ? node(names, v) : (names[v] ?? '?'))
  const both = `${short(sender)} to ${short(receiver)}`
  return fate === 'lost' ? [`${both}: lost`, 'lost'] : [both, `to ${short(receiver)}`]
}

const endText = (end: number): string => `end point ${at(end)}`

/** Returns the words for the faint part of a copy's arc, the longest first. */
export const restLabels = ({ end }: RingCopy): string[] => [endText(end), at(end)]

/** Returns the words for the arc of a gap, the longest first. */
export function gapLabels(of: Intervals, names: Names, { gap, isAmber }: GapArc): string[] {
  if (gap.replaces >= 0) return [`lost, so ${node(names, gap.node)} flooded`, 'lost, so flooded', 'flooded']
  if (gap.is_flooded) return ['flooded']
  if (isAmber) return ['a subscriber gets no copy', 'no copy']
  const served = new Set(of.ends.map(({ index, fate }) => fate === 'delivered' && of.copies[index]?.receiver))
  const nodes = positionsIn(of, gap.start, gap.end).map((p) => of.owners[p])
  const isEmpty = nodes.every((v) => v === gap.node || !(served.has(v) || v === of.node))
  const hasItself = served.has(gap.node) && nodes.includes(gap.node)
  const reason = isEmpty ? `no ${hasItself ? 'other ' : ''}subscriber` : 'no subscriber waits'
  return [`${reason}, so ${node(names, gap.node)} sends no copy`, reason, 'no copy']
}

/** Returns the labels of the positions that decide a copy's jump. */
export function positionLabels({ goal, end, next }: RingCopy): Map<number, string> {
  const labels = new Map([[goal, `goal ${at(goal)}`]])
  if (!labels.has(end)) labels.set(end, endText(end))
  if (!labels.has(next)) labels.set(next, `stored subscriber at ${at(next)}`)
  return labels
}
