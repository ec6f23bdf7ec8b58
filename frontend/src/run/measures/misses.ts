/** Finds the subscribers that have missed publications. */
import type { Publication } from '../../wire/messages.gen'
import type { ScenarioEvent } from '../scenario'
import { countOf, idsOf, type Deliveries } from '../subscribers'

/** Returns the expected subscribers that will never receive this publication. */
export const missedBy = (p: Deliveries): string[] => idsOf(p, 'missed')

/** Whether anybody has subscribed or will, even if that node is switched off now. */
export const hasSubscriptions = (
  events: readonly ScenarioEvent[],
  publications: readonly Publication[],
): boolean => events.some((event) => event.do === 'subscribe') || publications.some((p) => countOf(p) > 0)
