/** Starts a sweep after a click on its card, and opens its result page. */
import { sweepPage } from '../state/sweepPage.svelte'
import { asProblem } from '../wire/api'
import type { Job, Problem } from '../wire/messages.gen'
import { sweepsApi } from './api'

export class Launcher {
  /** The name of the card whose sweep is starting. */
  starting = $state('')
  problem = $state.raw<Problem | null>(null)
  private isShown = true
  private isPrepared = false

  /** It must be created by a component, because it opens no result after the user has left that component. */
  constructor() {
    $effect(() => () => (this.isShown = false))
  }

  /** Starts Spark as soon as the visitor turns to the cards. The click on a card reports what is wrong. */
  prepare(): void {
    if (!this.isPrepared) sweepsApi.prepare().catch(() => null)
    this.isPrepared = true
  }

  /** `submit` sends the sweep to the server. */
  async start(name: string, submit: () => Promise<Job>): Promise<void> {
    if (this.starting) return
    ;[this.starting, this.problem] = [name, null]
    try {
      const { id } = await submit()
      if (this.isShown) sweepPage.open(id)
    } catch (error) {
      this.problem = asProblem(error)
    }
    this.starting = ''
  }
}
