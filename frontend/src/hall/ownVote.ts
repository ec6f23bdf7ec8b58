/** Stores this tab's answer to a poll, so that a reload does not count as another voter. */
import { inTab, readJson, saveText } from '../util/storage'
import type { Vote } from '../wire/messages.gen'

const KEY = 'ringcast.vote'

/** Returns this tab's stored vote in the poll, or an empty vote with a new random voter id. */
export function ownVote(poll: string): Vote {
  const kept = readJson(inTab, KEY) as Vote | null
  if (kept?.poll === poll) return kept
  return { type: 'vote', poll, voter: crypto.getRandomValues(new Uint32Array(3)).join('-'), answer: [] }
}

export function keepVote(vote: Vote): void {
  saveText(inTab, KEY, JSON.stringify(vote))
}
