/** Words a step of *Why?* for a saved picture, which has neither the row of steps nor the card. */
import type { SubscriberState } from '../run/subscribers'
import type { Caption } from '../state/captions.svelte'
import { plainText } from '../story/words'
import type { Why } from '../wire/messages.gen'
import type { Account } from './account'

export function whyCaption({ node, channel, rows }: Why, { words, steps }: Account, index: number): Caption {
  const step = steps[index]
  const having = (state: SubscriberState): string[] =>
    rows.filter((row) => row.state === state).map((row) => row.node)
  return {
    title: plainText(words),
    text: step ? `Step ${index + 1} of ${steps.length}: ${step.title}. ${step.text}`.trim() : '',
    receivers: { node, channel, having },
  }
}
