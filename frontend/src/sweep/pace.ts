/** Formats the speed at which a sweep advances. */
import { durationText, plural } from '../util/format'

/** Formats a rate as "12 runs/s", or as "20 s per run" if a run takes more than a second. */
export const paceText = (runsPerSecond: number): string =>
  runsPerSecond >= 1
    ? `${plural(Math.round(runsPerSecond), 'run')}/s`
    : `${durationText(1 / runsPerSecond)} per run`
