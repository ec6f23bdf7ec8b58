/** What a node did in one event, in words. */
import type { MessageValue, RuleCall, RuleOutput } from '../wire/messages.gen'

type NameOf = (id: string) => string

/** "Node b got PUB from a." */
export function callText({ node, cause, sender, message, rule }: RuleCall, name: NameOf): string {
  const [who, what] = [`Node ${name(node)}`, message?.name ?? 'a message']
  switch (cause) {
    case 'timer':
      if (message) return `${who}: a timer called ${what}.`
      return `${who}: ${rule ? `the timer ${rule.function}` : 'a timer'} fired.`
    case 'start':
      return `${who} started.`
    case 'command':
      return `${who} got the command ${what}.`
    case 'own-message':
      return `${who} got its own ${what}.`
    case 'returned':
      return `${who} got ${what} back: ${sender === null ? 'nobody acknowledged' : `${name(sender)} did not acknowledge`} it.`
    default:
      return `${who} got ${what}${sender === null ? '' : ` from ${name(sender)}`}.`
  }
}

/** "goal = 7, ep = 8", with no line break beside an equals sign. */
export const fieldsText = ({ fields }: MessageValue): string =>
  fields.map(({ name, value }) => `${name}\u00a0=\u00a0${value}`).join(', ')

/** What the call sent from each line of a file, such as "PUB to b". */
export function sentByLine(
  call: RuleCall | undefined,
  file: string | undefined,
  name: NameOf,
): Map<number, string> {
  const found = new Map<number, string>()
  for (const output of call?.outputs ?? []) {
    const { place } = output
    if (!place || place.file !== file) continue
    found.set(place.line, [found.get(place.line) ?? [], outputText(output, name)].flat().join(', '))
  }
  return found
}

/** "PUB to b" */
export function outputText({ how, to, message }: RuleOutput, name: NameOf): string {
  if (how === 'deliver') return 'to its application'
  if (how === 'timer') return `a timer for ${message.name}`
  if (how === 'after') return `${message.name} to itself, later`
  return `${message.name} to ${to === null ? 'all neighbours' : name(to)}`
}
