/** Reads and writes sweep documents. The server validates them. */
import type { Scenario } from '../run/scenario'
import { GOAL_SEEDS, ONE_SIDED_Z, type SweepGoal } from '../wire/messages.gen'

export type Value = number | string | boolean | null | string[] | Record<string, unknown>

export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

interface Field {
  path: string
  /** The name of its column in the results. */
  name?: string
}
export interface ListAxis extends Field {
  values: Value[]
  /** Names of the values, in their order. */
  labels?: string[]
}
export interface StepAxis extends Field {
  from: number
  to: number
  /** The summand; on a logarithmic scale the factor. */
  step: number
  scale?: 'linear' | 'log'
}
export interface CountAxis extends Field {
  from: number
  to: number
  count: number
  scale?: 'linear' | 'log'
}
export type PlainAxis = ListAxis | StepAxis | CountAxis
/** A member of a zip whose values are multiples of the first member's values. */
export interface Multiple extends Field {
  times: number
}
/** Axes that change together: first values, second values, … */
export interface ZipAxis {
  zip: (PlainAxis | Multiple)[]
}
export type Axis = PlainAxis | ZipAxis

export interface SweepDocument {
  version: 1
  name: string
  base: Scenario
  axes: Axis[]
  repetitions: number
  first_seed: number
  /** Path of the axis whose values are compared in pairs. */
  compare?: string
  /** Measures to keep; empty: those that suit the protocol. */
  metrics: string[]
  goal?: SweepGoal
  method?: string
  timeout_s?: number
}

export const isZip = (axis: Axis): axis is ZipAxis => 'zip' in axis

export const isMultiple = (member: PlainAxis | Multiple): member is Multiple => 'times' in member

/** Returns the members of an axis as they are written. */
export const membersOf = (axis: Axis): (PlainAxis | Multiple)[] => (isZip(axis) ? axis.zip : [axis])

/** Returns the members of an axis, with the values of its multiples. */
export function plainAxes(axis: Axis): PlainAxis[] {
  const members = membersOf(axis)
  const firstValues = (): Value[] => (members[0] && !isMultiple(members[0]) ? valuesOf(members[0]) : [])
  return members.map((member) =>
    isMultiple(member)
      ? { path: member.path, values: firstValues().map((x) => tidy(Number(x) * member.times)) }
      : member,
  )
}

/** Returns the path of an axis's first field, which identifies the axis. */
export const pathOf = (axis: Axis): string => membersOf(axis)[0]?.path ?? ''

export const pathsOf = (axes: readonly Axis[]): string[] =>
  axes.flatMap((axis) => membersOf(axis).map(({ path }) => path))

/** Returns an axis that the form has rewritten, with the names that its fields had in `old`. */
export function withNames(axis: Axis, old: Axis): Axis {
  const named = <T extends Field>(member: T): T => {
    const name = membersOf(old).find(({ path }) => path === member.path)?.name
    return name === undefined ? member : { ...member, name }
  }
  return isZip(axis) ? { zip: axis.zip.map(named) } : named(axis)
}

/** Tolerates rounding: 0 … 0.3 step 0.05 has seven values. */
const SLACK = 1e-9

/** How many values an axis has. */
export function lengthOf(axis: Axis): number {
  if (isZip(axis))
    return Math.min(...axis.zip.map((member) => (isMultiple(member) ? Infinity : lengthOf(member))))
  if ('values' in axis) return axis.values.length
  if ('count' in axis) return axis.count
  const steps =
    axis.scale === 'log'
      ? Math.log(axis.to / axis.from) / Math.log(axis.step)
      : (axis.to - axis.from) / axis.step
  return Math.floor(steps + SLACK) + 1
}

/** Removes floating-point noise, so that 0.15000000000000002 becomes 0.15. */
const tidy = (x: number): number => Number(x.toPrecision(12))

/** Rounds as the server does: a half goes to the even number. */
const whole = (x: number): number => (Math.abs(x % 1) === 0.5 ? 2 * Math.round(x / 2) : Math.round(x))

