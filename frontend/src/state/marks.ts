/** Reads what the pictures mark from a run: the states of the subscribers, and the lossy links. */
import { run, type Run } from '../run/run.svelte'
import { idsOf, stateOf, type SubscriberState } from '../run/subscribers'
import type { LossyLink, Publication } from '../wire/messages.gen'
import { introduction } from './introduction.svelte'
import { ui } from './openPanels.svelte'
import { previewing } from './previewing.svelte'
import { sketches } from './sketches.svelte'

/**
 * Returns the publication whose states the pictures show: the chosen publication, or else the latest. An explanation and
 * a preview have their own states. The preview after a fault comes unasked, so it does not hide a miss.
 */
export function markedPublication(shown: Run): Publication | undefined {
  const isPreviewed = sketches.of(shown)?.isHypothetical && !previewing.isLive
  if (run.hurrying || introduction.chapter || ui.why !== null || isPreviewed) return undefined
  const chosen = run.shownPublication ?? sketches.floodOf(shown)?.charted ?? null
  return shown.publications.findLast(({ number }) => chosen === null || number === chosen)
}

/** Returns the subscribers of a publication as nodes, each with its state. */
export function statesOf(shown: Run, publication: Publication | undefined): [number, SubscriberState][] {
  if (!publication) return []
  return idsOf(publication)
    .map((id): [number, SubscriberState] => [shown.indexOf(id), stateOf(publication, id)!])
    .filter(([node]) => node >= 0 && !shown.world.removed?.has(node))
}

/** Returns the links that lose more than all other links do. */
export function lossyLinksOf({ state }: Run): LossyLink[] {
  const losses = state?.losses
  return losses?.links.filter(({ loss, back }) => Math.max(loss, back) > losses.everywhere) ?? []
}
