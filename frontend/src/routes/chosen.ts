/** Chooses which routing entries the pictures of a run show, from what the user or a lesson points at. */
import { FLAG, hasFlag } from '../run/model'
import type { Run } from '../run/run.svelte'
import { comparison } from '../state/comparison.svelte'
import { introduction } from '../state/introduction.svelte'
import { ui } from '../state/openPanels.svelte'
import { shownRoutes } from '../state/shownRoutes.svelte'
import { sketches } from '../state/sketches.svelte'
import type { NextHops, RingEntry } from '../wire/messages.gen'
import { entryNamed, type Choice } from './choice'
import { shownLeases } from './leases'
import { Entries, isOutdated, type Leases } from './stretches'

const pointedNodes = (shown: Run): number[] => ui.pointed.map((id) => shown.indexOf(id))
const rowOf = (shown: Run): typeof shownRoutes.row =>
  shown === comparison.inspected ? shownRoutes.row : null
/** An explanation, a move and the introduction need the pictures for themselves. */
export const isBusy = (): boolean => Boolean(sketches.why ?? sketches.move ?? introduction.chapter)

/** Returns the id of the subscriber whose next hops are wanted; null: the only subscriber. */
export function wantedSubscriber(shown: Run): string | null {
  const { hovered, node, model, world } = shown
  const nodes = [hovered && 'node' in hovered ? hovered.node : -1, node, ...pointedNodes(shown)]
  const found = nodes.find((v) => v >= 0 && hasFlag(model, v, FLAG.subscriber))
  return shown.builds('routes') ? (world.ids[found ?? -1] ?? null) : null
}

/** Returns the channel whose entries are wanted; null: only those of a new subscription. */
export function wantedChannel(shown: Run): string | null {
  const inLesson = ui.parts && ui.pointed.length && ui.shows('ring') && ui.shows('positions')
  return shown.builds('ring') && (rowOf(shown) || inLesson) ? shown.defaultChannel() : null
}

/** Returns the next hops to draw. A lesson shows them together with the control messages that turn them. */
export const chosenHops = (shown: Run): NextHops | null =>
  ui.shows('control') && !isBusy() ? (shown.routes?.next_hops ?? null) : null

/** A preview and an earlier publication have their own arcs and route, which cover a new subscription. */
const hasOtherRoute = (shown: Run): boolean => sketches.of(shown) !== null || shown.shownPublication !== null

export interface ChosenEntries {
  entries: Entries
  /** The entry that is drawn as an arrow, or beside leases as a card. */
  pointed: RingEntry | undefined
}

/** Returns the leases to draw. They stay during a preview, because pointing at a position also previews its node. */
export const chosenLeases = (shown: Run): Leases | null =>
  isBusy() || shown.shownPublication !== null ? null : shownLeases(shown)

/** Returns the entries with their leases. A row of the table or a lesson's node comes before the `choice`. */
export function leasedEntries(shown: Run, leases: Leases, choice: Choice | undefined): ChosenEntries | null {
  const ring = shown.routes?.ring
  if (!ring) return null
  const [row, nodes] = [rowOf(shown), ui.parts ? pointedNodes(shown) : []]
  const chosen = entryNamed(ring.entries, choice)
  const isOfLesson = (entry: RingEntry): boolean =>
    nodes.includes(entry.node) && (isOutdated(entry, leases) || entry.replaced !== undefined)
  const pointed =
    ring.entries.find(({ node, key }) => shown.world.ids[node] === row?.node && key === row?.key) ??
    (chosen && (isOfLesson(chosen) || choice?.by === 'user')
      ? chosen
      : (ring.entries.find(isOfLesson) ?? chosen))
  return { entries: new Entries({ ...ring, subscription: null }, shown.model.state.part, leases), pointed }
}

/** Returns the entries to draw. A lesson shows only the subscription and the candidates of the nodes that it points at. */
export function chosenEntries(shown: Run, isCovered = hasOtherRoute(shown)): ChosenEntries | null {
  const ring = shown.routes?.ring
  if (!ring || isBusy()) return null
  const [row, nodes] = [rowOf(shown), pointedNodes(shown)]
  // The answer to the request for this channel may not have arrived yet.
  const wanted = ring.channel === wantedChannel(shown) ? ring.entries : []
  const pointed = row
    ? wanted.find(({ node, key }) => shown.world.ids[node] === row.node && key === row.key)
    : wanted.find(({ node, candidate }) => ui.parts && candidate >= 0 && nodes.includes(node))
  const isAsked =
    !ui.parts || (ui.shows('positions') && ring.subscription?.nodes.some((v) => nodes.includes(v)))
  const subscription = isAsked && !isCovered ? ring.subscription : null
  if (!pointed && !subscription) return null
  return { entries: new Entries({ ...ring, subscription }, shown.model.state.part), pointed }
}