/** The values of an axis, at most `most` of them. A range is rounded if its field is an `integer`. */
export function valuesOf(axis: PlainAxis, { most = 1000, integer = false } = {}): Value[] {
  if ('values' in axis) return axis.values.slice(0, most)
  const n = Math.min(most, lengthOf(axis))
  const at = (i: number): number => {
    if ('step' in axis) return axis.scale === 'log' ? axis.from * axis.step ** i : axis.from + i * axis.step
    const u = axis.count > 1 ? i / (axis.count - 1) : 0
    if (axis.scale !== 'log') return axis.from + u * (axis.to - axis.from)
    return axis.from * (axis.to / axis.from) ** u
  }
  return Array.from({ length: Math.max(0, n) }, (_, i) => (integer ? whole : tidy)(at(i)))
}

/** Returns a zipped axis with only the values whose entry in `kept` is true. */
export function withOnly(
  { zip }: ZipAxis,
  kept: readonly boolean[],
  isInteger: (path: string) => boolean,
): ZipAxis {
  const some = <T>(list: readonly T[]): T[] => list.filter((_, i) => kept[i])
  return {
    zip: zip.map((axis) =>
      isMultiple(axis)
        ? axis
        : {
            path: axis.path,
            values: some(valuesOf(axis, { integer: isInteger(axis.path) })),
            ...('labels' in axis && axis.labels && { labels: some(axis.labels) }),
          },
    ),
  }
}

/** Number of points: the product of all axes. */
export const pointsOf = (axes: readonly Axis[]): number => axes.reduce((n, axis) => n * lengthOf(axis), 1)

export const runsOf = (document: Pick<SweepDocument, 'axes' | 'repetitions'>): number =>
  pointsOf(document.axes) * document.repetitions

/** Returns the seeds that the engine gives a goal by default (`with_goal_seeds`), which the form shows without asking. */
export const seedsForGoal = ({ bounds }: SweepGoal): number =>
  Math.max(
    GOAL_SEEDS,
    ...bounds.map(({ share }) =>
      share && share < 1 ? Math.ceil((ONE_SIDED_Z ** 2 * share) / (1 - share)) : 0,
    ),
  )

/** What the i-th value of an axis is called. */
export function labelOf(axis: PlainAxis, i: number): string {
  return (
    (('labels' in axis && axis.labels?.[i]) || undefined) ?? valueText(valuesOf(axis, { most: i + 1 })[i])
  )
}

/** A value as text; objects by their name or kind. */
export function valueText(value: unknown): string {
  if (typeof value === 'number') return formatNumber(value)
  if (typeof value === 'boolean') return value ? 'on' : 'off'
  if (typeof value === 'string') return value
  if (typeof value === 'object' && value !== null) {
    const { name, kind, share } = value as Record<string, unknown>
    if (typeof name === 'string') return name
    if (typeof kind === 'string') return kind
    if (typeof share === 'number') return `${formatNumber(share * 100)} %`
    return JSON.stringify(value)
  }
  return 'none'
}

/** Formats a number with thousands separators and up to nine decimals, or with an exponent if it is very large or small. */
export function formatNumber(x: number): string {
  if (x !== 0 && (Math.abs(x) >= 1e9 || Math.abs(x) < 1e-4)) return x.toExponential().replace('e+', 'e')
  return x.toLocaleString('en-GB', { maximumFractionDigits: 9 })
}

/** The value at a path of a document: `events.2.t`, `protocol`. */
export function valueAt(document: unknown, path: string): unknown {
  return path.split('.').reduce<unknown>((place, name) => {
    if (typeof place !== 'object' || place === null) return undefined
    return (place as Record<string, unknown>)[name]
  }, document)
}

/**
 * Returns `stored` with the fields that differ between `before` and `after`. The form fills in defaults, and the server
 * reuses the runs of a sweep only if nothing but the repetitions differs.
 */
export function withChanges(
  stored: SweepDocument,
  before: SweepDocument,
  after: SweepDocument,
): SweepDocument {
  const changed = Object.keys({ ...before, ...after })
    .filter((key) => JSON.stringify(valueAt(before, key)) !== JSON.stringify(valueAt(after, key)))
    .map((key): [string, unknown] => [key, valueAt(after, key)])
  return { ...stored, ...Object.fromEntries(changed) }
}

