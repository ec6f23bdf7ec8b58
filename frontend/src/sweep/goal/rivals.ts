/** Chooses the runs of a cell that open side by side, and joins their scenarios. */
import { radioOf, type Scenario, type Variant } from '../../run/scenario'
import type { Decision, DecisionCell, DecisionResult } from '../../wire/messages.gen'
import { pathOf, pathsOf, type Axis } from '../document'

const MOST_RUNS = 4

/** Returns the choices to open. Runs side by side may differ only in protocol and radio, so otherwise the first opens alone. */
export function rivalsOf(cell: DecisionCell, { goal }: Decision, axes: readonly Axis[]): DecisionResult[] {
  const paths = pathsOf(axes.filter((axis) => goal.choose.includes(pathOf(axis))))
  const isComparable = paths.every((path) => /^(protocol|radio)(\.|$)/.test(path))
  const own = cell.results.filter(({ is_variant }) => !is_variant)
  return (own.length > 1 ? own : cell.results).slice(0, isComparable ? MOST_RUNS : 1)
}

/** Returns the first scenario, with the protocols and radios of the others as its compared runs. */
export function sideBySide([first, ...others]: readonly Scenario[]): Scenario {
  const compare = others.map((other): Variant => {
    const [protocol, radio] = [other.protocol, radioOf(other)]
    return JSON.stringify(radio) === JSON.stringify(radioOf(first!)) ? { protocol } : { protocol, radio }
  })
  return { ...first!, compare }
}
