/** Words one run of a sweep: the cause, from the replay, and the value, from the stored row. */
import { sentenceOf } from '../run/commands'
import { asEvent } from '../run/scenario'
import { capitalise, plural } from '../util/format'
import type { MetricMoment } from '../wire/messages.gen'
import { formatMeasure } from './measures'
import type { Measure } from './measures'

function causeText({ fault, more, cause }: MetricMoment, name: (id: string) => string): string {
  if (!fault) return cause
  const event = asEvent(fault)
  const { subject, past } = sentenceOf(event, name)
  const ids = Array.isArray(event.nodes) ? event.nodes : event.node ? [event.node] : []
  const [first] = event.link ?? ids
  // A noun goes before a name, which must keep its letter case.
  const isNamed = first !== undefined && first !== '*' && subject.startsWith(name(first))
  const noun = event.link ? (event.do === 'add-link' ? 'Nodes' : 'Link') : ids.length > 1 ? 'Nodes' : 'Node'
  const who = isNamed
    ? `${noun} ${subject}`
    : event.do === 'add-node'
      ? `Node ${subject}`
      : capitalise(subject)
  return `${who} ${past}${more ? `, with ${plural(more, 'other fault')}` : ''}.`
}

function valueText(measure: Measure, value: number | null, moment: MetricMoment | null): string {
  const title = capitalise(measure.title)
  if (value === null)
    return moment?.healed === false ? 'The network had not healed by the end.' : `${title}: no value.`
  return (measure.says || `${title}: {}.`).replace('{}', formatMeasure(value, measure))
}

/** "Node a failed. Healing took 23.0 s." Without the `moment`, it gives only the value. */
export function runSentence(
  measure: Measure,
  value: number | null,
  moment: MetricMoment | null,
  name: (id: string) => string,
): string {
  return [moment && causeText(moment, name), valueText(measure, value, moment)].filter(Boolean).join(' ')
}
