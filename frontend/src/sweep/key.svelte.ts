/** Manages the key that a server may require for sweeps. The web UI asks for it once, and the browser stores it. */
import { inBrowser, readText, saveText } from '../util/storage'
import { ApiError } from '../wire/api'

const HEADER = 'ringcast-sweep-key'
const STORED = 'ringcast.sweep-key'

interface Question {
  /** The last key was not the right one. */
  wrong: boolean
  /** null: cancelled. */
  answer: (key: string | null) => void
}

class SweepKey {
  question = $state.raw<Question | null>(null)
  /** For a browser that keeps nothing. */
  private key: string | null = null

  /** Whether this browser has a key. */
  get known(): boolean {
    return Boolean(this.key ?? readText(inBrowser, STORED))
  }

  /**
   * Sends a request with the stored key. If the server rejects it, retries with a key from the user if `asks` is true,
   * and otherwise without a key.
   */
  async send<T>(request: (headers: Record<string, string>) => Promise<T>, asks: boolean): Promise<T> {
    const key = this.key ?? readText(inBrowser, STORED)
    try {
      return await request(key ? { [HEADER]: key } : {})
    } catch (error) {
      if (!(error instanceof ApiError && error.problem.path === HEADER)) throw error
      if (key === this.key) this.key = null
      if (key === readText(inBrowser, STORED)) saveText(inBrowser, STORED, null)
      if (asks ? !(await this.ask(key !== null)) : !key) throw error
      return this.send(request, asks)
    }
  }

  /** Prompts the user for the key and stores it. Returns false if the user cancels. */
  private async ask(wrong: boolean): Promise<boolean> {
    this.question?.answer(null)
    const key = await new Promise<string | null>((answer) => (this.question = { wrong, answer }))
    if (key) saveText(inBrowser, STORED, (this.key = key))
    return Boolean(key)
  }

  /** Closes the prompt with the key that the user has entered, or with null to cancel. */
  answer(key: string | null): void {
    this.question?.answer(key)
    this.question = null
  }
}

export const sweepKey = new SweepKey()
