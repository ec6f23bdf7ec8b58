/**
 * Groups the entries of a ring into stretches: successive positions that store the same next subscriber.
 *
 * The stretches follow from what the nodes store, and not from where the subscribers are, so they are true on a ring that
 * is wrong. Each partition has its own ring and numbers, so positions are compared only within a partition.
 */
import type { LeaseRules, RingEntries, RingEntry } from '../wire/messages.gen'

export interface Stretch {
  /** Its entries, clockwise. */
  entries: [RingEntry, ...RingEntry[]]
  /** An outdated entry is `fresh` or `stale`. Without an age, it is `old` if its node has left, and otherwise `wrong`. */
  look: 'right' | 'changed' | 'wrong' | 'fresh' | 'stale' | 'old' | 'replaced'
  /** The position that a changed or replaced stretch stored before; -1: none. */
  before: number
}

/** What the ring needs to show the life of its entries. */
export interface Leases {
  /** null: the entries have no age. */
  rules: LeaseRules | null
  /** The only node that has unsubscribed; undefined: the wrong entries are shown, as after a fault. */
  left: number | undefined
  /** Names the channel of the entries if the run has several, as in " for “news”". */
  channel?: string
}

/** Whether an entry is among those that the ring follows: it points at the node that has left, or else it is wrong. */
export const isOutdated = ({ old_node, is_wrong }: RingEntry, { left }: Leases): boolean =>
  left === undefined ? is_wrong : old_node !== undefined

/** Whether each node with an amber disc has an old entry. The discs also mark the errors of other channels and layers. */
export function areAllOld(wrong: readonly number[], entries: readonly RingEntry[]): boolean {
  const old = new Set(entries.flatMap(({ node, old_node }) => (old_node === undefined ? [] : [node])))
  return wrong.every((v) => old.has(v))
}

/** Groups the entries of an outdated or wrong stretch that have the same candidate. The other entries leave gaps. */
export function candidatesOf({ entries, look }: Stretch): Stretch['entries'][] {
  const groups: Stretch['entries'][] = []
  entries.forEach((entry, k) => {
    if (entry.candidate < 0 || look === 'right' || look === 'changed' || look === 'replaced') return
    if (entries[k - 1]?.candidate === entry.candidate) groups.at(-1)!.push(entry)
    else groups.push([entry])
  })
  return groups
}

export class Entries {
  private readonly byPosition = new Map<string, RingEntry[]>()
  private readonly before: Map<string, number>

  /** `part` has the partition of each node. With `leases`, stretches also split where their states differ. */
  constructor(
    readonly ring: RingEntries,
    private readonly part: ArrayLike<number>,
    readonly leases: Leases | null = null,
  ) {
    for (const entry of ring.entries) {
      const key = this.keyOf(entry.node, entry.position)
      this.byPosition.set(key, [...(this.byPosition.get(key) ?? []), entry])
    }
    const changed = ring.subscription?.changed ?? []
    this.before = new Map(changed.map(({ node, position, before }) => [`${node} ${position}`, before]))
  }

  private keyOf(node: number, position: number): string {
    return `${this.part[node]} ${position}`
  }

  /** Returns the entry at a position of this node's ring, unless no node or several nodes claim that position. */
  at(node: number, position: number): RingEntry | undefined {
    const found = this.byPosition.get(this.keyOf(node, position))
    return found?.length === 1 ? found[0] : undefined
  }

  /** Returns the stretch that consists of one entry. */
  private stretchOf(entry: RingEntry): Stretch {
    const { leases } = this
    const { node, position, lease, replaced, is_wrong } = entry
    const own = (look: Stretch['look'], before = -1): Stretch => ({ entries: [entry], look, before })
    if (leases && isOutdated(entry, leases))
      return own(
        lease ? (lease.state === 'fresh' ? 'fresh' : 'stale') : leases.left === undefined ? 'wrong' : 'old',
      )
    if (is_wrong) return own('wrong')
    if (replaced && leases?.left !== undefined) return own('replaced', replaced.before)
    const before = this.before.get(`${node} ${position}`)
    return own(before === undefined ? 'right' : 'changed', before)
  }

  /** Returns the stretches. A stretch may continue from the last position of its ring to position 0. */
  stretches(): Stretch[] {
    const all: Stretch[] = []
    const sorted = this.ring.entries
      .filter((entry) => this.at(entry.node, entry.position) === entry)
      .toSorted((a, b) => this.part[a.node]! - this.part[b.node]! || a.position - b.position)
    const isAlike = (a: Stretch, b: Stretch): boolean =>
      a.look === b.look && a.before === b.before && a.entries[0].next === b.entries[0].next
    let first: Stretch | undefined
    sorted.forEach((entry, k) => {
      const own = this.stretchOf(entry)
      const last = all.at(-1)
      const continues = last?.entries.at(-1) === this.at(entry.node, entry.position - 1)
      if (last && continues && isAlike(last, own)) last.entries.push(entry)
      else all.push(own)
      if (entry.position === 0) first = own
      const following = sorted[k + 1]
      if (following && this.part[following.node] === this.part[entry.node]) return
      const end = all.at(-1)!
      if (first && first !== end && isAlike(first, end))
        end.entries.push(...all.splice(all.indexOf(first), 1)[0]!.entries)
      first = undefined
    })
    return all.filter(({ entries, look }) => entries[0].next >= 0 || look === 'wrong' || look === 'replaced')
  }
}
