/** Extends an axis beyond the end at which the best choice lies. */
import type { DecisionEdge } from '../../wire/messages.gen'
import {
  isZip,
  membersOf,
  pathOf,
  plainAxes,
  valuesOf,
  type Axis,
  type ZipAxis,
  withNames,
} from '../document'

export interface Extension {
  axes: Axis[]
  /** The new value of the axis's first field. */
  value: number
}

type Member = ZipAxis['zip'][number]

/** What a field allows. */
type Limits = (path: string) => { lo?: number; hi?: number; integer?: boolean } | undefined

/** Continues the last step: by its factor, or by its difference if the values are evenly spaced or not all positive. */
function beyond(inner: number, end: number, third: number | undefined): number {
  const step = end - inner
  const isEven = third !== undefined && Math.abs(inner - third - step) < 1e-9 * Math.abs(step)
  const byFactor = end > 0 && inner > 0 && !(isEven && end + step > 0)
  return Number((byFactor ? (end * end) / inner : end + step).toPrecision(6))
}

/**
 * Returns the axes with one more value at an end, for each field of that axis. It returns null if a field has labels or
 * values that are not numbers, or allows no further value.
 */
export function extended(
  axes: readonly Axis[],
  { path, end }: Pick<DecisionEdge, 'path' | 'end'>,
  limitsOf: Limits,
): Extension | null {
  const axis = axes.find((own) => pathOf(own) === path)
  const [first] = axis ? plainAxes(axis) : []
  if (!axis || !first) return null
  const keys = valuesOf(first).map(Number)
  const sign = end === 'highest' ? -1 : 1
  const [outer, inner, third] = [...keys.keys()].toSorted((a, b) => sign * (keys[a]! - keys[b]!))
  if (outer === undefined || inner === undefined) return null
  const at = outer === 0 ? 0 : keys.length

  function grown(member: Member): Member | null {
    if ('times' in member) return member
    const { lo = -Infinity, hi = Infinity, integer = false } = limitsOf(member.path) ?? {}
    const values = valuesOf(member, { integer })
    if (('labels' in member && member.labels) || !values.every((value) => typeof value === 'number'))
      return null
    const wanted = beyond(values[inner!]!, values[outer!]!, values[third ?? -1])
    const value = Math.max(lo, Math.min(hi, integer ? Math.round(wanted) : wanted))
    return member.path === path && values.includes(value)
      ? null
      : { path: member.path, values: values.toSpliced(at, 0, value) }
  }
  const members = membersOf(axis).map(grown)
  if (!members.every((member) => member !== null)) return null
  const [head] = plainAxes({ zip: members })
  return {
    axes: axes.with(axes.indexOf(axis), withNames(isZip(axis) ? { zip: members } : head!, axis)),
    value: Number(valuesOf(head!)[at]),
  }
}
