/** Decides when the pictures show the leases of a ring. */
import type { Run } from '../run/run.svelte'
import { ui } from '../state/openPanels.svelte'
import { channelText } from '../story/words'
import { hidesArcs } from '../structure/hidesArcs'
import type { RingEntry, Unsubscription } from '../wire/messages.gen'
import type { Leases } from './stretches'

/** Once the routes are correct, a publication within this time does not take the pictures back, virtual s. */
const STAYS_S = 10

/** Returns the unsubscription that the pictures show. It gives way to the arcs of a publication after it is over. */
export function shownUnsubscription(shown: Run): Unsubscription | null {
  const { unsubscription, ring } = shown.routes ?? {}
  if (!unsubscription) return null
  const { t, old } = unsubscription
  const isOver = old ? !old.positions.length && !ring?.entries.some(isUnsettled) : !shown.summary?.wrong
  const end = (ring?.entries ?? []).reduce((last, { replaced }) => Math.max(last, replaced?.t ?? t), t)
  const published = shown.publications.at(-1)?.t ?? -Infinity
  return isOver && published > end + STAYS_S * shown.hopScale ? null : unsubscription
}

const isUnsettled = ({ replaced, is_wrong }: RingEntry): boolean => replaced !== undefined && is_wrong

/** Returns the leases to show: after an unsubscription, or while the routes are updated after a fault. */
export function shownLeases(shown: Run): Leases | null {
  const { ring, leases: rules = null } = shown.routes ?? {}
  if (!ring || !ui.shows('positions')) return null
  const unsubscription = shownUnsubscription(shown)
  const channel = channelText('for', ring.channel, shown.topics)
  if (unsubscription?.old) return { rules, channel, left: unsubscription.nodes[0] }
  return ring.is_repair && (unsubscription || hidesArcs(shown)) ? { rules, channel, left: undefined } : null
}
