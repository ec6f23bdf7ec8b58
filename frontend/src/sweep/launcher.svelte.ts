/** Starts a sweep after a click on its card, and opens its result page. */
import { sweepPage } from '../state/sweepPage.svelte'
import { api, asProblem } from '../wire/api'
import type { Job, Problem } from '../wire/messages.gen'
import { sweepsApi } from './api'
import { asSweep } from './document'
import { draft } from './draft.svelte'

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

  /**
   * Returns the handlers that start Spark as soon as the visitor turns to a section, unless the server has `refused` sweeps.
   * The click on a card reports what is wrong.
   */
  preparing(refused: boolean): Record<'onpointermove' | 'onpointerdown' | 'onfocusin', () => void> {
    const prepare = (): void => {
      if (refused || this.isPrepared) return
      this.isPrepared = true
      sweepsApi.prepare().catch(() => null)
    }
    return { onpointermove: prepare, onpointerdown: prepare, onfocusin: prepare }
  }

  /** `submit` sends the sweep to the server. Its `chart` gives the settings with which the result opens. */
  async start(name: string, submit: () => Promise<Job & { chart?: string }>): Promise<void> {
    if (this.starting) return
    ;[this.starting, this.problem] = [name, null]
    try {
      const { id, chart } = await submit()
      if (this.isShown) sweepPage.open(id, chart)
    } catch (error) {
      this.problem = asProblem(error)
    }
    this.starting = ''
  }

  /** Starts a prepared sweep. */
  startExample(name: string): Promise<void> {
    return this.start(name, async () => sweepsApi.start(asSweep(await api.example(name))))
  }

  /** Opens a prepared sweep in the form. */
  async editExample(name: string, chart = ''): Promise<void> {
    try {
      draft.copyDocument(asSweep(await api.example(name)), 'Prepared sweep', chart)
    } catch (error) {
      this.problem = asProblem(error)
    }
  }
}
