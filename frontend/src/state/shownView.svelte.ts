/** Reads the view from the web UI, restores a view, and lets the audience follow the presenter's view. */
import { untrack } from 'svelte'
import { linkBetween } from '../canvas/failures'
import { idsAt } from '../run/model'
import { run, type Selection } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { api } from '../wire/api'
import type { SharedLink } from '../wire/messages.gen'
import { comparison } from './comparison.svelte'
import { opening } from './open.svelte'
import { ui } from './openPanels.svelte'
import type { Explained, View } from './view'

/** A view whose selection waits for its run. A node may join only during the replay. */
let waiting = $state.raw<View | null>(null)

/** An explanation that waits until its run has reached the shared moment. `session` is known once the run is there. */
let waitingWhy = $state.raw<{ why: Explained; session?: string } | null>(null)

function explained(): Explained | undefined {
  if (ui.why === null) return waitingWhy?.why
  const index = comparison.runs.indexOf(comparison.inspected)
  return { publication: ui.why, subscriber: ui.whySubscriber, run: index }
}

function selectedIds(): string[] {
  const { selection, world } = comparison.inspected
  return selection ? idsAt(world, selection) : []
}

/** Returns the selection for one node id or for the ids of a link's two ends; null if the run lacks it. */
function selectionOf(ids: readonly string[]): Selection {
  const [a = -1, b] = ids.map((id) => run.indexOf(id))
  if (b === undefined) return a < 0 ? null : { node: a }
  const link = linkBetween(run.world, a, b)
  return link < 0 ? null : { link }
}

export const shownView = (): View => ({
  pane: ui.pane,
  selected: waiting?.selected ?? selectedIds(),
  drawer: waiting?.drawer ?? ui.drawer,
  timeline: ui.timelineOpen,
  afterwards: opening.afterwards,
  why: explained(),
})

/** Returns the view for a link from Share, which leads up to the moment shown. */
export const sharedView = (): View => ({
  ...shownView(),
  afterwards: run.state?.playing && ui.why === null ? null : 'pause',
})

/** Requests the link for a shared view. *Why?* has rewound the run to before the outcome that it explains. */
export const linkFor = ({ why }: View): Promise<SharedLink> =>
  api.link(run.session, { present: Boolean(why) })

export function restoreView(view: View): void {
  waiting = view.selected.length ? view : null
  if (!waiting) comparison.select(null)
  ui.pane = view.pane
  ui.drawer = view.drawer
  ui.timelineOpen = view.timeline
  opening.afterwards = view.afterwards
  waitingWhy = view.why && ui.why === null ? { why: view.why } : null
}

/** Opens the explanation of a link at the link's moment, unless the user has gone elsewhere before that. */
function openWaitingWhy(): void {
  if (!waitingWhy || !opening.hasArrived) return
  const { why, session: id } = waitingWhy
  if (!id) return void (waitingWhy = { why, session: run.session })
  const shown = comparison.runs[why.run]
  const isThere = shown?.state?.replaying === null && shown.state.t >= (session.moment?.t ?? 0)
  if (id !== run.session || session.diverged || why.run > session.compared.length) waitingWhy = null
  else if (shown && isThere)
    untrack(() => {
      comparison.inspect(shown)
      ui.why = why.publication
      ui.whySubscriber = why.subscriber
      waitingWhy = null
    })
}

/** Applies a restored view's selection and explanation once its run has arrived. Call it while the app is set up. */
export function followView(): void {
  $effect(openWaitingWhy)
  $effect(() => {
    const view = waiting
    if (!view || !opening.hasArrived) return
    untrack(() => {
      comparison.select(selectionOf(view.selected), run)
      ui.drawer ??= view.drawer
      waiting = null
    })
  })
}

/**
 * Reports the presenter's pictures and selection, and applies them for viewers who follow. Call it while the app is set
 * up. `isCramped` tells whether this screen has no room for two pictures.
 */
export function followPresenter(isCramped: () => boolean): void {
  const { presenterMap } = session
  $effect(() => presenterMap.report({ pane: ui.pane, selected: selectedIds() }))

  const follows = $derived(run.welcomed && !session.owner && presenterMap.follows)
  // The watcher's own choices last until the presenter makes another one.
  const pane = $derived(presenterMap.seen.pane)
  const selected = $derived(JSON.stringify(presenterMap.seen.selected))
  $effect(() => {
    if (follows) ui.pane = pane === 'both' && isCramped() ? null : pane
  })
  $effect(() => {
    const ids = JSON.parse(selected) as string[]
    // In a poll, a watcher's selection is a vote.
    if (follows) untrack(() => session.asksForPlace || comparison.select(selectionOf(ids), run))
  })
}
