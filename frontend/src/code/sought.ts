/** Finds the rule call and the source line that match the debugger's latest search. */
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

/** Returns the source line at which a rule call matches the search, or undefined if the call does not match. */
export function soughtIn(call: RuleCall, { lines = {}, sends, node }: Sought): Place | undefined {
  if (node && call.node !== node) return undefined
  const sent = call.outputs.find(({ how, message }) => how !== 'deliver' && message.name === sends)?.place
  return sent ?? Object.entries(lines).flatMap(([file, among]) => firstLine(call, file, among) ?? [])[0]
}

/** Returns the index of the nearest matching call beyond index `from` in the direction of the search, or -1. */
export function nearestCall(calls: readonly RuleCall[], sought: Sought, from?: number): number {
  const matches = (call: RuleCall): boolean => soughtIn(call, sought) !== undefined
  return sought.back
    ? calls.findLastIndex((call, k) => k < (from ?? Infinity) && matches(call))
    : calls.findIndex((call, k) => k > (from ?? -1) && matches(call))
}

/** Returns the source line to show for a rule call: the line that matches the search, or else the first line that ran. */
export const entryOf = (call: RuleCall, sought: Sought): Place | undefined =>
  soughtIn(call, sought) ?? firstLine(call, call.rule?.file ?? call.lines[0]?.file ?? '')
