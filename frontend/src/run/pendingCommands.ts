/** Matches the server's answers to the commands that wait for them. */
import type { Problem } from '../wire/messages.gen'
import { unconfirmed } from '../wire/recovery'

export type Outcome = { ok: true; index: number } | { ok: false; problem: Problem }

/** The answer to a command that could not be sent. */
export const disconnected: Problem = {
  path: '',
  value: '',
  allowed: '',
  message: 'not connected to the server; try again in a moment',
}

export class PendingCommands {
  private ref = 0
  private readonly waiting = new Map<number, (outcome: Outcome) => void>()

  newRef(): number {
    return ++this.ref
  }

  /** Sends with a new reference; resolves with the answer, or at once if it could not be sent. */
  ask(send: (ref: number) => boolean): Promise<Outcome> {
    const ref = this.newRef()
    if (!send(ref)) return Promise.resolve({ ok: false, problem: disconnected })
    return new Promise((resolve) => this.waiting.set(ref, resolve))
  }

  /** Resolves the command with this reference. Returns false if no such command is waiting. */
  answer(ref: number | null, outcome: Outcome): boolean {
    const resolve = ref === null ? undefined : this.waiting.get(ref)
    if (!resolve || ref === null) return false
    this.waiting.delete(ref)
    resolve(outcome)
    return true
  }

  /** Answers all commands with an error, when the connection is lost. */
  refuseAll(): void {
    for (const ref of this.waiting.keys()) this.answer(ref, { ok: false, problem: unconfirmed })
  }
}
