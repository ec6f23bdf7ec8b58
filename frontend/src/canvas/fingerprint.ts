/**
 * Hashes a state, so that the pictures can skip repainting. The server sends a state up to twenty times a second, and
 * most of these states change nothing but the time.
 */
import { COLUMNS, type State } from '../run/model'

const known = new WeakMap<State, { version: number; print: number }>()

/** Returns a non-negative hash of what the pictures draw of a state, except its time and the positions of mobile nodes. */
export function fingerprint(state: State): number {
  const before = known.get(state)
  if (before?.version === state.version) return before.print
  let hash = 0
  const columns = [...COLUMNS.map((name) => state[name]), state.link, state.posStart, state.pos]
  for (const column of columns)
    for (let i = 0; i < column.length; i++) {
      hash = Math.imul(hash ^ column[i]!, 0x9e3779b1) + 1
      hash ^= hash >>> 15
    }
  known.set(state, { version: state.version, print: hash >>> 0 })
  return hash >>> 0
}
