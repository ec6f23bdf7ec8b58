/**
 * Decides when a change of the web UI becomes an entry of the browser's history, and which address the entry gets.
 *
 * A `Place` is what the window shows, and the web UI reports it after every change. The first navigation after an action
 * of the user adds an entry, and every other change replaces the current entry. An action with several effects therefore
 * adds one entry, and nothing that happens automatically after Back can remove the entries ahead or make the user press
 * Back twice.
 */
import { publicPath } from '../util/rootPath'
import type { Interrupted, LessonAsked } from './openPanels.svelte'
import { LEARN } from './url'
import { withView, type View } from './view'

/** Some servers, proxies and apps refuse longer addresses. */
const LONGEST_ADDRESS = 8_000

/** What the window shows. It is the state of a history entry, so it holds no token. */
export interface Place {
  /** The key of the run in this tab: see visitedRuns.ts. */
  run: string
  /** The link that the run was opened from, as `addressKey` writes it; empty: none. */
  from: string
  /** The fragment of the latest link to the run; empty: none. The address has it unless it is too long. */
  link: string
  view: View
  edited: boolean
  introduction: boolean
  lesson: LessonAsked | 'all' | null
  /** The code editor is open. */
  editing: boolean
  drawing: boolean
  why: number | null
  /** Identifies the publication of `why` across branches. Entries of version 2.2.0 do not have it. */
  whyAbout?: string
  /** Entries of versions up to 2.3.0 have neither of these two fields. */
  whySubscriber?: string
  whyInterrupted?: Interrupted | null
  sweep: { id: string | null } | null
  /** The settings of the sweep's chart. */
  chart: string
}

/** Returns the path and hash for a `Place`. `home` is the address of the web UI without a run. */
export function addressOf(place: Place, home: string): string {
  const { sweep, chart, lesson, from, link, view, introduction } = place
  if (sweep) return publicPath(sweep.id === null ? '/sweep' : `/sweep/${sweep.id}${chart && `#${chart}`}`)
  if (lesson === 'all') return home + LEARN
  if (lesson) {
    const more = lesson.result ?? (lesson.step > 1 && lesson.step)
    return `${home}#lesson.${lesson.name}${more ? `.${more}` : ''}`
  }
  if (from.startsWith('#watch.')) return home + from
  if (from) return withView(from.startsWith('/') ? publicPath(from) : home + from, view)
  return link && !introduction && !isTooLong(place, home) ? withView(`${home}#${link}`, view) : home
}

/** Whether the run's own link does not fit into the address. */
export function isTooLong({ link, view }: Place, home: string): boolean {
  const origin = globalThis.location?.origin ?? ''
  return withView(`${origin}${home}#${link}`, view).length > LONGEST_ADDRESS
}

/** Returns the settings of a sweep's chart that make its goal. Another goal is another question, unlike another chart. */
const goalIn = (chart: string): string[][] =>
  [...new URLSearchParams(chart)].filter(([key]) =>
    /^(minimise|maximise|choose|at_(least|most)\..+)$/.test(key),
  )

/**
 * Returns a key that differs between two states if a user would call the change a navigation. Lessons, the introduction
 * and each edit start runs of their own, so those runs do not count.
 */
function nameOf({ sweep, chart, lesson, introduction, edited, run, why, drawing }: Place): string {
  if (sweep) return JSON.stringify([sweep.id, goalIn(chart), drawing])
  if (lesson && lesson !== 'all') return JSON.stringify([lesson.name, lesson.step, why, drawing])
  return JSON.stringify([introduction ? 'introduction' : edited ? 'edited' : run, lesson, why, drawing])
}

export class Entries {
  /** The state of the current entry; null if it has only an address so far. */
  private current: Place | null = null
  private mayPush = false

  /** `framed`: the history belongs to another page, which must get no entries from this one. */
  constructor(
    private readonly history: Pick<History, 'pushState' | 'replaceState'>,
    private readonly home: string,
    private readonly framed: boolean,
  ) {}

  /** Allows a new entry, because the user has clicked, pressed a key or dropped a file. */
  acted(): void {
    this.mayPush = !this.framed
  }

  /** Notes that the browser has gone to an entry with this state. */
  arrived(place: Place | null): void {
    this.current = place
    this.mayPush = false
  }

  /** Adds a history entry for this state if the user has navigated, and otherwise replaces the current entry. */
  record(place: Place): void {
    const { current } = this
    if (JSON.stringify(place) === JSON.stringify(current)) return
    // The run that starts from a drawing takes over the drawing's entry.
    if (current?.drawing && current.run !== place.run) this.mayPush = false
    const pushes = this.mayPush && current !== null && nameOf(current) !== nameOf(place)
    try {
      this.history[pushes ? 'pushState' : 'replaceState'](place, '', addressOf(place, this.home))
    } catch {
      return // Browsers refuse in a sandboxed frame, or after many calls. The next change tries again.
    }
    this.current = place
    if (pushes) this.mayPush = false
  }
}
