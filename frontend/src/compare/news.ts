/** Words the status in the header of a compared run, so that a run that fails does not just look cheap. */
import type { Topic } from '../run/measures/headline'
import type { Headline } from '../run/measures/headlineWords'
import { outcomeOf, reachedText } from '../run/measures/outcome'
import type { Deliveries } from '../run/subscribers'

const CALM: readonly Topic[] = ['correct', 'partlyJudged', 'unjudged', 'moving', 'replaying']

/**
 * Returns a miss of the publication shown, or else the headline (with its detail if `roomy`), or '' if all is well.
 * `sameParts` says that all runs have equally many partitions, although the other runs may have more urgent news.
 */
export function newsOf(
  headline: Headline | null,
  shown: Deliveries | undefined,
  roomy: boolean,
  sameParts = false,
): string {
  const { missed = 0, kept = 0 } = shown ? outcomeOf(shown) : {}
  if (shown && missed + kept > 0) return `reached ${reachedText(shown)}`
  if (!headline || CALM.includes(headline.topic)) return ''
  const { topic, figure, word, detail, period } = headline
  if (period && roomy) return `${figure?.value} ${word.toLowerCase()} ${period.text}`
  if (topic === 'missed') return `${figure?.value} missed ${period?.briefly}`
  const shared = topic === 'partitions' && sameParts ? ' in every run' : ''
  if (figure?.value) return `${figure.value} ${word.toLowerCase()}${shared}`
  return roomy ? `${word}, ${detail}` : word
}
