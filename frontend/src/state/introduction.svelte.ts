/**
 * Holds the state of the introduction. A visitor sees PSVR at work in a small network, and cuts a link. The network heals,
 * its tree unfolds into the ring, and a publication draws its arcs. The tree unfolds by itself, and the visitor advances
 * all other chapters.
 */
import type { ScenarioEvent } from '../run/scenario'
import { session } from '../run/session.svelte'
import { inBrowser, saveText } from '../util/storage'
import { notices } from './notices.svelte'

const CHAPTERS = ['cut', 'repair', 'tree', 'ring', 'arcs'] as const
export type Chapter = (typeof CHAPTERS)[number]

export interface Caption {
  title: string
  text: string
  /** The label of the main button, and what it does; null: the visitor has to wait. */
  action: string
  next: (() => void) | null
  /** Further buttons, which leave the introduction. */
  others?: { label: string; run: () => void }[]
  /** The text is still changing, so screen readers wait. */
  busy?: boolean
}

const KEY = 'ringcast.introduced'

class Introduction {
  /** null: it is over, and everything is shown. */
  chapter = $state<Chapter | null>(null)
  /** The visitor's fault is on its way to the server, or has happened. */
  private hasFault = $state(false)
  /** The publication that the caption is about has no copy left. */
  hasArrived = $state(false)
  /** How far the tree has unfolded into the ring, from 0 to 1. */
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
    this.returnTo('cut')
  }

  /** Goes to a chapter that asks for a command, which the visitor has not given yet or has undone. */
  returnTo(chapter: 'cut' | 'ring'): void {
    this.chapter = chapter
    this.held = null
    this.hasArrived = this.hasFault = false
  }

  /** Moves on from `chapter`, if that is the current one. */
  leave(chapter: Chapter): void {
    if (this.chapter !== chapter) return
    const next = CHAPTERS[CHAPTERS.indexOf(chapter) + 1]
    if (next) this.chapter = next
    else this.end()
  }

  /** Moves on to the visitor's publication, even if the tree has not unfolded yet. */
  publish(): void {
    if (this.chapter) this.chapter = 'arcs'
    this.held = null
  }

  /** Causes the visitor's only fault, if it is asked for. */
  async cause(fault: ScenarioEvent): Promise<void> {
    if (!this.asksForFault) return
    this.hasFault = true
    const outcome = await session.command(fault)
    this.hasFault = outcome.ok
    if (!outcome.ok) notices.showError('That was refused', outcome.problem)
  }

  end(): void {
    if (!this.chapter) return
    this.chapter = this.held = null
    saveText(inBrowser, KEY, '1')
  }

  get asksForFault(): boolean {
    return this.chapter === 'cut' && !this.hasFault
  }

  /** The ring has neither numbers nor arcs until a caption explains them. */
  get isPlain(): boolean {
    return this.chapter === 'cut' || this.chapter === 'repair'
  }

  /** The map shows no trails, so that the fault and the amber nodes stand out. */
  get isQuiet(): boolean {
    return this.chapter === 'repair'
  }

  /** Messages would flash by during the repair, and would hang in the air while the run waits for the visitor. */
  get hidesMessages(): boolean {
    return this.chapter !== null && this.chapter !== 'cut' && (this.chapter !== 'arcs' || this.hasArrived)
  }
}

export const introduction = new Introduction()
