/** Finds where compared runs first differ, either in how many subscribers got a publication or in correctness. */
import { andList, plural } from '../util/format'
import { timeText } from '../util/timeText'
import type { Cause } from '../run/measures/history'
import type { Curves } from '../run/model'

export interface Observed {
  title: string
  curves: Pick<Curves, 'size' | 't' | 'wrong'>
  /** The times of all publications, and the counts of those that have no pending delivery. */
  publications: { t: readonly number[]; expected: readonly number[]; reached: readonly number[] }
  /** The commands that change anything, in the order of time. */
  causes?: readonly Pick<Cause, 't' | 'spreads'>[]
  /** Whether its headline says that a subscription or an unsubscription is spreading now. */
  spreading?: boolean
  /** Whether its headline says that the links are being measured. A node without links is correct by itself. */
  measuring?: boolean
  /** Whether its headline reports wrong values now, so that a spreading subscription is not expected to arrive. */
  stuck?: boolean
  /** The factor by which its radio stretches all times; missing: 1. */
  timeScale?: number
  /** The start of its traffic, if any. Runs with different starts have different publications. */
  start_s?: unknown
}

export interface Difference {
  t: number
  text: string
}

/**
 * Returns the earliest difference up to `until`, the time that all runs have reached, or null if there is none.
 * Correctness is not compared during the start-up.
 */
export function firstDifference(runs: readonly Observed[], until = Infinity): Difference | null {
  const comparable = runs.some((run) => run.measuring) ? [] : judged(runs)
  const found = [inDeliveries(runs), inCorrectness(comparable)].filter((difference) => difference !== null)
  return found.filter(({ t }) => t <= until).toSorted((a, b) => a.t - b.t)[0] ?? null
}

/** Returns the text to show while there is no difference. It names only what has been compared. */
export function sameSoFar(runs: readonly Observed[]): string {
  const measuring = runs.flatMap((run) => (run.measuring ? [run.title] : []))
  if (measuring.length) return `The links are still being measured with ${andList(measuring)}.`
  const spreading = runs.flatMap((run) => (run.spreading ? [run.title] : []))
  if (spreading.length) return `The routes of ${andList(spreading)} are not up to date yet.`
  if (!arePaired(runs))
    return 'The traffic starts at different times, so single publications are not compared.'
  const ended = Math.min(...runs.map(({ publications }) => publications.reached.length))
  const ahead = runs.find(({ publications }) => publications.reached.length > ended)
  if (ahead) {
    const open = runs.flatMap((run) => (run.publications.reached.length === ended ? [run.title] : []))
    const moment = timeText(ahead.publications.t[ended] ?? 0)
    return `The publication at ${moment} has not finished with ${andList(open)}, so the comparison is not final.`
  }
  const what = [
    ended &&
      `on how many subscribers got the first ${ended > 1 ? plural(ended, 'publication') : 'publication'}`,
    runs.every((run) => judged([run]).length && changes(run).length) && 'on correctness after the start-up',
  ].filter(Boolean)
  return what.length ? `They agree ${what.join(', and ')}.` : 'There is nothing to compare yet.'
}

/** Returns the runs that have a layer with a judge. Other runs are neither correct nor wrong. */
const judged = (runs: readonly Observed[]): Observed[] => runs.filter(({ curves }) => curves.wrong.length)

const arePaired = (runs: readonly Observed[]): boolean => new Set(runs.map(({ start_s }) => start_s)).size < 2

