/** A start that waits for its check. A later start, a request for another run, or closing its form drops it. */
import { onDestroy } from 'svelte'
import { opening } from '../state/open.svelte'

/** The latest start of all forms, while it waits. */
let latest = $state.raw<{ form: PendingStart } | null>(null)

/** Create it while the form's component initialises. */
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

  /** The result of the check; null: the start was dropped in the meantime. */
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
