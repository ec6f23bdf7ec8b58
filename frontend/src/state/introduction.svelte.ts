/**
 * Holds the state of the introduction. A visitor sees a publication, switches off a node on its route, and sees the
 * network heal and the next publication take another route. Then a network of six nodes unfolds into its ring. Only the
 * visitor advances the chapters.
 */
import type { Hop } from './route'
import { inBrowser, saveText } from '../util/storage'
import type { Publication } from '../wire/messages.gen'

const CHAPTERS = ['fault', 'healing', 'detour', 'tree', 'ring'] as const
export type Chapter = (typeof CHAPTERS)[number]

export interface Routed {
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

const KEY = 'ringcast.introduced'

class Introduction {
  /** null: it is over, and everything is shown. */
  chapter = $state<Chapter | null>(null)
  /** The node that the visitor is asked to switch off; -1: it is not chosen yet. */
  marked = $state(-1)
  /** The last publication before the fault, and the visitor's publication after the healing. */
  before = $state.raw<Routed | null>(null)
  after = $state.raw<Routed | null>(null)
  /** How far the six nodes have unfolded into their ring, from 0 to 1. */
  unfolded = $state(1)
  /** How far the visitor has dragged the unfolding; null while it is animated. */
  held = $state<number | null>(null)

  /** Starts, unless this browser has seen it and it is not asked for `again`. */
  begin(again = false): void {
    try {
      if (!again && localStorage.getItem(KEY) !== null) return
    } catch {
      return // it would appear every time
    }
    this.chapter = 'fault'
    this.before = this.after = null
    this.marked = -1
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
    this.chapter = this.held = null
    saveText(inBrowser, KEY, '1')
  }

  /** The map shows no trails, so that the failed node and the two routes stand out. */
  get isQuiet(): boolean {
    return this.chapter === 'healing' || this.chapter === 'detour'
  }

  /** Of all messages in flight, only the first publications and the visitor's publication are drawn. */
  get hidesMessages(): boolean {
    return this.isQuiet && (this.after?.publication.final ?? true)
  }
}

export const introduction = new Introduction()
