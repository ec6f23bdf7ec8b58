/** This tab's answer to a poll. It is kept, so that a reload does not count as another voter. */
import type { Vote } from '../wire/messages.gen'

const KEY = 'ringcast.vote'

/** The vote given so far, or one without an answer. */
export function ownVote(poll: string): Vote {
  try {
    const kept = JSON.parse(sessionStorage.getItem(KEY) ?? 'null') as Vote | null
    if (kept?.poll === poll) return kept
  } catch {
    // forbidden: a reload is a new voter
  }
  return { type: 'vote', poll, voter: crypto.getRandomValues(new Uint32Array(3)).join('-'), answer: [] }
}

export function keepVote(vote: Vote): void {
  try {
    sessionStorage.setItem(KEY, JSON.stringify(vote))
  } catch {
    // as above
  }
}