/** Returns the first publication that reached different numbers of subscribers in these runs, or null. */
function inDeliveries(runs: readonly Observed[]): Difference | null {
  if (!arePaired(runs)) return null
  const known = Math.min(...runs.map(({ publications }) => publications.reached.length))
  for (let i = 0; i < known; i++) {
    const reached = runs.map(({ publications }) => publications.reached[i] ?? 0)
    if (new Set(reached).size === 1) continue
    const t = runs[0]?.publications.t[i] ?? 0
    // If the runs differ in who was reachable, "1 of 1" would hide the subscribers that were cut off.
    const [expected, ...others] = new Set(runs.map(({ publications }) => publications.expected[i]))
    const counted = (n = 0): string => (others.length ? plural(n, 'subscriber') : `${n} of ${expected}`)
    const who = runs.map(({ title }, k) => `${counted(reached[k])} with ${title}`)
    const early = runs.some((run) => phases(run).findLast((phase) => phase.t <= t)?.is === 'spreading')
    const note = early ? ' Routes were not up to date after a change of subscriptions.' : ''
    return { t, text: `The publication at ${timeText(t)} reached ${andList(who)}.${note}` }
  }
  return null
}

/** A command shows in the samples within this time, s. */
const PROMPT_S = 1

type Phase = { t: number; is: 'correct' | 'spreading' | 'wrong' }

/**
 * Divides the run into correct, spreading and wrong phases, from the first time that all layers were correct. Values are
 * merely spreading if only subscriptions have changed since they were correct, and if they have become correct again or
 * are still expected to.
 */
function phases({ curves, causes = [], stuck, timeScale = 1 }: Observed): Phase[] {
  const out: Phase[] = []
  let [first, next] = [0, 0]
  for (let i = 0; i < curves.size; i++) {
    const t = curves.t[i] ?? 0
    const before = out.at(-1)?.is ?? 'wrong'
    while ((causes[next]?.t ?? Infinity) <= t) next++
    let is: Phase['is'] = 'wrong'
    if (curves.wrong.every((wrong) => wrong[i] === 0)) {
      is = 'correct'
      while ((causes[first]?.t ?? Infinity) < t - PROMPT_S * timeScale) first++
    } else if (
      before !== 'wrong' &&
      next > first &&
      causes.slice(first, next).every(({ spreads }) => spreads)
    )
      is = 'spreading'
    if (is !== before) out.push({ t, is })
  }
  const last = out.at(-1)
  if (last?.is === 'spreading' && stuck) last.is = 'wrong'
  return out
}

/** Returns the times at which a run turned correct or wrong. A spreading subscription counts as correct. */
const changes = (run: Observed): { t: number; correct: boolean }[] =>
  phases(run).map(({ t, is }) => ({ t, correct: is !== 'wrong' }))

/**
 * Returns whether the run turns wrong at its first sample after `t`, and soon. Runs are sampled at different times, so
 * the same fault can show a little later in one run than in another.
 */
function turnsWrongNext(
  { curves, timeScale = 1 }: Observed,
  changed: ReturnType<typeof changes>,
  t: number,
): boolean {
  const next = changed.find((change) => change.t > t && !change.correct)
  if (!next || next.t - t >= PROMPT_S * timeScale) return false
  return !curves.t.subarray(0, curves.size).some((sample) => sample > t && sample < next.t)
}

/** Returns the first time after the start-up at which some runs are correct and others are not, or null. */
function inCorrectness(runs: readonly Observed[]): Difference | null {
  const all = runs.map(changes)
  const grown = Math.max(...all.map(([first]) => first?.t ?? Infinity))
  const times = all.flat().flatMap(({ t }) => (t >= grown ? [t] : []))
  for (const t of [...new Set(times)].toSorted((a, b) => a - b)) {
    const correct = all.map((changed) => changed.findLast((change) => change.t <= t)?.correct ?? false)
    if (new Set(correct).size === 1) continue
    if (runs.every((run, k) => !correct[k] || turnsWrongNext(run, all[k] ?? [], t))) continue
    const titles = (which: boolean): string =>
      andList(runs.flatMap(({ title }, k) => (correct[k] === which ? [title] : [])))
    return {
      t,
      text: `At ${timeText(t)} every layer is correct with ${titles(true)}, but not with ${titles(false)}.`,
    }
  }
  return null
}
