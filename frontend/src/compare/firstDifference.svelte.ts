/** Follows where the compared runs first differ, and marks that on the timeline. */
import { onMount, untrack } from 'svelte'
import { anySleeps } from '../radioUse/sleeping'
import { causeOf } from '../run/measures/history'
import { run, type Run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { comparison } from '../state/comparison.svelte'
import { andList } from '../util/format'
import { firstDifference, sameSoFar } from './difference'
import { lifeOf } from './findings'
import { knownSoFar, type Known } from './known'
import { latestFigures, watchFigures } from './latestFigures.svelte'
import { shownPublication } from './shownPublication'

const EVERY_S = 1

/** How compared runs differ. */
export interface Comparing {
  /** When they first differ; null: they do not, or not all runs have got far enough. */
  t: number | null
  /** The runs that are behind, in words; empty: none. */
  behind: string
  /** The difference, or what has been compared, as sentences. */
  text: string
  /** What the runs have done with the publication shown, if all of them have it. */
  known?: Known | null
  /** How long sleeping radios last in the runs, as sentences; empty: unknown. */
  life?: string
}

/** Returns a getter for how the runs differ, which gives null for a single run. Call it while a component is set up. */
export function watchDifference(): () => Comparing | null {
  /** Curves and deliveries are not reactive: look again after this many seconds of the run, and whenever it jumps. */
  const moment = $derived(Math.floor(run.present / EVERY_S))
  /** After a jump, a track's history arrives later than its time. */
  let histories = $state(0)
  $effect(() => {
    if (!comparison.compares) return
    const stops = comparison.runs.map((one) => one.addViewer({ history: () => void histories++ }))
    return () => stops.forEach((stop) => stop())
  })
  const progress = $derived(
    comparison.runs
      .map(
        (one) => `${Math.floor(one.present / EVERY_S)} ${one.publications.findLast((p) => p.final)?.number}`,
      )
      .join(),
  )
  const behind = $derived(comparison.behind.map((one) => comparison.titleOf(one)))
  const waiting = $derived(behind.length > 0)
  const causes = $derived(
    run.events
      .map((event) => causeOf(event, run))
      .filter(({ effect }) => effect !== 'none')
      .toSorted((a, b) => a.t - b.t),
  )
  const topics = $derived(comparison.runs.map(({ headline }) => headline?.topic).join())
  const startOf = (part: unknown): unknown => (part as { start_s?: unknown } | null | undefined)?.start_s
  const isStuck = ({ headline, looksBack }: Run): boolean => headline?.topic === 'wrong' && !looksBack
  const observed = $derived.by(() => {
    void [progress, histories, waiting, run.state?.jumps, topics]
    return comparison.runs.map((one, k) => ({
      title: comparison.titles[k] ?? '',
      curves: one.model.curves,
      publications: one.measures.deliveryRatio.settled(moment * EVERY_S),
      causes,
      ...untrack(() => ({
        spreading: one.headline?.topic === 'spreading',
        measuring: one.headline?.topic === 'measuring',
        stuck: isStuck(one),
        timeScale: one.timeScale,
        start_s: startOf(run.scenario?.compare?.[k - 1]) ?? startOf(run.effective?.workload),
      })),
    }))
  })
  const until = $derived(Math.min(...comparison.runs.map(({ present }) => present)))
  const difference = $derived(
    waiting || !comparison.compares
      ? null
      : firstDifference(
          observed,
          untrack(() => until),
        ),
  )

  $effect(() => {
    session.difference = difference && {
      t: difference.t,
      symbol: 'differs',
      effect: 'none',
      label: 'first difference',
      node: -1,
    }
  })
  onMount(() => () => (session.difference = null))

  const known = $derived(
    knownSoFar(
      comparison.runs.map((one) => ({ title: comparison.titleOf(one), publication: shownPublication(one) })),
    ),
  )
  const sleeps = $derived(anySleeps(run.effective))
  $effect(() => (sleeps && !waiting ? watchFigures() : undefined))
  const life = $derived(lifeOf(latestFigures()))

  const comparing = $derived.by((): Comparing | null => {
    if (!comparison.compares) return null
    if (!waiting)
      return {
        t: difference?.t ?? null,
        behind: '',
        text: difference?.text ?? sameSoFar(observed),
        known,
        life,
      }
    const names = behind.every(Boolean) ? andList(behind) : 'the other runs'
    return { t: null, behind: names, text: 'Runs are compared only up to a time that all have reached.' }
  })
  return () => comparing
}
