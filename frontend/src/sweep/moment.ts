/** Words one run of a sweep: the cause, from the replay, and the value, from the stored row. */
import { sentenceWithNouns } from '../run/commands'
import { asEvent } from '../run/scenario'
import { capitalise, plural } from '../util/format'
import type { MetricMoment } from '../wire/messages.gen'
import { formatMeasure } from './measures'
import type { Measure } from './measures'

function causeText({ fault, more, cause }: MetricMoment, name: (id: string) => string): string {
  if (!fault) return cause
  const { subject, past } = sentenceWithNouns(asEvent(fault), name, () => true)
  return `${capitalise(subject)} ${past}${more ? `, with ${plural(more, 'other fault')}` : ''}.`
}

function valueText(measure: Measure, value: number | null, moment: MetricMoment | null): string {
  const title = capitalise(measure.title)
  if (value === null)
    return moment?.healed === false ? 'The network had not healed by the end.' : `${title}: no value.`
  return (measure.says || `${title}: {}.`).replace('{}', formatMeasure(value, measure))
}

/** "Node a failed. Healing took 23.0 s." Without the `moment`, it gives only the value. `ratio` is the run's delivery ratio. */
export function runSentence(
  measure: Measure,
  value: number | null,
  moment: MetricMoment | null,
  name: (id: string) => string,
  ratio: number | null = null,
): string {
  if (value === null && ratio === 0 && measure.of_delivered)
    return `Nothing was delivered, so there is no value for ${measure.title}.`
  return [moment && causeText(moment, name), valueText(measure, value, moment)].filter(Boolean).join(' ')
}

/** Says which moment the picture shows when a run opens. `routeTo` names the node whose route is drawn, if any. */
export function shownText({ healed }: MetricMoment, hasPublication: boolean, routeTo: string | null): string {
  if (hasPublication)
    return routeTo === null ? 'All copies of the publication.' : `The route to node ${routeTo}.`
  return healed === null ? '' : healed ? 'At the end of healing.' : 'At the end of the run.'
}
