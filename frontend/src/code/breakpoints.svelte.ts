/** Stores the breakpoints of each file together with its text, so that they follow their lines into an edited copy. */
import { unchangedLines } from './lineMarks'

/** Returns the key under which a protocol's main file and the drafts made from it share their breakpoints. */
export const ownKey = (origin: string): string => `own:${origin}`

class Breakpoints {
  private files = $state.raw<Record<string, { text: string; lines: readonly number[] }>>({})
  /** The id of the session that has been told the present breakpoints. */
  sentTo = $state('')

  readonly any = $derived(Object.values(this.files).some(({ lines }) => lines.length > 0))

  /** Returns the breakpoints stored under `key`, as line numbers in this version of the text. */
  linesIn(key: string, text: string): readonly number[] {
    const stored = this.files[key]
    if (!stored?.lines.length) return []
    return stored.text === text ? stored.lines : unchangedLines(stored.text, text, stored.lines)
  }

  set(key: string, text: string, lines: readonly number[]): void {
    if (lines.length || this.files[key]) this.files = { ...this.files, [key]: { text, lines } }
  }

  clear(): void {
    this.files = {}
  }
}

export const breakpoints = new Breakpoints()
