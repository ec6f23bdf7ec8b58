/** Words the stretches of a ring. Labels are alternatives, the longest first, and a bare number is never a label. */
import { called, plural } from '../util/format'
import type { RingEntry } from '../wire/messages.gen'
import { targetText } from './leaseWords'
import type { Named } from './migrationWords'
import { candidatesOf, type Entries, type Stretch } from './stretches'

const MOST_READ_ALOUD = 12

/** Returns the labels that name a position, with its node if that is given. */
function naming(world: Named, word: string, position: number, node: number | undefined): string[] {
  if (position < 0) return [`${word}: none`]
  const shorter = node === undefined ? [] : [called(world.names[node] ?? '?'), `at p${position}`]
  return [targetText(world, position, node), ...shorter].map((text) => `${word}: ${text}`)
}

/** Returns the node to name for the position that a stretch stores. Beside leases, only the engine says which. */
const nextNode = (entries: Entries, [first]: Stretch['entries']): number | undefined =>
  entries.leases ? (first.old_node ?? first.next_node) : entries.at(first.node, first.next)?.node

const formerNode = (entries: Entries, { entries: [first], before }: Stretch): number | undefined =>
  entries.leases ? entries.leases.left : entries.at(first.node, before)?.node

export function labelsOf(world: Named, entries: Entries, { entries: own, look }: Stretch): string[] {
  const [{ next }] = own
  const named = (word: string): string[] => naming(world, word, next, nextNode(entries, own))
  if (look === 'right' || look === 'changed') return [...named('next'), `to p${next}`]
  if (next < 0) return look === 'wrong' ? ['wrong: empty', 'empty'] : ['now: empty', 'empty']
  if (look === 'replaced') return [...named('now'), `to p${next}`]
  const isOfRepair = entries.leases?.left === undefined && look !== 'wrong'
  return isOfRepair ? [...named(`wrong, ${look}`), `wrong, ${look}`, 'wrong'] : [...named(look), look]
}

/** Returns the labels that say what a changed or replaced stretch has stored before. */
export const beforeLabels = (world: Named, entries: Entries, stretch: Stretch): string[] =>
  stretch.look === 'changed' || stretch.look === 'replaced'
    ? naming(world, 'before', stretch.before, formerNode(entries, stretch))
    : []

export function candidateLabels(world: Named, { candidate, candidate_node }: RingEntry): string[] {
  const name = candidate_node === undefined ? [] : [called(world.names[candidate_node] ?? '?')]
  const texts = naming(world, 'candidate', candidate, candidate_node).slice(0, 2)
  return [...texts, targetText(world, candidate, candidate_node), ...name]
}

export const rangeText = (positions: readonly number[]): string =>
  positions.length > 1 ? `${positions[0]} to ${positions.at(-1)}` : String(positions[0])

const rangeOf = (own: readonly RingEntry[]): string => rangeText(own.map(({ position }) => position))

/** Lists the stretches for a screen reader. */
export function stretchesText(world: Named, entries: Entries, stretches: readonly Stretch[]): string {
  const rank = ({ look }: Stretch): number => Number(look === 'right')
  const chosen = stretches.toSorted((a, b) => rank(a) - rank(b)).slice(0, MOST_READ_ALOUD)
  const text = (position: number, node: number | undefined): string =>
    position < 0 ? 'none' : targetText(world, position, node)
  const sentences = chosen.flatMap((stretch) => {
    const { entries: own, look, before } = stretch
    const instead = `, instead of ${text(before, formerNode(entries, stretch))}`
    const fault = own[0].old_node === undefined ? ', which is wrong' : ', which has left'
    const remark = {
      right: '',
      changed: instead,
      replaced: instead,
      wrong: fault,
      old: fault,
      fresh: `${fault} (fresh)`,
      stale: `${fault} (stale)`,
    }[look]
    return [
      `At ${rangeOf(own)}, the next subscriber${entries.leases?.channel ?? ''} is ${text(own[0].next, nextNode(entries, own))}${remark}.`,
      ...(entries.leases ? candidatesOf(stretch) : []).map(
        (group) =>
          `At ${rangeOf(group)}, the candidate is ${text(group[0].candidate, group[0].candidate_node)}.`,
      ),
    ]
  })
  const more = stretches.length - chosen.length
  return [...sentences, ...(more ? [`${plural(more, 'further stretch', 'further stretches')}.`] : [])].join(
    ' ',
  )
}
