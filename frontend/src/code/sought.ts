/** Which call of a step, and which of its lines, the latest search was looking for. */
import type { Find, RuleCall } from '../wire/messages.gen'

export type Sought = Pick<Find, 'lines' | 'sends' | 'node' | 'back'>
export interface Place {
  file: string
  line: number
}

/** The first line of a file that ran: in the rule that the event called, and not in a helper above it. */
function firstLine(
  { rule, lines }: RuleCall,
  file: string,
  among: readonly number[] = [],
): Place | undefined {
  const ran = (lines.find((one) => one.file === file)?.lines ?? []).filter(
    (line) => !among.length || among.includes(line),
  )
  const line = ran.find((one) => rule?.file === file && one >= rule.line) ?? ran[0]
  return line === undefined ? undefined : { file, line }
}

/** Where the call does what was sought; undefined: it does not. */
export function soughtIn(call: RuleCall, { lines = {}, sends, node }: Sought): Place | undefined {
  if (node && call.node !== node) return undefined
  const sent = call.outputs.find(({ how, message }) => how !== 'deliver' && message.name === sends)?.place
  return sent ?? Object.entries(lines).flatMap(([file, among]) => firstLine(call, file, among) ?? [])[0]
}

/** The nearest of a step's calls that was sought, beyond the call `from` in the direction of the search; -1: none. */
export function nearestCall(calls: readonly RuleCall[], sought: Sought, from?: number): number {
  const matches = (call: RuleCall): boolean => soughtIn(call, sought) !== undefined
  return sought.back
    ? calls.findLastIndex((call, k) => k < (from ?? Infinity) && matches(call))
    : calls.findIndex((call, k) => k > (from ?? -1) && matches(call))
}

/** Where to begin reading a call. */
export const entryOf = (call: RuleCall, sought: Sought): Place | undefined =>
  soughtIn(call, sought) ?? firstLine(call, call.rule?.file ?? call.lines[0]?.file ?? '')
