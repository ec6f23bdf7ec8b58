/** Proposes the initial axis for a field, together with the parameters that must change with it. */
import { USUAL_RATES } from './conditions'
import type { Axis, ListAxis, Option, PlainAxis } from './document'
import { isMultiple, isZip, plainAxes, valuesOf } from './document'
import type { SweepField } from './fields'

export const axisOfOptions = (path: string, options: readonly Option[]): ListAxis => ({
  path,
  values: options.map(({ value }) => value),
  labels: options.map(({ label }) => label),
})

/** The initial axis for a field: values around the present one, or the usual choices. */
export function suggestedAxis(field: SweepField): Axis {
  const { path, base, options } = field
  if (field.kind === 'options') {
    const usual = options.filter((o) => o.usual)
    return axisOfOptions(path, usual.length > 1 ? usual : options)
  }
  if (field.isCondition) return { path, values: USUAL_RATES }
  if (field.examples) return { path, values: field.examples }
  const fits = (x: number): boolean => x >= field.lo && x <= field.hi && !(field.open && x === field.lo)
  const now =
    typeof base === 'number' && base > 0 ? base : field.integer ? 4 : (Math.min(field.hi, 1) || 1) / 5
  const tidy = (x: number): number => (field.integer ? Math.round(x) : Number(x.toPrecision(2)))
  // Without loss and with some.
  const around = base === 0 ? [0, now / 2, now, now * 2] : [now / 2, now, now * 2, now * 4]
  const values = [...new Set(around.map(tidy))].filter(fits)
  return inProportion({ path, values: values.length ? values : [now] }, field)
}

/** Zips an axis with the parameters that are multiples of its field, so that they keep their proportion to it. */
export function inProportion(axis: PlainAxis, { along, base }: Pick<SweepField, 'along' | 'base'>): Axis {
  if (!along.length || typeof base !== 'number' || base <= 0) return axis
  const others = along.map((other) => ({
    path: other.path,
    times: Number((other.base / base).toPrecision(6)),
  }))
  return { zip: [axis, ...others] }
}

/**
 * Returns the axis that the form edits: a plain axis, or the first axis of a proportional zip. Returns null for other
 * zips.
 */
export function editable(axis: Axis, field: Pick<SweepField, 'along'> | undefined): PlainAxis | null {
  if (!isZip(axis)) return axis
  const [first] = plainAxes(axis)
  const known = axis.zip
    .slice(1)
    .every((member) => isMultiple(member) || field?.along.some((other) => other.path === member.path))
  return first && known ? first : null
}

/** Returns an axis with the values of `first`. Its multiples keep their factors. */
export function withFirst(old: Axis, first: PlainAxis, field: SweepField | undefined): Axis {
  const others = isZip(old) ? old.zip.slice(1) : []
  if (others.length && others.every(isMultiple)) return { zip: [first, ...others] }
  return field ? inProportion(first, field) : first
}

/** All values that a form may propose for a field. */
export const candidates = (field: SweepField): Axis =>
  field.kind === 'options' ? axisOfOptions(field.path, field.options) : suggestedAxis(field)

/**
 * Returns the initial axis without the values that cannot be simulated, or the reason if fewer than two values remain.
 * `problems` has the reason for each candidate value, or null if it is valid.
 */
export function proposal(field: SweepField, problems: readonly (string | null)[]): Axis | string {
  const reason = problems.find(Boolean)
  if (!reason) return suggestedAxis(field)
  const usable = <T>(list: readonly T[]): T[] => list.filter((_, i) => !problems[i])
  if (field.kind === 'options') {
    const options = usable(field.options)
    return options.length > 1 ? suggestedAxis({ ...field, options }) : reason
  }
  const [first] = plainAxes(candidates(field))
  const values = first ? usable(valuesOf(first)) : []
  return values.length > 1 ? inProportion({ path: field.path, values }, field) : reason
}
