/** Lists a client's publications for the chart of brokers, which is loaded later than their history. */
import type { Attachments } from './attachments'

/** A publication for a node. */
export interface Expected {
  published: number
  /** null: not yet. */
  delivered: number | null
  /** It will never come. */
  missed: boolean
}

/** Returns the publications that were meant for node `v`, with the state of each delivery. */
export function expectedBy(history: Attachments, v: number): Expected[] {
  return [...history.published.values()].flatMap(({ t, wanted, pending }) => {
    const delivered = wanted.get(v)
    return delivered === undefined
      ? []
      : [{ published: t, delivered, missed: delivered === null && !pending.has(v) }]
  })
}
