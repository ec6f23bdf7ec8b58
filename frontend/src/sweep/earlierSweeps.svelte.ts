/** Holds the list of the server's sweeps for the start page. */
import { asProblem } from '../wire/api'
import type { Job, Problem } from '../wire/messages.gen'
import { sweepsApi } from './api'

export class EarlierSweeps {
  jobs = $state.raw<Job[]>([])
  problem = $state.raw<Problem | null>(null)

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
      await this.load()
    } catch (error) {
      this.problem = asProblem(error)
    }
  }
}
