import { asProblem } from '../wire/api'
import type { Problem } from '../wire/messages.gen'

/** Runs the requests of a panel, and keeps the error of the latest request for `ErrorMessage`. */
export class Attempt {
  problem = $state.raw<Problem | null>(null)

  async run(request: () => Promise<void>): Promise<void> {
    try {
      await request()
      this.problem = null
    } catch (error) {
      this.problem = asProblem(error)
    }
  }
}
