/** Makes sure that one gesture changes the network once, whichever button, key or menu it uses. */
import { ignoreRepeats } from '../util/repeats'
import type { Outcome } from './pendingCommands'

/** The changes that wait for the server's answer. */
const waiting = new Map<string, Promise<Outcome>>()

/**
 * Sends a change, unless the same change is still waiting, in which case the buttons do not show its result yet.
 * Afterwards its button has turned into its opposite or has moved away, so the rest of the gesture must hit nothing.
 */
export function once(change: object, send: () => Promise<Outcome>): Promise<Outcome> {
  ignoreRepeats()
  const key = JSON.stringify(change)
  const outcome = waiting.get(key) ?? send().finally(() => waiting.delete(key))
  waiting.set(key, outcome)
  return outcome
}
