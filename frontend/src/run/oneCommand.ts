/** Makes sure that one gesture changes the network once, whichever button, key or menu it uses. */
import type { Outcome } from './pendingCommands'

/** Swallows the rest of a double click and the repeats of a held key, until the next gesture begins. */
function swallow(e: MouseEvent | KeyboardEvent): void {
  if ('repeat' in e ? e.repeat : e.detail > 1) {
    e.preventDefault()
    e.stopImmediatePropagation()
  } else for (const type of ['click', 'keydown'] as const) removeEventListener(type, swallow, true)
}

/** The changes that wait for the server's answer. */
const waiting = new Map<string, Promise<Outcome>>()

/**
 * Sends a change, unless the same change is still waiting, in which case the buttons do not show its result yet.
 * Afterwards its button has turned into its opposite or has moved away, so the rest of the gesture must hit nothing.
 */
export function once(change: object, send: () => Promise<Outcome>): Promise<Outcome> {
  for (const type of ['click', 'keydown'] as const) addEventListener(type, swallow, true)
  const key = JSON.stringify(change)
  const outcome = waiting.get(key) ?? send().finally(() => waiting.delete(key))
  waiting.set(key, outcome)
  return outcome
}
