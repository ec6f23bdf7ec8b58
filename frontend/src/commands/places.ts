/** A node or a link as an answer: its id, or the ids of its ends. */
import { idsAt, isAway } from '../run/model'
import { act } from './actions'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'

export type Place = string[]

export const nodePlace = (node: number): Place => idsAt(run.world, { node })
export const linkPlace = (link: number): Place => idsAt(run.world, { link })
export const placeName = (place: Place): string => place.map((id) => run.name(id)).join(' – ')

export const selectedPlace = (): Place | null => run.selection && idsAt(run.world, run.selection)

/** The links of the selected node. Fingers and keys reach a link this way. */
export function selectedLinks(): Place[] {
  const { from, to } = run.world
  return [...from.keys()]
    .filter((k) => (from[k] === run.node || to[k] === run.node) && !isAway(run.model, k))
    .map(linkPlace)
}

/** Says where the hidden fault is; nowhere: gives up. */
export function guess(where: Place): void {
  if (run.looksBack) session.seek(null) // a command in the past would make a branch without the later guesses
  void act({ do: 'guess', where })
}