/** Reads a sweep document. Throws an Error that says what is wrong. */
export function readSweep(text: string): SweepDocument {
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch (error) {
    const why = error instanceof Error ? error.message : 'it cannot be read'
    throw new Error(`this is not JSON: ${why}`, { cause: error })
  }
  const document = asSweep(value)
  // The form shows the document before the server has checked it.
  const { topology, protocol, events = [] }: Record<string, unknown> = document.base
  if (typeof valueAt(topology, 'kind') !== 'string') throw new Error('base.topology needs a kind')
  if (typeof valueAt(protocol, 'name') !== 'string') throw new Error('base.protocol needs a name')
  if (!Array.isArray(events) || !events.every(isObject))
    throw new Error('base.events must be a list of commands')
  const { repetitions, first_seed, metrics = [] } = value as Record<string, unknown>
  for (const [name, given] of Object.entries({ repetitions, first_seed }))
    if (typeof (given ?? 0) !== 'number') throw new Error(`${name} must be a number`)
  if (!Array.isArray(metrics) || !metrics.every(isText)) throw new Error('metrics must be a list of names')
  return document
}

const isText = (value: unknown): value is string => typeof value === 'string'

function asGoal(value: unknown): SweepGoal {
  const {
    minimise,
    maximise,
    choose,
    bounds = [],
  } = isObject(value) ? value : ({} as Record<string, unknown>)
  if (!isText(minimise ?? maximise)) throw new Error('goal needs a metric to minimise or to maximise')
  if (!Array.isArray(choose) || !choose.every(isText))
    throw new Error('goal.choose must be a list of the names or paths of axes')
  if (!Array.isArray(bounds) || !bounds.every((bound) => isText(valueAt(bound, 'metric'))))
    throw new Error(
      'goal.bounds must be a list of {"metric": …, "at_least": …} or {"metric": …, "at_most": …}',
    )
  return { ...(value as SweepGoal), bounds }
}

/** Checks the structure of a parsed sweep document, and fills in defaults. Throws an Error that says what is wrong. */
export function asSweep(value: unknown): SweepDocument {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new Error('a sweep document must be an object with base, axes, repetitions, …')
  const given = value as Partial<SweepDocument>
  if (typeof given.base !== 'object' || given.base === null)
    throw new Error('base is missing: the scenario document that is varied')
  const axes: unknown = given.axes ?? []
  if (!Array.isArray(axes) || !axes.every(isAxis))
    throw new Error('axes must be a list of {"path": …, "values": […]}, ranges, and {"zip": […]}')
  // The web UI identifies axes by their paths, as stored documents do.
  const toPath = (key: string): string =>
    axes.flatMap(membersOf).find(({ name }) => name === key)?.path ?? key
  const goal = given.goal && asGoal(given.goal)
  return {
    ...given,
    version: 1,
    name: typeof given.name === 'string' ? given.name : '',
    base: given.base,
    axes,
    repetitions: typeof given.repetitions === 'number' ? given.repetitions : goal ? seedsForGoal(goal) : 1,
    first_seed: typeof given.first_seed === 'number' ? given.first_seed : 1,
    metrics: Array.isArray(given.metrics) ? given.metrics : [],
    ...(given.compare && { compare: toPath(given.compare) }),
    ...(goal && { goal: { ...goal, choose: goal.choose.map(toPath) } }),
  }
}

function isAxis(value: unknown): value is Axis {
  if (typeof value !== 'object' || value === null) return false
  if ('zip' in value) {
    const isMember = (member: unknown, i: number): boolean =>
      valueAt(member, 'times') === undefined
        ? isAxis(member) && !isZip(member)
        : i > 0 && isText(valueAt(member, 'path')) && typeof valueAt(member, 'times') === 'number'
    return Array.isArray(value.zip) && value.zip.length > 0 && value.zip.every(isMember)
  }
  const { path, values, from, to, step, count } = value as Record<string, unknown>
  if (typeof path !== 'string') return false
  if (Array.isArray(values)) return true
  return [from, to, step ?? count].every((x) => typeof x === 'number')
}

/** A value that an axis offers. */
export interface Option {
  value: Value
  label: string
  /** A remark beside the label. */
  note?: string
  /** Chosen by default. */
  usual?: boolean
}
