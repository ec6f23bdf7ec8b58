/** Words the story line when a step or a breakpoint has stopped the run at a rule. */
import type { Story } from './scene'
import { nodeWords, say, sentence, type Name } from './words'
import type { MessageValue, RuleCall } from '../wire/messages.gen'
import { callText } from '../code/calls'

/**
 * Returns the number of the publication in a message. The declared style has it in a field named `publication`, and a
 * class prints it as `p3`.
 */
function publicationIn(message: MessageValue | null): string | undefined {
  const numbers = message?.fields.map(({ name, value }) =>
    (name === 'publication' ? /^([1-9]\d*)$/ : /^p(\d+)$/).exec(value),
  )
  return numbers?.find((match) => match)?.[1]
}

/**
 * Returns the story of a rule call. `line` is the breakpoint's source line. `canReturn` says that the owner is looking at
 * the past.
 */
export function stopStory(call: RuleCall, name: Name, line: number | undefined, canReturn: boolean): Story {
  const { node, cause, sender, message, rule } = call
  const number = publicationIn(message)
  const what = number ? `publication ${number}` : (message?.name ?? 'a message')
  const words =
    cause === 'message' && sender !== null
      ? sentence(say`${nodeWords(node, name)} got ${what} from ${nodeWords(sender, name)}`)
      : [callText(call, name)]
  const text = line
    ? `The run stopped after the rule that reached your breakpoint in line ${line}.`
    : `The run is paused after ${rule ? `the rule ${rule.function}` : 'this event'}.`
  const link = canReturn ? ({ label: 'Back to now' } as const) : undefined
  // The Code view announces the event, so the story has no key of its own.
  return { main: { key: '', words }, status: { glyph: 'info', lead: '', text, details: [], link } }
}
