/** Records to which broker each client has been attached, and which publications it still expects. */
import type { Attached, Publication } from '../wire/messages.gen'
import type { State } from './model'
import { idsOf, PENDING } from './subscribers'

/** From `from` to `to` the node was attached to `broker`; -1: to none. */
export interface Stay {
  from: number
  to: number
  broker: number
}

/** A publication for a node. */
export interface Expected {
  published: number
  /** null: not yet. */
  delivered: number | null
  /** It will never come. */
  missed: boolean
}

interface Published {
  t: number
  /** The time of delivery by the index of each subscriber; null means not delivered. */
  wanted: Map<number, number | null>
  /** The subscribers that may still receive it. */
  pending: Set<number>
}

const MOST_PUBLICATIONS = 1000
/** The most stays that are kept for each node. */
const MOST_STAYS = 1000
/** If two states are more seconds apart than this, the attachments in between are unknown. */
const GAP = 10

export class Attachments {
  private stays: Stay[][] = []
  private readonly published = new Map<number, Published>()

  /** Records each node's broker in a new state. A state from the past is ignored. */
  follow({ t, broker }: State): void {
    broker.forEach((now, v) => {
      const stays = (this.stays[v] ??= [])
      const last = stays.at(-1)
      if (last && t < last.to) return
      const follows = last !== undefined && t - last.to <= GAP
      if (follows) last.to = t
      if (follows && last.broker === now) return
      stays.push({ from: t, to: t, broker: now })
      if (stays.length > MOST_STAYS) stays.shift()
    })
  }

  /** Records a new publication, or the progress of a known publication. */
  note(p: Publication, indexOf: (id: string) => number): void {
    const { number, t, delivered } = p
    const wanted = [...idsOf(p), ...Object.keys(delivered)]
    this.published.set(number, {
      t,
      wanted: new Map(wanted.map((id) => [indexOf(id), delivered[id]?.t ?? null])),
      pending: new Set(idsOf(p, PENDING).map(indexOf)),
    })
    const [oldest] = this.published.keys()
    if (this.published.size > MOST_PUBLICATIONS && oldest !== undefined) this.published.delete(oldest)
  }

  /** Takes the server's record until `now`, and forgets publications after it. */
  restore({ t: times, node, broker }: Attached, now: number): void {
    this.stays = []
    times.forEach((from, i) => {
      const stays = (this.stays[node[i]!] ??= [])
      const last = stays.at(-1)
      if (last) last.to = from
      stays.push({ from, to: now, broker: broker[i]! })
    })
    for (const [number, { t: published, wanted, pending }] of this.published) {
      if (published > now) this.published.delete(number)
      for (const [v, delivered] of wanted) {
        if ((delivered ?? 0) <= now) continue
        wanted.set(v, null)
        pending.add(v)
      }
    }
  }

  forget(): void {
    this.stays = []
    this.published.clear()
  }

  /** The nodes that have never been brokers. */
  clients(): number[] {
    return [...this.stays.keys()].filter((v) => this.staysOf(v).every(({ broker }) => broker !== v))
  }

  staysOf(v: number): readonly Stay[] {
    return this.stays[v] ?? []
  }

  /** Returns the publications that were meant for node `v`, with the state of each delivery. */
  expectedBy(v: number): Expected[] {
    return [...this.published.values()].flatMap(({ t, wanted, pending }) => {
      const delivered = wanted.get(v)
      return delivered === undefined
        ? []
        : [{ published: t, delivered, missed: delivered === null && !pending.has(v) }]
    })
  }
}
