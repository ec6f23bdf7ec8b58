/**
 * Tracks a request to start a run while the server checks it. A later start, opening another run, or closing the form
 * cancels it.
 */
import { onDestroy } from 'svelte'
import { opening } from '../state/open.svelte'

/** The latest start of all forms, while it waits. */
let latest = $state.raw<{ form: PendingStart } | null>(null)

/** Holds the pending start of one form. Create it while the form's component initialises. */
export class PendingStart {
  constructor() {
    onDestroy(() => this.drop())
  }

  get waiting(): boolean {
    return latest?.form === this
  }

  drop(): void {
    if (this.waiting) latest = null
  }

  /** Awaits `check` and returns its result, or null if the start was cancelled in the meantime. */
  async after<T>(check: (isWanted: () => boolean) => Promise<T>): Promise<T | null> {
    const [start, { turn }] = [{ form: this }, opening]
    latest = start
    const isWanted = (): boolean => latest === start && opening.turn === turn
    try {
      const result = await check(isWanted)
      return isWanted() ? result : null
    } finally {
      if (latest === start) latest = null
    }
  }
}
