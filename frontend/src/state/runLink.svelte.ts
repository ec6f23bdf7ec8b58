/**
 * Keeps a link to the owner's run up to date, for the address bar and for a replay after the session has ended.
 *
 * A run is deterministic, so a link stays true while the run merely continues. A new link is therefore needed only after
 * a command, a pause, a jump or a change of the comparison. A run that was opened from a link keeps that link until then.
 */
import { untrack } from 'svelte'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { api } from '../wire/api'
import { inPage } from '../wire/connection'
import { opening } from './open.svelte'
import { ui } from './openPanels.svelte'
import { visitedRuns } from './visitedRuns'

/** Changes that follow each other more quickly get one link. */
const REST_MS = 200
/** A long link takes the server long to make, so the run has to rest longer. */
const CHARACTERS_PER_MS = 200
/** A run inside the browser ends with a reload, which loses at most this much of its progress. */
const KEEP_EVERY_MS = 5_000

/** Whether the link that the run was opened from still describes it. */
function isAsOpened(): boolean {
  const { from, opened } = opening.shown ?? {}
  const { state, scenario } = run
  if (!from || !opened || !state || session.diverged) return false
  if ((scenario?.compare?.length ?? 0) !== opened.compared) return false
  return state.playing || state.t === opened.t || state.t === opened.from_s
}

/** Notes whether a recipient's run should play or pause, unless the link already says so. */
function noteAfterwards(): void {
  const { playing, until } = run.state ?? {}
  const opened = opening.from ? opening.shown?.opened : undefined
  const plays = Boolean(playing) && !(opened && until?.what === 'time' && until.t === opened.t)
  const playsByItself = opened !== undefined && opened.from_s !== null
  opening.afterwards = plays === playsByItself ? null : plays ? 'play' : 'pause'
}

/** Stores a link to the current moment, so that a reload can resume a run inside the browser. */
async function keepTime(): Promise<void> {
  const key = opening.key
  const link = await api.link(run.session).catch(() => null)
  if (link && opening.isShown(key) && run.state?.playing)
    visitedRuns.update(key, { link: link.fragment, playing: true })
}

/** Requests a new link whenever the owner's run has changed. Call it while the app is set up. */
export function followRun(): void {
  // The link to an edited run needs the code, which only Share adds. A testbed cannot be replayed.
  const isOwn = $derived(opening.hasArrived && session.owner && !run.edited && !run.real)
  const playing = $derived(run.state?.playing ?? false)
  const needsLink = $derived(isOwn && !isAsOpened())
  const moment = $derived([run.state?.jumps, playing ? run.hurrying : run.state?.t].join())

  session.onLinked = (fragment) => opening.relink(fragment)
  $effect(() => {
    // The link stays at the moment that *Why?* has interrupted, so it is made before the rewinding.
    if (!needsLink || (ui.why !== null && run.looksBack)) return
    void [run.session, run.events, session.compared, moment]
    const { length } = untrack(() => opening.link)
    const wait = ui.why === null && length ? REST_MS + length / CHARACTERS_PER_MS : 0
    const timer = setTimeout(() => run.send({ type: 'link' }), wait)
    return () => clearTimeout(timer)
  })
  $effect(() => {
    if (isOwn) noteAfterwards()
  })
  $effect(() => {
    if (!inPage || !isOwn || !playing) return
    const timer = setInterval(() => void keepTime(), KEEP_EVERY_MS)
    return () => clearInterval(timer)
  })
}
