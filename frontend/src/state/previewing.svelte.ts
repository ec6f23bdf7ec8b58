/** Holds what the preview shares with the cards, the keys and the story line. The folder `preview` does the work. */
import type { Hit } from '../canvas/types'
import { run, type Run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { introduction } from './introduction.svelte'
import { ui } from './openPanels.svelte'
import { picked } from './picked.svelte'

/** A node or link of a run. */
export interface Subject {
  shown: Run
  hit: Hit
}

/** The text of a preview. */
export interface PreviewText {
  /** The sentence, in parts that are coloured like the route or like a miss. */
  parts: { text: string; tone?: 'pub' | 'miss' }[]
  note: string
}

/** The text of the preview that is shown, with the key that would carry it out. */
export type SaidPreview = PreviewText & { key: { name: string; verb: string } | null }

/** Whether a preview would give an answer away, or be in the way of something else. Lessons have their own rule. */
export function isPreviewOff(isPlacing = ui.placing !== null): boolean {
  if (!run.offers('publish') || run.hurrying) return true
  if (introduction.chapter || isPlacing || ui.why !== null || picked.message) return true
  return Boolean(run.hunting || session.poll || session.moment?.question || session.followedStep)
}

class Previewing {
  /** The pointer or the keyboard focus is on the *Switch off* of the selected node. */
  atSwitch = $state(false)
  /** The node or link on which the pointer rests, while it is previewed. */
  pointed = $state.raw<Subject | null>(null)
  said = $state.raw<SaidPreview | null>(null)
  /** After a fault in a quiet run: the publisher that the story line offers, and the command that publishes. */
  offer = $state.raw<{ node: number; publish: () => void } | null>(null)
  /** The preview shows the publisher of `offer`. */
  isLive = $state(false)
}

export const previewing = new Previewing()
