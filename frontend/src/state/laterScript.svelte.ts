/** Downloads the later script of util/later.ts, and records whether it is missing. */
import { importAfter } from '../util/later'

/** After this time, a script counts as late. A browser can neither abort nor repeat an import that hangs. */
export const LATE_MS = 10_000

class LaterScript {
  /** What the user must be told; null: the script has arrived, it is not late yet, or the user has dismissed the note. */
  trouble = $state<'late' | 'failed' | null>(null)

  /** Calls `load`, which imports any module of the script, as soon as `due` resolves. */
  start(due: Promise<unknown>, load: () => Promise<unknown>): void {
    let timer: ReturnType<typeof setTimeout> | undefined
    const script = due.then(() => {
      timer = setTimeout(() => (this.trouble = 'late'), LATE_MS)
      return load().finally(() => clearTimeout(timer))
    })
    script.then(
      () => (this.trouble = null),
      () => (this.trouble = 'failed'),
    )
    importAfter(script)
  }
}

export const laterScript = new LaterScript()
