/** Words the introduction's caption between the fault and the end of the healing. */
import type { Summary } from '../run/measures/summary'
import type { Caption } from '../state/introduction.svelte'

/** Returns the caption for the drawn state. The `lost` nodes are amber, and the other `wrong` nodes are not. */
export function unhealedCaption(summary: Pick<Summary, 'wrong' | 'lost'> | null): Caption {
  const state = summary?.lost
    ? ' Amber marks the nodes whose information is out of date, until they have corrected it.'
    : summary?.wrong
      ? ' The nodes are still updating their routes to the subscribers.'
      : ''
  return {
    title: 'The node is off, and nobody is told.',
    text: `Its neighbours notice only its silence.${state}`,
    action: 'Publish again',
    next: null,
  }
}
