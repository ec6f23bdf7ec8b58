/** Starts the question of a result again, with the user's changes, more seeds or further values. */
import { sweepPage } from '../state/sweepPage.svelte'
import { plural } from '../util/format'
import type { Job } from '../wire/messages.gen'
import { sweepsApi } from './api'
import { formatView } from './chartUrl'
import type { Dimension } from './dimensions'
import { pathsOf, pointsOf, type Axis, type SweepDocument } from './document'
import type { Draft } from './draft.svelte'
import { goalAlong, seedsForGoal } from './draftGoal'
import { goalFragment } from './goal/goalUrl'
import type { View } from './results'

const FEWEST_SEEDS = 12

/** Words the runs that remain to be simulated if `kept` of them are finished, as in "120 more runs". */
export const missingRuns = (runs: number, kept: number): string =>
  plural(runs - kept, kept ? 'more run' : 'run')

/** The part of a result from which its question starts again. */
interface Shown {
  job: Job | null
  document: SweepDocument | null
  draft: Draft
  dims: readonly Dimension[]
  view: View | null
  firstView: View | null
  paper: { chart?: string } | undefined
  wanted: string | null
  closed: boolean
  attempt(action: () => Promise<void>): Promise<void>
}

export class Rerun {
  private starting = $state(false)

  constructor(private readonly result: Shown) {}

  /** The visitor's goal, as far as the revised question still has its choices. */
  get ownGoal() {
    return goalAlong(this.result.view?.goal ?? null, this.result.draft.axes)
  }

  /** Twice the seeds, or a higher multiple: a handful gives intervals that tell little. A goal may need more. */
  get moreSeeds(): number {
    const seeds = this.result.draft.document?.repetitions || 1
    const needed = this.ownGoal ? seedsForGoal(this.ownGoal) : 0
    return Math.max(needed, seeds * Math.max(2, Math.ceil(FEWEST_SEEDS / seeds)))
  }

  /** The runs that `addSeeds` would simulate, in words; empty until the server has said what a revised question keeps. */
  get moreRuns(): string {
    const { draft, job } = this.result
    const kept = draft.isRevised ? draft.estimate?.kept_runs : job?.outdated ? 0 : job?.done
    return kept === undefined ? '' : missingRuns(pointsOf(draft.axes) * this.moreSeeds, kept)
  }

  get canStart(): boolean {
    const { draft } = this.result
    return !this.starting && (!draft.isRevised || draft.ready)
  }

  /**
   * Starts the question as the sentence words it, by default with its seeds, and opens it with the same chart if it has
   * the same axes. `axes` replace the stored axes. If only seeds or values are added, the server reuses the finished runs.
   */
  async start(seeds?: number, axes?: Axis[]): Promise<void> {
    const { result, ownGoal } = this
    const { document, draft, view, firstView, wanted } = result
    if (!document) return
    const isSameChart = pathsOf(draft.axes).join() === pathsOf(document.axes).join()
    const chart = new URLSearchParams(
      isSameChart && view && firstView
        ? formatView(view, firstView, result.dims, null, result.paper?.chart)
        : ownGoal
          ? goalFragment(ownGoal)
          : draft.fragment,
    )
    const metric = wanted ?? view?.metric
    if (draft.isRevised && metric) chart.set('y', metric)
    if (wanted && (view?.chart === 'map' || view?.chart === 'winners')) chart.set('chart', 'lines')
    this.starting = true
    await result.attempt(async () => {
      const job = await (draft.isRevised
        ? draft.start(seeds)
        : sweepsApi.start({
            ...document,
            axes: axes ?? document.axes,
            repetitions: seeds ?? document.repetitions,
          }))
      if (job && !result.closed) sweepPage.open(job.id, chart.toString())
    })
    this.starting = false
  }

  addSeeds(): Promise<void> {
    return this.start(this.moreSeeds)
  }
}
