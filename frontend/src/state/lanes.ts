/** Builds one lane of the timeline for each compared run, with the wrong variables of all its layers together. */
import { createCurves } from '../run/model'
import type { Curves } from '../run/model'
import { addSample } from '../run/frames'

/** The lanes do not wait for a run that is further behind than this, because it is being replayed or has stopped. */
const MOST_BEHIND_S = 5

const endOf = ({ t, size }: Curves): number => t[size - 1] ?? -1

/** Returns the index of the latest sample up to `time`, or -1. */
function indexAt({ t, size }: Curves, time: number): number {
  let index = size - 1
  while (index >= 0 && t[index]! > time) index--
  return index
}

export class RunLanes {
  readonly curves: Curves
  /** The time that each run had reached at the latest update. */
  private ends: number[] = []

  constructor(
    titles: readonly string[],
    private readonly runs: readonly Curves[],
  ) {
    this.curves = createCurves(titles)
  }

  /** Whether a run that was left behind has advanced, so that the lanes must be rebuilt. */
  get outdated(): boolean {
    return this.ends.some((end, k) => end < endOf(this.curves) && endOf(this.runs[k]!) > end)
  }

  /** Merges the new samples of all runs, up to a time that the runs have reached. */
  update(): void {
    const { runs, curves } = this
    this.ends = runs.map(endOf)
    const reached = Math.min(...this.ends.filter((end) => end >= this.ends[0]! - MOST_BEHIND_S))
    const read = runs.map((run) => indexAt(run, endOf(curves)))
    const next = ({ t, size }: Curves, k: number): number =>
      read[k]! + 1 < size ? t[read[k]! + 1]! : Infinity
    for (let t = Math.min(...runs.map(next)); t <= reached && t < Infinity; t = Math.min(...runs.map(next))) {
      const wrong = runs.map((run, k) => {
        if (next(run, k) === t) read[k]!++
        return run.wrong.reduce((sum, layer) => sum + (layer[read[k]!] ?? 0), 0)
      })
      addSample(curves, t, wrong)
    }
  }
}
