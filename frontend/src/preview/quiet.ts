/** Decides when a fault would have no visible consequence, because nobody publishes, and whose preview then shows it. */
import { FADES_S, STAYS_S } from '../canvas/paths'
import { effectOf } from '../run/commands'
import type { ScenarioEvent } from '../run/scenario'
import { countOf, type Deliveries } from '../run/subscribers'
import type { Publication } from '../wire/messages.gen'

/** A run is quiet if no publication is due within this time, virtual s. */
const SOON_S = 10
/** The preview stays for this long after the healing, s on the screen. */
const LINGERS_S = 15
/** A network that is still wrong after this time is not expected to heal, virtual s. */
const LONGEST_S = 300

export interface Situation {
  t: number
  speed: number
  /** The factor by which the radio stretches all times; missing: 1. */
  timeScale?: number
  events: readonly ScenarioEvent[]
  /** The scenario generates publications at random times. */
  hasWorkload: boolean
  latest: (Pick<Publication, 't'> & Deliveries) | undefined
  isWrong: boolean
  /** When the layers last became correct; null: unknown. */
  healedAt: number | null
}

/** Returns 'live' while the preview should follow a fault, 'offer' if only the offer to publish remains, or null. */
export function afterFault(situation: Situation): 'live' | 'offer' | null {
  const { t, speed, events, hasWorkload, latest, isWrong, healedAt, timeScale = 1 } = situation
  const soon = SOON_S * timeScale
  const past = events.filter((event) => (event.t ?? 0) <= t + 1e-6)
  const isFault = (event: ScenarioEvent): boolean => effectOf(event) === 'fault'
  if (!latest || countOf(latest, 'on-its-way') || !past.some(isFault)) return null
  const isDue = ({ do: name, t: at = 0 }: ScenarioEvent): boolean =>
    name === 'publish' && at > t + 1e-6 && at < t + soon
  if (events.some(isDue) || (hasWorkload && t - latest.t < soon)) return null
  const change = past.findLast((event) => isFault(event) || effectOf(event) === 'repair')!
  const changedAt = change.t ?? 0
  // While the run is paused, only the order of the commands says which came first.
  const isAnswered =
    latest.t > changedAt + 1e-3 || past.slice(past.indexOf(change)).some((event) => event.do === 'publish')
  const endedAt = isWrong
    ? Math.min(t, changedAt + LONGEST_S * timeScale)
    : Math.max(changedAt, healedAt ?? 0)
  if (isAnswered && (latest.t >= endedAt || t - latest.t < (STAYS_S + FADES_S) * timeScale)) return null
  return t - endedAt < LINGERS_S * Math.max(1, speed) ? 'live' : 'offer'
}
