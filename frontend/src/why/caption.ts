/** Words a step of *Why?* for a saved picture, which has neither the row of steps nor the card. */
import type { SubscriberState } from '../run/subscribers'
import type { Caption } from '../state/captions.svelte'
import { plainText } from '../story/words'
import type { Why, WhyRow } from '../wire/messages.gen'
import { stoppedText, type Account } from './account'

export function whyCaption(
  { node, channel, rows }: Why,
  { words, steps }: Account,
  index: number,
  asked?: WhyRow,
): Caption {
  const step = steps[index]
  const having = (state: SubscriberState): string[] =>
    rows.filter((row) => row.state === state).map((row) => row.node)
  return {
    title: `${stoppedText(asked)} ${plainText(words)}`.trim(),
    text: step ? `Step ${index + 1} of ${steps.length}: ${step.title}. ${step.text}`.trim() : '',
    receivers: { node, channel, having },
  }
}
