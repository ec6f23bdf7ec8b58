/** Describes in words what a node did in one event. */
import type { LineValue, MessageValue, RuleCall, RuleOutput } from '../wire/messages.gen'
import { called } from '../util/format'

type NameOf = (id: string) => string

/** Returns a sentence about what triggered a rule, such as "Node b got PUB from a." */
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
      return `${who} got ${what} back: ${sender === null ? 'nobody acknowledged' : `${called(name(sender))} did not acknowledge`} it.`
    default:
      return `${who} got ${what}${sender === null ? '' : ` from ${called(name(sender))}`}.`
  }
}

/** Formats the fields of a message as "goal = 7, ep = 8", with no line break beside an equals sign. */
export const fieldsText = ({ fields }: MessageValue): string =>
  fields.map(({ name, value }) => `${name}\u00a0=\u00a0${value}`).join(', ')

/** What one line did, such as `peer` and `d, then f`. `detail` appears when the pointer rests on it. */
export type Note = readonly { name: string; value: string; detail?: string }[]
export type Notes = ReadonlyMap<number, Note>

/** Removes a leading `self.` from a variable name. */
export const shortName = (name: string): string => name.replace(/^self\./, '')

/** Formats the successive values of a variable, as in "0, 1, 2, … 12 more, then 15". */
function seriesText({ values, omitted }: LineValue): string {
  const texts = values.map(({ value, times }) => (times > 1 ? `${value} (${times} times)` : value))
  const last = texts.pop() ?? ''
  if (omitted) texts.push(`… ${omitted} more`)
  return texts.length ? `${texts.join(', ')}, then ${last}` : last
}

/** Returns the action and the object of a rule's output, such as ["sent PUB to", "b"]. */
function outputWords({ how, to, message }: RuleOutput, name: NameOf): [string, string] {
  if (how === 'deliver') return ['delivered', `publication ${message.fields.at(-1)?.value}`]
  if (how === 'timer') return ['started a timer for', shortName(message.name)]
  if (how === 'after') return ['scheduled', message.name]
  return [`sent ${message.name} to`, to === null ? 'all neighbours' : called(name(to))]
}

/** Returns the values and outputs of a rule call, grouped by the source line in `file` that produced them. */
export function notesByLine(call: RuleCall | undefined, file: string | undefined, name: NameOf): Notes {
  const found = new Map<number, Note>()
  const add = (line: number, part: Note[number]): unknown =>
    found.set(line, [...(found.get(line) ?? []), part])
  for (const one of call?.values ?? [])
    if (one.file === file) add(one.line, { name: shortName(one.name), value: seriesText(one) })
  const outputs = (call?.outputs ?? []).flatMap((output) => {
    const [did, whom] = outputWords(output, name)
    const { place, message } = output
    return place && place.file === file ? [{ line: place.line, did, whom, message }] : []
  })
  for (const first of outputs) {
    const alike = outputs.filter(({ line, did }) => line === first.line && did === first.did)
    if (alike[0] !== first) continue
    const value = new Intl.ListFormat('en-GB').format(alike.map(({ whom }) => whom))
    const detail = alike.map(({ whom, message }) => `${whom}: ${fieldsText(message)}`).join('\n')
    add(first.line, { name: first.did, value, detail })
  }
  return found
}
