/** Words the entries of a ring, and what a new subscription has changed. */
import { clauseOf } from '../story/deeds'
import type { Scene, Story } from '../story/scene'
import { plainText, say, sentence, type Words } from '../story/words'
import { andList, called, capitalise, count, plural } from '../util/format'
import type { NewSubscription, RingEntry } from '../wire/messages.gen'
import { wordsOf, type Named } from './migrationWords'
import type { Entries } from './stretches'
import { rangeText } from './stretchWords'

const MOST_RANGES = 2

/** Words a position of the ring of `node`, as in "n5 at p5". */
function positionText(world: Named, entries: Entries, node: number, position: number): string {
  const holder = entries.at(node, position)
  return position < 0
    ? 'none'
    : holder
      ? `${called(world.names[holder.node] ?? '?')} at p${position}`
      : `position ${position}`
}

/** Returns the sentences about one entry. */
export function entryText(world: Named, entries: Entries, entry: RingEntry): string[] {
  const { node, position, next, candidate, is_wrong } = entry
  const text = (p: number): string => positionText(world, entries, node, p)
  const stored = next < 0 ? 'no next subscriber' : `${text(next)} as the next subscriber`
  return [
    `At position ${position}, ${plainText(wordsOf(world, node))} stores ${stored}.`,
    ...(is_wrong ? ['That is wrong.'] : []),
    ...(candidate >= 0 ? [`Its candidate is ${text(candidate)}.`] : []),
  ]
}

/** Words the positions that a subscriber has taken over, and from which node if that is only one. */
function takenOver(world: Named, entries: Entries, { changed }: NewSubscription): Words {
  const positions = changed.map(({ position }) => position).toSorted((a, b) => a - b)
  const ranges: number[][] = []
  for (const p of positions)
    if (ranges.at(-1)?.at(-1) === p - 1) ranges.at(-1)!.push(p)
    else ranges.push([p])
  const what =
    ranges.length > MOST_RANGES
      ? plural(positions.length, 'position')
      : `${positions.length > 1 ? 'the positions' : 'position'} ${andList(ranges.map(rangeText))}`
  const [former = -1, ...others] = new Set(changed.map(({ node, before }) => entries.at(node, before)?.node))
  return former < 0 || others.length ? [what] : say`${what} from ${wordsOf(world, former)}`
}

/** Says how many entries have changed, and how many messages that took. */
export function costText(
  { ring }: Entries,
  { changed, other_changes, announcement, nodes }: NewSubscription,
): string {
  const share = `${count(changed.length)} of the ${plural(ring.entries.length, 'entry', 'entries')}`
  const entries = other_changes
    ? `${share} changed to ${nodes.length > 1 ? 'these subscribers' : 'this subscriber'}.`
    : `${2 * changed.length < ring.entries.length ? 'Only ' : ''}${share} changed.`
  if (!announcement) return capitalise(entries)
  const { message, sent, is_broadcast } = announcement
  const subject = nodes.length > 1 ? `Their ${message}s were` : `Its ${message} was`
  return `${capitalise(entries)} ${subject} ${is_broadcast ? 'broadcast' : 'sent'} ${sent === 1 ? 'once' : `${count(sent)} times`}.`
}

/** Adds what a new subscription has changed to a story that is about that subscription, or about nothing. */
export function withSubscription(story: Story, scene: Scene, world: Named, entries: Entries): Story {
  const { subscription } = entries.ring
  const { main, status } = story
  const [deed, other] = main.deeds ?? []
  if (!subscription?.changed.length || deed?.events[0].do !== 'subscribe' || other) return story
  const ids = subscription.nodes.map((v) => world.ids[v])
  if (!deed.events.every(({ node }) => node === undefined || ids.includes(node))) return story
  const text = costText(entries, subscription)
  const state = `${status.lead} ${status.text}`.trim()
  if (ids.length > 1)
    return { main, status: status.lead ? status : { ...status, text, details: [state, ...status.details] } }
  const clause = say`${clauseOf(deed, scene.name)}, and ${deed.own ? 'it ' : ''}took over ${takenOver(world, entries, subscription)}`
  const details = [state, ...status.details]
  return { main: { ...main, words: sentence(clause) }, status: { ...status, text, details } }
}
