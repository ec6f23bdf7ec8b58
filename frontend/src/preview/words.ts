/** Words the answer to a preview. */
import { countOf, idsOf, UNSERVED, type SubscriberState } from '../run/subscribers'
import type { PreviewText } from '../state/previewing.svelte'
import { called, count, placeCalled, plural } from '../util/format'
import type { Previewed, PreviewOutcome } from '../wire/messages.gen'

type Name = (id: string) => string

/** Stands in for the sentence of a slow preview. */
export const ON_ITS_WAY: PreviewText = { parts: [], note: 'The preview is on its way…' }

/** More subscribers are counted instead of named. */
const MOST_NAMED = 2

const unreached = (o: PreviewOutcome): number => countOf(o, UNSERVED)
const reached = (o: PreviewOutcome): number => countOf(o, 'arrived')

/** No count includes the publisher, so the noun says "other" if the publisher subscribes too. */
const nounOf = (o: PreviewOutcome): string => (o.is_by_subscriber ? 'other subscriber' : 'subscriber')

/** Words the subscribers of an outcome that reaches all of them. */
function everybody(outcome: PreviewOutcome, name: Name, noun: string): string {
  const k = reached(outcome)
  if (k === 1) return called(name(idsOf(outcome, 'arrived')[0]!))
  return k === 2 ? `both${noun}` : `all ${count(k)}${noun}`
}

/** The clause about the subscribers in each state that is not an arrival, in the order of the sentence. */
const TROUBLES: [SubscriberState, (who: string, several: boolean) => string][] = [
  ['missed', (who, several) => `${who} ${several ? 'miss' : 'misses'} it`],
  ['out-of-reach', (who, several) => `${who} ${several ? 'are' : 'is'} out of reach`],
  ['switched-off', (who, several) => `${who} ${several ? 'are' : 'is'} switched off`],
  ['kept', (who) => `it is kept for ${who}`],
  ['on-its-way', (who) => `it is delayed for ${who}`],
]

/** Says who does not get the publication, and why not. */
function troubles(outcome: PreviewOutcome, name: Name): string {
  const who = (ids: string[]): string =>
    ids.length > MOST_NAMED
      ? `${count(ids.length)} of ${plural(countOf(outcome), nounOf(outcome))}`
      : called(...ids.map(name))
  return TROUBLES.flatMap(([state, clause]) => {
    const ids = idsOf(outcome, state)
    return ids.length ? [clause(who(ids), ids.length > 1)] : []
  }).join(', and ')
}

/** Says in a clause whom the publication reaches, or else who does not get it. */
export function reachOf(outcome: PreviewOutcome, name: Name): PreviewText['parts'] {
  if (unreached(outcome)) return [{ text: troubles(outcome, name), tone: 'miss' }]
  if (!reached(outcome)) return [{ text: `it has no ${nounOf(outcome)} to reach` }]
  const noun = reached(outcome) > 1 ? ` ${nounOf(outcome)}s` : ''
  return [{ text: 'it reaches ' }, { text: everybody(outcome, name, ''), tone: 'pub' }, { text: noun }]
}

function cost({ transmissions, finished }: PreviewOutcome): string {
  if (transmissions === null) return ''
  return `, ${finished ? '' : 'at least '}${plural(transmissions, 'transmission').replace(' ', '\u00a0')}`
}

/** Returns the text of a preview. `fail` is the node, or the ends of the link, that would fail first. */
export function textOf(
  { outcomes, by_chance, none }: Previewed,
  fail: readonly string[],
  name: Name,
): PreviewText {
  const [worst, ...others] = outcomes
  if (!worst) return { parts: [], note: none?.brief ?? '' }
  const from = called(name(worst.node))
  const failing = placeCalled(fail.map(name))
  if (failing && !reached(worst) && !unreached(worst)) {
    const nobody = fail.length > 1 ? `no ${nounOf(worst)}` : 'no other subscriber'
    return {
      parts: [{ text: `No delivery depends on ${failing}, because ${from} has ${nobody} to reach` }],
      note: '',
    }
  }
  const failure = fail.length > 1 ? `cut ${failing}` : `switch ${failing} off`
  const lead: PreviewText['parts'][number] = fail.length
    ? { text: `If you ${failure} and ${from} publishes now, ` }
    : { text: `From ${from}: `, tone: 'pub' }
  const result: PreviewText['parts'] = unreached(worst)
    ? [{ text: troubles(worst, name), tone: 'miss' }, { text: fail.length ? '' : cost(worst) }]
    : reached(worst)
      ? [
          {
            text: `${fail.length ? 'it ' : ''}reaches ${everybody(worst, name, ` ${nounOf(worst)}s`)}${cost(worst)}`,
          },
        ]
      : [{ text: `no other node subscribes${cost(worst)}` }]
  const better = unreached(worst) ? others.find((one) => reached(one) && !unreached(one)) : undefined
  const isUntouched = !worst.left_out && !worst.hops.some(({ lost }) => lost.startsWith('dead-'))
  const notes = [
    failing &&
      countOf(worst, 'missed') &&
      worst.hops.length &&
      isUntouched &&
      `No copy would be lost at ${failing}.`,
    better && `From ${called(name(better.node))}, it would reach ${everybody(better, name, '')}.`,
    worst.left_out && `The drawing leaves out ${plural(worst.left_out, 'hop')}.`,
    by_chance && 'This is one possible outcome.',
  ]
  return { parts: [lead, ...result], note: notes.filter(Boolean).join(' ') }
}

/** Returns the text as a screen reader says it. */
export const aloud = ({ parts, note }: PreviewText): string =>
  parts.length ? `Preview. ${parts.map(({ text }) => text).join('')}. ${note}`.trim() : note

/**
 * Returns the part of a text whose change is worth announcing: whether there is a preview at all, and with `followsMisses`
 * also who misses the publication. The cost is left out, because on a lossy radio it changes with every refresh.
 */
export function gistOf({ parts, note }: PreviewText, followsMisses: boolean): string {
  if (!parts.length) return note
  return (followsMisses && parts.find(({ tone }) => tone === 'miss')?.text) || ''
}
