/** Reads the engine's verdicts for the winner map: the names of its axes, and the words and colours of its cells. */
import { protocolColors } from '../../canvas/protocolColors'
import type { ThemeName } from '../../util/embedding'
import { count } from '../../util/format'
import type { Decision, DecisionAxis, DecisionCell } from '../../wire/messages.gen'

/** A line of a cell. `name` is the name of the choice whose colour it has. */
export interface Line {
  text: string
  name?: string
}

export const axisTitle = ({ title, unit }: DecisionAxis): string => (unit ? `${title} (${unit})` : title)

/** Returns the colours of the choices by their names. Variants of a protocol have its name, and so its colour. */
export function colorsByName({ choices }: Decision, theme: ThemeName): Map<string, string> {
  const protocols = new Map(choices.map(({ name, protocol }) => [name, protocol ?? '']))
  const colors = protocolColors([...protocols.values()], theme)
  return new Map([...protocols.keys()].map((name, i) => [name, colors[i]!]))
}

/** Returns the cell at these indices by path. A missing index means the first value. */
export const cellAt = ({ axes, cells }: Decision, fixed: Record<string, number>): DecisionCell | undefined =>
  cells.find(({ at }) => axes.every(({ path }, k) => at[k] === (fixed[path] ?? 0))) ?? cells[0]

/** Formats the winner's difference from the runner-up. It avoids "+0 %", and "−100 %" while something is left. */
function marginText(margin: number | null): string {
  if (margin === null || Math.abs(margin) < 0.005) return 'ahead'
  const percent = Math.abs(100 * margin)
  const size = margin > -1 && margin <= -0.995 ? '>99' : count(percent)
  return `${margin < 0 ? '−' : '+'}${size} %`
}

/** Returns the lines of a cell, at most `most`, which tell its verdict without colours and hatching. */
export function linesOf(cell: DecisionCell, { choices }: Decision, most: number): Line[] {
  const names = cell.contenders.map((k) => choices[k]!.name)
  const [first] = names
  if (cell.verdict === 'nobody') return [{ text: 'Nobody' }]
  if (first === undefined) return [{ text: '?' }]
  if (cell.verdict === 'winner') {
    const lead = cell.runner_up === null ? 'alone' : marginText(cell.margin)
    return [{ text: first, name: first }, { text: lead }]
  }
  const marked = (text: string, k: number): string =>
    cell.verdict === 'open' ? `${text}?` : k ? `= ${text}` : text
  const named = names.length > most ? names.slice(0, most - 1) : names
  const rest = names.length - named.length
  return [
    ...named.map((name, k) => ({ text: marked(name, k), name })),
    ...(rest ? [{ text: marked(`${count(rest)} more`, 1) }] : []),
  ]
}

export const VERDICTS: Record<DecisionCell['verdict'], string> = {
  winner: 'Winner',
  tie: 'Tie',
  nobody: 'Nobody',
  open: 'Not yet clear',
}

/** Says how to read the cells. It explains only what the map shows. */
export function legendOf({ cells }: Decision, metric: string): string {
  const has = (test: (cell: DecisionCell) => boolean, text: string) => cells.some(test) && text
  const ties = new Set(cells.filter(({ verdict }) => verdict === 'tie').map(({ tolerance }) => tolerance))
  return [
    has(({ margin }) => margin !== null, `${metric} against the runner-up.`),
    has((cell) => cell.verdict === 'winner' && cell.runner_up === null, 'Alone: no rival qualifies.'),
    ties.size && `=: ${[...ties].join(', or ')}.`,
    has(({ verdict }) => verdict === 'open', 'Hatched: not yet clear.'),
  ]
    .filter(Boolean)
    .join(' ')
}
