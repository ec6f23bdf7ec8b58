/** Keeps the browser's history in step with the web UI. Nothing else writes to the history; places.ts has the rules. */
import { untrack } from 'svelte'
import { run } from '../run/run.svelte'
import { embedding } from '../util/embedding'
import { unescapedHash } from '../util/unescapedHash'
import { home } from '../wire/connection'
import { introduction } from './introduction.svelte'
import { notices } from './notices.svelte'
import { opening } from './open.svelte'
import { ui } from './openPanels.svelte'
import { Entries, isTooLong, type Place } from './places'
import { leavePlace, leftPlace, reloadedPlace } from './reloadedPlace'
import { followRun } from './runLink.svelte'
import { followView, restoreView, shownView } from './shownView.svelte'
import { sweepPage } from './sweepPage.svelte'
import { LEARN, addressKey, readAddress, readSweepPath, saveSession, type Address } from './url'
import { readView } from './view'
import { newRunKey, visitedRuns, type VisitedRun } from './visitedRuns'

const ACTIONS = ['pointerdown', 'click', 'keydown', 'change', 'drop']

const base = home + location.search
const entries = new Entries(history, base, window !== window.top)

/** Lets an action that navigates twice add a second entry to the history. */
export const allowAnotherEntry = (): void => entries.acted()

/** Returns what the window shows now, as the state of a history entry. */
function currentPlace(): Place {
  const { lesson } = ui
  return {
    run: opening.key,
    from: opening.from,
    link: opening.link,
    view: shownView(),
    edited: opening.edited,
    introduction: introduction.chapter !== null || opening.introducing,
    lesson:
      lesson && lesson !== 'all' ? { name: lesson.name, step: lesson.step, result: lesson.result } : lesson,
    editing: ui.source?.editing ?? false,
    drawing: ui.drawing !== null,
    why: ui.why,
    whyAbout: ui.whyAbout,
    whySubscriber: ui.whySubscriber,
    whyInterrupted: ui.whyInterrupted,
    sweep: sweepPage.sweep,
    chart: sweepPage.chart,
  }
}

/**
 * Returns the tab's latest run if this is its address, so that the address leads to its session instead of a copy. The
 * user may have entered it again, or a reload that failed may have erased the state of the history entry.
 */
function ownRun(address: Address): VisitedRun | null {
  const { latest } = visitedRuns
  if (address.kind === 'link') return latest?.link === address.fragment && !latest.from ? latest : null
  if (address.kind !== 'lesson' || address.result) return null
  // A run that has been used outside its lesson no longer belongs to the lesson's address.
  const shown = leftPlace()?.place.lesson
  const isSame = typeof shown === 'object' && shown?.name === address.name && shown.step === address.step
  return isSame && latest?.lesson ? latest : null
}

/** Derives the state of a history entry that has only an address, because the user has followed a link or typed it. */
function placeOfAddress(): Place {
  const address = readAddress(location.pathname, location.hash)
  // The token then leaves the address bar, which a projector may show.
  if (address.kind === 'watch' && address.token)
    saveSession({ id: address.session, token: address.token, from: addressKey(address) })
  const sweep = readSweepPath(location.pathname)
  const lesson = address.kind === 'lesson' ? address : location.hash === LEARN ? 'all' : null
  const keepsRun = opening.key !== '' && (sweep ?? lesson) !== null
  const own = keepsRun ? null : ownRun(address)
  return {
    run: keepsRun ? opening.key : (own?.key ?? newRunKey()),
    from: lesson || own ? '' : addressKey(address),
    link: '',
    view: keepsRun ? { ...shownView(), why: undefined } : readView(location.hash),
    edited: false,
    introduction: false,
    lesson,
    editing: false,
    drawing: false,
    why: null,
    sweep,
    chart: sweep ? unescapedHash(location.hash).slice(1) : '',
  }
}

