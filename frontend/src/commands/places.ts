/** Identifies nodes and links in polls and in guesses about a hidden fault. */
import { idsAt, isAway } from '../run/model'
import { act } from './actions'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { placeCalled } from '../util/format'

/** The id of a node, or the ids of the two ends of a link. */
export type Place = string[]

export const nodePlace = (node: number): Place => idsAt(run.world, { node })
export const linkPlace = (link: number): Place => idsAt(run.world, { link })
export const placeName = (place: Place): string =>
  placeCalled(
    place.map((id) => run.name(id)),
    ' – ',
  )

export const selectedPlace = (): Place | null => run.selection && idsAt(run.world, run.selection)

/** Returns the links of the selected node, so that a link can be chosen by touch or keyboard. */
export function selectedLinks(): Place[] {
  const { from, to } = run.world
  return [...from.keys()]
    .filter((k) => (from[k] === run.node || to[k] === run.node) && !isAway(run.model, k))
    .map(linkPlace)
}

/** Sends a guess of where the hidden fault is. An empty guess gives up. */
export function guess(where: Place): void {
  if (run.looksBack) session.seek(null) // a command in the past would make a branch without the later guesses
  void act({ do: 'guess', where })
}
