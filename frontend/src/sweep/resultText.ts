/** Chooses the words of a sweep's result page: its headline, its setting, and what stands in for a missing chart. */
import { capitalise, plural } from '../util/format'
import type { Job } from '../wire/messages.gen'
import { answer, type Answer } from './answer'
import { rangeText } from './automatic'
import { valueName } from './dimensions'
import { findingOf, provisional, verdictOf, withHeld } from './finding'
import { notComparable } from './incomparable'
import type { Result } from './result.svelte'
import { cellsOf, fixedAxes, obstacleOf } from './results'
import { stacksAnswer } from './stacks/stacks'

/** Returns the engine's verdict if the view has a goal, and otherwise a finding about all points. */
export function headlineOf(result: Result): Answer {
  const { goal, decisions, view, dims, cells, measure, shown, progress, relative, shownSummary } = result
  if (goal)
    return decisions.shown ? verdictOf(decisions.shown, progress) : withoutVerdict(result, goal.choose)
  const held = (view ? fixedAxes(view, dims) : [])
    .filter(({ dim }) => dim.values.length > 1)
    .map(({ dim, at }) => valueName(dim, at))
  if (view?.chart === 'stacks') {
    const found = result.stacks[0]?.bars.length ? withHeld(stacksAnswer(result.stacks), { held }) : null
    return (
      provisional(found ?? answer('Nothing is measured yet'), progress) ??
      found ??
      answer('The summary lacks these points')
    )
  }
  const whole =
    view && shownSummary ? cellsOf(shownSummary, dims, view, result.document?.compare, null, []) : []
  return findingOf({ cells, whole, measure, ...shown, progress, held, relative })
}

/** Stands in for the verdict while it loads, or if the engine has refused the goal. */
function withoutVerdict(result: Result, choose: readonly string[]): Answer {
  const { decisions, view, cells, measure, progress } = result
  if (decisions.problem && view?.chart === 'winners') return answer('This goal has no answer')
  const why = obstacleOf(cells, ...choose.map((key) => result.dim(key)))
  const found = answer(why ? notComparable([measure], [why]) : capitalise(measure.title))
  return provisional(found, progress) ?? found
}

/** Lists what all runs have in common. `seeds` is null while runs are missing. */
export function settingOf({ document, dims, protocol, summary }: Result, seeds: number | null): string {
  const scenario = document?.base
  if (!scenario) return ''
  const { n } = scenario.topology
  const varied = (...keys: string[]): boolean => dims.some((d) => keys.includes(d.key))
  const size = typeof n === 'number' && !varied('topology', 'topology.n') ? plural(n, 'node') : ''
  const name = varied('protocol') || !protocol ? '' : `protocol ${protocol.title}`
  const network = varied('topology') || !scenario.name ? '' : `based on the run “${scenario.name}”`
  const warmups = summary?.automatic?.['warmup_s'] ?? [scenario.warmup_s]
  const warmup =
    warmups.some(Boolean) && !varied('warmup_s') ? `after a warm-up of ${rangeText(warmups, 's')}` : ''
  const repeated = seeds && `${plural(seeds, 'seed')} per point`
  return [network, size, name, warmup, repeated].filter(Boolean).join(', ')
}

/** The title and the text that stand in for the chart while no run is finished. */
export function whyEmpty(job: Job | null): string[] {
  const later = 'The chart appears with the first runs.'
  if (!job) return ['Loading the sweep']
  const { state, reason, doing, done, outdated, yours } = job
  if (state === 'failed')
    return [
      'There are no results',
      capitalise(reason ?? 'The sweep failed before its first run was finished.'),
    ]
  if (state === 'cancelled')
    return [
      'Cancelled before the first run was finished',
      outdated || !yours ? '' : 'You can resume it at any time.',
    ]
  if (state === 'queued') return ['Waiting for its turn', reason ?? later]
  if (state === 'done' || done) return ['Loading the results', '']
  return doing ? [capitalise(doing), later] : ['Simulating the first runs', 'The chart grows as they finish.']
}
