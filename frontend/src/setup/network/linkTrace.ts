/** Describes a link trace, in which links change over time, for the preview of a file. */
import { count, plural } from '../../util/format'

export interface LinkTrace {
  /** For each link: the time of each change in seconds, and the delivery ratios there and back. */
  ratios: [number, number, number][][]
  start_s?: number
  speed?: number
}

export const TRACE_START = { lo: 0, hi: 1e9, integer: false }
export const TRACE_SPEED = { lo: 0, hi: 1e6, integer: false }

/** Whether some link loses a part of its frames. The links of a contact trace lose all or none. */
export const isLossy = ({ ratios }: LinkTrace): boolean =>
  ratios.some((rows) => rows.some(([, ...both]) => both.some((ratio) => ratio > 0 && ratio < 1)))

/** How many changes a run of this duration will see, and what to do if there are none. */
export function changesText({ ratios }: LinkTrace, start: number, speed: number, duration: number): string {
  const times = ratios.flatMap((rows) => rows.map(([t]) => t)).filter((t) => t > 0)
  if (!times.length) return 'The links of this trace never change.'
  const seconds = (t: number): string => `${count(Math.round(t))}\u00a0s`
  const [first, last] = [times.reduce((a, b) => Math.min(a, b)), times.reduce((a, b) => Math.max(a, b))]
  const when = first === last ? `at ${seconds(first)}` : `between ${seconds(first)} and ${seconds(last)}`
  const span = `The links change ${when} of the trace.`
  if (speed === 0) return `${span} At speed 0, they stay as they are at the start.`
  const seen = times.filter((t) => t > start && t <= start + speed * duration).length
  if (seen) return `${span} The first ${seconds(duration)} of the run have ${plural(seen, 'change')}.`
  const advice = start >= last ? 'Start earlier' : 'Start later or raise the speed'
  return `${span} ${advice} to see changes in the first ${seconds(duration)} of the run.`
}
