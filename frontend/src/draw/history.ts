/** Keeps the undo history of a drawing and its text, and saves it in the browser. */
import { readJson, saveText } from '../util/storage'
import type { Store } from '../util/storage'
import { EMPTY, nameProblem } from './drawing'
import type { Drawing } from './drawing'

export interface Draft {
  /** While the text has an error, this is the last valid drawing. */
  drawing: Drawing
  text: string
  title: string
}

export interface History {
  past: readonly Draft[]
  present: Draft
  future: readonly Draft[]
  /** The present draft has been run, so a new network starts empty. */
  played: boolean
}

export const BLANK: Draft = { drawing: EMPTY, text: '', title: 'My network' }
export const NO_HISTORY: History = { past: [], present: BLANK, future: [], played: false }

const KEY = 'ringcast.drawing'
const VERSION = 1
const MOST_STEPS = 200
const STORED_STEPS = 20

/** Returns the history with `next` as the present draft. With `merge`, the change continues the last undo step. */
export function record({ past, present }: History, next: Draft, merge = false): History {
  return {
    past: merge ? past : [...past, present].slice(-MOST_STEPS),
    present: next,
    future: [],
    played: false,
  }
}

export function undo(history: History): History {
  const { past, present, future } = history
  const before = past.at(-1)
  return before
    ? { past: past.slice(0, -1), present: before, future: [present, ...future], played: false }
    : history
}

export function redo(history: History): History {
  const { past, present, future } = history
  const [next, ...later] = future
  return next ? { past: [...past, present], present: next, future: later, played: false } : history
}

export function saveHistory(store: Store, { past, present, played }: History): void {
  saveText(
    store,
    KEY,
    JSON.stringify({ version: VERSION, drafts: [...past.slice(-STORED_STEPS), present], played }),
  )
}

/** Reads the saved history, and skips invalid drafts. */
export function readHistory(store: Store): History {
  const saved = readJson(store, KEY) as { version?: unknown; drafts?: unknown; played?: unknown } | null
  const drafts = saved?.version === VERSION && Array.isArray(saved.drafts) ? saved.drafts.filter(isDraft) : []
  return {
    past: drafts.slice(0, -1),
    present: drafts.at(-1) ?? BLANK,
    future: [],
    played: saved?.played === true,
  }
}

function isDraft(value: unknown): value is Draft {
  try {
    const { drawing, text, title } = value as Draft
    const names = new Set(drawing.nodes.map(({ name }) => name))
    return (
      typeof text === 'string' &&
      typeof title === 'string' &&
      names.size === drawing.nodes.length &&
      drawing.nodes.every(
        ({ name, x, y }) => !nameProblem(name) && Number.isFinite(x) && Number.isFinite(y),
      ) &&
      drawing.links.every(([a, b]) => a !== b && names.has(a) && names.has(b))
    )
  } catch {
    return false // it has another shape
  }
}
