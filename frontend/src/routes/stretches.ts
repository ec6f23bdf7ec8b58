/**
 * Groups the entries of a ring into stretches: successive positions that store the same next subscriber.
 *
 * The stretches follow from what the nodes store, and not from where the subscribers are, so they are true on a ring that
 * is wrong. Each partition has its own ring and numbers, so positions are compared only within a partition.
 */
import type { RingEntries, RingEntry } from '../wire/messages.gen'

export interface Stretch {
  /** Its entries, clockwise. */
  entries: [RingEntry, ...RingEntry[]]
  look: 'right' | 'changed' | 'wrong'
  /** The position that a changed stretch stored before; -1: none. */
  before: number
}

export class Entries {
  private readonly byPosition = new Map<string, RingEntry[]>()
  private readonly before: Map<string, number>

  /** `part` has the partition of each node. */
  constructor(
    readonly ring: RingEntries,
    private readonly part: ArrayLike<number>,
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
      const before = this.before.get(`${entry.node} ${entry.position}`)
      const look = entry.is_wrong ? 'wrong' : before === undefined ? 'right' : 'changed'
      const own: Stretch = { entries: [entry], look, before: before ?? -1 }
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
    return all.filter(({ entries, look }) => entries[0].next >= 0 || look === 'wrong')
  }
}
