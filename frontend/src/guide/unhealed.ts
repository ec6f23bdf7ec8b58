/** Words the introduction's caption between the fault and the end of the healing. */
import type { Summary } from '../run/measures/summary'
import type { Caption } from '../state/introduction.svelte'

/** Returns the caption for the drawn state. While any node is wrong, some node is amber. */
export function unhealedCaption(summary: Pick<Summary, 'wrong'> | null): Caption {
  const state = summary?.wrong
    ? ' Amber marks the nodes whose information is out of date, until they have corrected it.'
    : ''
  return {
    title: 'The node is off, and nobody is told.',
    text: `Its neighbours notice only its silence.${state}`,
    action: 'Publish again',
    next: null,
  }
}
