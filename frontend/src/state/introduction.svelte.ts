/**
 * The first minute: a visitor switches off a router and sees the others heal, and a report take another way. Then the
 * parts of the page appear, one after the other. Only the visitor moves it on.
 */
import type { Hop } from './route'
import { inBrowser, saveText } from '../util/storage'
import type { Publication } from '../wire/messages.gen'

export type Chapter = 'fault' | 'healing' | 'detour' | 'layers' | 'overlay'

export interface Report {
  publication: Publication
  route: Hop[]
}

export interface Caption {
  title: string
  text: string
  /** The label of the main button, and what it does; null: the visitor has to wait. */
  action: string
  next: (() => void) | null
  /** A second button, which leaves the introduction. */
  other?: { label: string; run: () => void }
  /** The text is still changing, so screen readers wait. */
  busy?: boolean
}

const CHAPTERS: readonly Chapter[] = ['fault', 'healing', 'detour', 'layers', 'overlay']
const KEY = 'ringcast.introduced'

class Introduction {
  /** null: it is over, and everything is shown. */
  chapter = $state<Chapter | null>(null)
  /** The router that the visitor is asked to switch off; -1: it is not chosen yet. */
  marked = $state(-1)
  /** The last report before the fault, and the one that the visitor sent after the healing. */
  before = $state.raw<Report | null>(null)
  after = $state.raw<Report | null>(null)

  /** Starts, unless this browser has seen it and it is not asked for `again`. */
  begin(again = false): void {
    try {
      if (!again && localStorage.getItem(KEY) !== null) return
    } catch {
      return // it would appear every time
    }
    this.chapter = 'fault'
    this.before = this.after = null
  }

  /** Moves on from `chapter`, if that is the current one. */
  leave(chapter: Chapter): void {
    if (this.chapter !== chapter) return
    const next = CHAPTERS[CHAPTERS.indexOf(chapter) + 1]
    if (next) this.chapter = next
    else this.end()
  }

  end(): void {
    if (!this.chapter) return
    this.chapter = null
    saveText(inBrowser, KEY, '1')
  }

  /** In these steps the map shows the visitor's report and no other publication. */
  get showsReport(): boolean {
    return this.chapter === 'detour' || this.chapter === 'layers'
  }

  /** Whether the page has got so far. */
  shows(chapter: Chapter): boolean {
    return this.chapter === null || CHAPTERS.indexOf(this.chapter) >= CHAPTERS.indexOf(chapter)
  }
}

export const introduction = new Introduction()
