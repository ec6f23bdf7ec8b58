/** Starts the question of a result again, with the user's changes, more seeds or further values. */
import { sweepPage } from '../state/sweepPage.svelte'
import { debounce } from '../util/debounce'
import { plural } from '../util/format'
import type { Job } from '../wire/messages.gen'
import { sweepsApi } from './api'
import { formatView } from './chartUrl'
import type { Dimension } from './dimensions'
import { pathsOf, pointsOf, seedsForGoal, type Axis, type SweepDocument } from './document'
import type { Draft } from './draft.svelte'
import { goalAlong } from './draftGoal'
import { goalFragment } from './goal/goalUrl'
import { hasEnded } from './progressSocket'
import type { View } from './results'
import { familyNamed, totalOf } from './stacks/families'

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
  /** The runs of the sweep with more seeds that the server has already, possibly from other people's sweeps. */
  private kept = $state<number | null>(null)

  constructor(private readonly result: Shown) {}

  /** The visitor's goal, as far as the revised question still has its choices. */
  get ownGoal() {
    return goalAlong(this.result.view?.goal ?? null, this.result.draft.axes)
  }

  /** Twice the seeds, or a higher multiple: a handful gives intervals that tell little. A goal may need more. */
  get moreSeeds(): number {
    const seeds = this.result.draft.document?.repetitions || 1
    const goal = this.ownGoal ?? this.result.draft.goal
    const needed = goal ? seedsForGoal(goal) : 0
    return Math.max(needed, seeds * Math.max(2, Math.ceil(FEWEST_SEEDS / seeds)))
  }

  /** Describes what `addSeeds` would start. As a text, it stays the same while only the progress changes. */
  private readonly offer = $derived.by(() => {
    const { draft, document, job } = this.result
    const question = draft.isRevised ? draft.ready && draft.document : document
    if (!question || !job || !hasEnded(job)) return ''
    return JSON.stringify([{ ...question, repetitions: this.moreSeeds }, job.state, job.reason])
  })

  /** Asks the server which runs `addSeeds` would keep; returns a function that withdraws the request. */
  requestKept(): (() => void) | undefined {
    this.kept = null
    if (!this.offer) return undefined
    const [document] = JSON.parse(this.offer) as [SweepDocument]
    return debounce(async (signal) => {
      const estimate = await sweepsApi.estimate(document, signal, false).catch(() => null)
      if (!signal.aborted) this.kept = estimate?.kept_runs ?? null
    })
  }

  /** The runs that `addSeeds` would simulate, in words; empty until the server has said what it keeps. */
  get moreRuns(): string {
    const { draft, job } = this.result
    if (this.kept === null || !job) return ''
    // The sweep may continue for other owners.
    const kept = Math.max(this.kept, draft.isRevised || job.outdated ? 0 : job.done)
    return missingRuns(pointsOf(draft.axes) * this.moreSeeds, kept)
  }

  get canStart(): boolean {
    const { draft } = this.result
    return !this.starting && (!draft.isRevised || draft.ready)
  }

  /**
   * Starts the question as the sentence words it, with the visitor's goal and by default with its seeds, and opens it with the same chart if it has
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
    if (draft.isRevised && metric) chart.set('y', totalOf(metric))
    if (wanted && familyNamed(wanted)) chart.set('chart', 'stacks')
    else if (wanted && ['map', 'winners', 'stacks'].includes(view?.chart ?? '')) chart.set('chart', 'lines')
    this.starting = true
    await result.attempt(async () => {
      const changes = { ...(seeds && { repetitions: seeds }), ...(ownGoal && { goal: ownGoal }) }
      const job = await (draft.isRevised
        ? draft.start(changes)
        : sweepsApi.start({ ...document, ...changes, axes: axes ?? document.axes }))
      // The visitor may have started and cancelled the same sweep before.
      if (job?.state === 'cancelled' && job.yours) await sweepsApi.resume(job.id)
      if (job && !result.closed) sweepPage.open(job.id, chart.toString())
    })
    this.starting = false
  }

  addSeeds(): Promise<void> {
    return this.start(this.moreSeeds)
  }
}
