/** Words a step of *Why?* for a saved picture, which has neither the row of steps nor the card. */
import type { Caption } from '../state/captions.svelte'
import { plainText } from '../story/words'
import type { Why, WhyRow } from '../wire/messages.gen'
import type { Account } from './account'

export function whyCaption({ node, channel, rows }: Why, { words, steps }: Account, index: number): Caption {
  const step = steps[index]
  const having = (state: WhyRow['state']): string[] =>
    rows.filter((row) => row.state === state).map((row) => row.node)
  return {
    title: plainText(words),
    text: step ? `Step ${index + 1} of ${steps.length}: ${step.title}. ${step.text}`.trim() : '',
    receivers: {
      node,
      channel,
      arrived: having('arrived'),
      missed: having('missed'),
      kept: having('kept'),
      on_its_way: having('on-its-way'),
      out_of_reach: [],
    },
  }
}