/** Shows the browser's current history entry. `loads` says that the document has just been loaded. */
function restore(loads: boolean): void {
  const state = (history.state ?? (loads && !embedding ? reloadedPlace() : null)) as Omit<
    Place,
    'link' | 'view'
  > | null
  // Entries of version 2.2.0 have neither a link nor a view.
  const stored = typeof state?.run === 'string' ? { link: '', view: readView(''), ...state } : null
  const place = stored ?? placeOfAddress()
  entries.arrived(history.state ? stored : null)

  const { lesson } = place
  const isLesson = lesson !== null && lesson !== 'all'
  if (JSON.stringify(lesson) !== JSON.stringify(currentPlace().lesson))
    ui.lesson = isLesson ? { ...lesson, returns: stored !== null || (loads && !embedding) } : lesson
  if (place.introduction) ui.source = null
  // Back from an edited run shows the code of the original's run, and not the draft.
  else if (opening.edited && place.editing && !place.edited && !isLesson) ui.source = {}
  else if (!loads && place.editing !== (ui.source?.editing ?? false))
    ui.source = place.editing ? { editing: true } : null
  // As 'new', the editor shows the unfinished drawing instead of replacing it with the run's network.
  ui.drawing = place.drawing ? (ui.drawing ?? 'new') : null
  ui.why = place.why
  ui.whyAbout = place.whyAbout ?? ''
  ui.whySubscriber = place.whySubscriber ?? ''
  ui.whyInterrupted = place.whyInterrupted ?? null
  ui.setup = ui.placing = ui.code = null
  ui.share = false
  sweepPage.sweep = place.sweep
  sweepPage.chart = place.chart

  if (!place.introduction) introduction.end()
  // Lessons and the introduction choose their own pictures.
  restoreView(
    isLesson || place.introduction
      ? { ...shownView(), selected: [], afterwards: null, why: undefined }
      : place.view,
  )
  if (place.link && !place.from) visitedRuns.recall(place.run, place.link, place.view.afterwards === 'play')
  const startsAgain = place.introduction && !(introduction.chapter && opening.isShown(place.run))
  if (startsAgain) void opening.introduce()
  else void opening.show(place.run, place.from, isLesson && !place.sweep && place.why === null)
  record()
}

/** Writes the current state to the history. An embedded web UI keeps its address, from which it starts again. */
function record(): void {
  if (!embedding) entries.record(currentPlace())
}

/** Warns once if the run's link is too long for the address bar, and points to Share. */
function pointToShare(): void {
  let hasSaid = false
  $effect(() => {
    const place = currentPlace()
    if (hasSaid || !place.link || place.from || place.lesson || place.sweep || !isTooLong(place, base)) return
    hasSaid = true
    untrack(() =>
      notices.warn(
        'This run is too large for the address bar',
        'Reloading and Back still work. To send the run to somebody, use Share.',
      ),
    )
  })
}

export function tabTitle(): string {
  const name = run.scenario?.name
  const parts = ui.drawing
    ? ['Network editor']
    : sweepPage.sweep
      ? [sweepPage.title]
      : ui.why !== null
        ? ['Why?', name]
        : ui.lesson
          ? [ui.lesson === 'all' ? 'Learn' : ui.lessonTitle || name]
          : [introduction.chapter ? 'Introduction' : name]
  return [...parts, 'Ringcast'].filter(Boolean).join(' — ')
}

/** Opens what the address names, and keeps the history up to date from then on. Call it while the app is set up. */
export function startNavigation(): void {
  untrack(() => restore(true))
  // Following a link that changes only the hash causes this event too.
  addEventListener('popstate', () => restore(false))
  for (const action of ACTIONS) addEventListener(action, () => entries.acted(), { capture: true })
  // Before the page is updated, so that the entry that is left keeps its title.
  $effect.pre(record)
  followView()
  if (embedding) return
  addEventListener('pagehide', () => leavePlace(currentPlace()))
  followRun()
  pointToShare()
}
