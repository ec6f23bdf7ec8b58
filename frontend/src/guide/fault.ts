/** Describes the fault that the visitor causes in the introduction, and words the captions of its repair. */
import { changeOf } from '../run/commands'
import type { Summary } from '../run/measures/summary'
import type { ScenarioEvent } from '../run/scenario'
import type { Caption } from '../state/introduction.svelte'
import { timeText } from '../util/timeText'

/** The link that the introduction suggests. It belongs to the tree and to the route of the publications. */
export const SUGGESTED = { do: 'fail-link', link: ['A', 'E'] } satisfies ScenarioEvent
/** The repair waits for PSVR's timers, so it is shown at this speed. */
export const REPAIR_SPEED = 5

export const isFault = (event: ScenarioEvent): boolean =>
  changeOf(event) === 'fails' && (event.link ?? event.node) !== undefined

/**
 * Returns the words for the time from the fault until the visitor continues. While any node is wrong, some node is amber.
 * `healing_s` is the time that the repair has taken, or null while it lasts.
 */
export function repairWords(
  fault: ScenarioEvent,
  summary: Pick<Summary, 'wrong'> | null,
  healing_s: number | null,
): Pick<Caption, 'title' | 'text'> {
  if (healing_s !== null)
    return {
      title: `PSVR has healed the network in ${timeText(healing_s)}.`,
      text: 'No node was in charge of the repair. Each corrected itself from what its neighbours said.',
    }
  const what = fault.link ? `The link ${fault.link.join('–')} is cut` : `Node ${fault.node} is off`
  const amber = summary?.wrong ? ' Amber marks information that is out of date.' : ''
  return {
    title: `${what}, and nobody is told.`,
    text: `PSVR notices only the silence. Time runs ${REPAIR_SPEED} times as fast.${amber}`,
  }
}
