/** A node or a link as an answer: its id, or the ids of its ends. */
import { LINK } from '../run/model'
import { act } from './actions'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'

export type Place = string[]

const ids = (...nodes: (number | undefined)[]): Place => nodes.flatMap((v) => run.world.ids[v ?? -1] ?? [])

export const nodePlace = (v: number): Place => ids(v)
export const linkPlace = (k: number): Place => ids(run.world.from[k], run.world.to[k])
export const placeName = (place: Place): string => place.map((id) => run.name(id)).join(' – ')

export function selectedPlace(): Place | null {
  const { selection } = run
  return selection && ('node' in selection ? nodePlace(selection.node) : linkPlace(selection.link))
}

/** The links of the selected node. Fingers and keys reach a link this way. */
export function selectedLinks(): Place[] {
  const { from, to } = run.world
  const isThere = (k: number): boolean => !((run.model.state.link[k] ?? 0) & LINK.away)
  return [...from.keys()]
    .filter((k) => (from[k] === run.node || to[k] === run.node) && isThere(k))
    .map(linkPlace)
}

/** Says where the hidden fault is; nowhere: gives up. */
export function guess(where: Place): void {
  if (run.looksBack) session.seek(null) // a command in the past would make a branch without the later guesses
  void act({ do: 'guess', where })
}
