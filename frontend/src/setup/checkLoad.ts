/** Limits the load of checks. Each check occupies one of the few workers that all visitors share. */
import type { Topology } from '../run/scenario'

/** Checking a larger network can take seconds, so it is checked only when the user confirms the choice. */
export const MOST_NODES_WHILE_EDITING = 500

/** How many nodes a topology asks for; 0 for a built-in network, whose topology does not say. */
export function nodesOf(topology: Topology): number {
  const { nodes, groups, n, rows, cols, Z } = topology as Record<string, unknown>
  if (Array.isArray(nodes)) return nodes.length
  const grouped = Object.values(groups ?? {}).reduce((sum: number, size) => sum + Number(size), 0)
  return Math.max(grouped, Number(n ?? 0), Number(rows ?? 0) * Number(cols ?? 0), Number(Z ?? 0) ** 2)
}

let previous: Promise<unknown> = Promise.resolve()

/**
 * Sends a request after all earlier requests have returned. Returns null without sending if it is no longer wanted by
 * then.
 */
export function inTurn<T>(send: () => Promise<T>, isWanted: () => boolean): Promise<T | null> {
  const answer = previous.then(() => (isWanted() ? send() : null))
  previous = answer.catch(() => null)
  return answer
}
