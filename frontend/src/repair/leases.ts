/** Words the timers of a protocol's leases for the chart after an unsubscription. */
import type { LayerTimer, LeaseRules, LeaseTimer } from '../wire/messages.gen'

const timerOf = ({ param, phrase, seconds }: LeaseTimer, help: string): LayerTimer => ({
  name: param,
  phrase,
  value: seconds,
  unit: 's',
  help,
})

/** Returns the lease, the expiry and the check with their effective values, each with what it means for an entry. */
export const leaseTimers = ({ message, lease, expiry, check, expiry_text }: LeaseRules): LayerTimer[] => [
  timerOf(lease, `An entry is stale if no ${message} has renewed it for this long.`),
  timerOf(expiry, `It has expired if no ${message} has renewed it for this long.`),
  timerOf(check, expiry_text),
]
