/** Words the notes of the chart about periods that are not an ordinary part of the repair. */
import { count, plural } from '../util/format'
import type { RepairSteps } from '../wire/messages.gen'

export interface Note {
  text: string
  explanation: string
}

/** A note that names a stretch of the axis. */
export interface Stretch extends Note {
  from_s: number
  to_s: number
}

/** Returns the key to the hatched bars, if there are any. */
export const earlierNote = ({ periods }: RepairSteps, origin = 'fault'): Note | null =>
  periods.some(({ kind }) => kind === 'earlier')
    ? {
        text: `wrong before the ${origin}`,
        explanation:
          'A hatched bar shows errors that an earlier fault or the start-up left: ' +
          `its layer has been wrong since before this ${origin}.`,
      }
    : null

/** Returns the stretches of the axis that need a name, the most important first. */
export function stretchesOf(steps: RepairSteps, isFault: boolean): Stretch[] {
  const { from_s, correct_since_s, relapses, periods, left_out } = steps
  const listed_s = left_out ? (periods[0]?.from_s ?? from_s) : from_s
  const found: Stretch[] = []
  if (relapses && correct_since_s !== null) {
    const [first, time] = isFault ? ['repair', 'The repair'] : ['start-up', 'The start-up']
    found.push({
      text: plural(relapses, 'relapse'),
      explanation:
        'In a relapse, random losses or moving nodes make a layer wrong again after it had recovered. ' +
        'Relapses do not lengthen the healing time, but the sums beside the bars include them.',
      from_s: Math.max(listed_s, correct_since_s),
      to_s: periods.at(-1)?.to_s ?? correct_since_s,
    })
    if (!left_out) {
      const explanation = `${time} lasted until all judged layers had recovered. Errors before that are no relapses.`
      found.push({ text: first, explanation, from_s, to_s: correct_since_s })
    }
  }
  if (left_out) {
    const explanation = `The chart leaves out the first ${count(left_out)} of its periods. The sums include them.`
    found.push({ text: 'not drawn', explanation, from_s, to_s: listed_s })
  }
  return found
}
