/** Holds the list of the server's sweeps for the start page. */
import { ApiError, asProblem } from '../wire/api'
import type { Job, Problem } from '../wire/messages.gen'
import { sweepsApi } from './api'
import { hasEnded } from './progressSocket'

const REFRESH_MS = 2000
/** Another tab, another owner or the operator can resume or delete a sweep that has ended. */
const ENDED_REFRESH_MS = 10_000

export class EarlierSweeps {
  jobs = $state.raw<Job[]>([])
  problem = $state.raw<Problem | null>(null)

  /** It must be created by a component, because it follows the sweeps until that component is gone. */
  constructor() {
    $effect(() => {
      if (!this.jobs.length) return undefined
      const periodMs = this.jobs.every(hasEnded) ? ENDED_REFRESH_MS : REFRESH_MS
      const timer = setInterval(() => document.hidden || void this.load(), periodMs)
      return () => clearInterval(timer)
    })
  }

  async load(): Promise<void> {
    try {
      this.jobs = await sweepsApi.all()
      this.problem = null
    } catch (error) {
      this.problem = asProblem(error)
    }
  }

  async remove(id: string): Promise<void> {
    try {
      await sweepsApi.remove(id)
    } catch (error) {
      const isGone = error instanceof ApiError && error.status === 404
      if (!isGone) {
        this.problem = asProblem(error)
        return
      }
    }
    await this.load()
  }
}
