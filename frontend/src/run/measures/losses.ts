/** Words the reasons for which messages are lost, as in "208 sent to a failed node". */
import { LOSSES } from '../symbols'
import type { Loss } from '../symbols'
import { DROP_REASONS } from '../../wire/messages.gen'

type Reason = (typeof DROP_REASONS)[number]

const TEXT: Record<Reason, string> = {
  loss: 'lost on a lossy link',
  command: 'dropped by a command',
  'dead-link': 'sent over a failed link',
  'dead-node': 'sent to a failed node',
  filtered: 'overheard and ignored',
  fading: 'too weak to be heard',
  collision: 'lost in a collision',
  busy: 'dropped: channel busy',
  'too-long': 'dropped: frame too long',
}

/** The engine gives the same reason for a removed node or link as for a failed one. */
export const AFTER_REMOVAL: Partial<Record<Reason, string>> = {
  'dead-link': 'sent over a removed link',
  'dead-node': 'sent to a removed node',
}

export const lossReasons: readonly { reason: Reason; glyph: Loss; text: string }[] = DROP_REASONS.map(
  (reason, k) => ({ reason, glyph: LOSSES[k] ?? 'loss', text: TEXT[reason] }),
)
