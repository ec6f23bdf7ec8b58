/** Words how compared runs have recovered from the same fault, and in which step their times differ most. */
import { isWrong } from '../run/measures/headline'
import { andList } from '../util/format'
import { timeText } from '../util/timeText'
import { canHeal, healedOf, willHeal, type Healed, type LatestEvent } from './latestEvent'
import { INSTANT_S } from './plot'
import type { ComparedRun, Status, Verdict } from './scene'
import { NOT_FINAL } from '../run/measures/stopwatch'
import { joined } from './status'

const commaList = (parts: readonly string[]): string =>
  parts.length > 1 ? `${parts.slice(0, -1).join(', ')}, and ${parts.at(-1)}` : parts.join('')

/** The course of a fault that takes time, such as a loss burst or a fault storm. */
interface Course extends Pick<LatestEvent, 'isEarlier'> {
  lasts: boolean
}

const OPEN: [verb: string, rest: string] = ['has not healed yet', '']

/** Returns the verb for a run's recovery and the rest of its clause. A run with unjudged layers never "heals". */
function outcomeOf(
  { facts, steps }: ComparedRun,
  { lasts, isEarlier }: Course,
): [verb: string, rest: string] {
  const healed = healedOf(facts, steps)
  if (facts.stopped) return ['has stopped', '']
  if (facts.summary.stopwatch.phase === 'unjudged') return ['is not checked', '']
  if (facts.summary.judgedUpTo) return [isWrong(facts) ? 'has errors' : 'is only partly checked', '']
  if (!healed) return willHeal(facts, lasts) ? OPEN : ['has not healed', '']
  if (lasts) return ['has no errors at the moment', '']
  if (healed.took_s < INSTANT_S) return ['had nothing to repair', isEarlier ? 'after the last fault' : '']
  return [
    canHeal(facts) ? 'healed' : 'recovered',
    isEarlier ? `${healed.time} after the last fault` : `in ${healed.time}`,
  ]
}

/** Returns the healing time of a run that can be compared by it. */
const timeOf = ({ facts, steps }: ComparedRun): Healed | null =>
  facts.stopped || facts.summary.judgedUpTo ? null : healedOf(facts, steps)

/** Returns the healing times of all runs, as in "PSVR healed in 30.4 s, and PSVR 2 in 4.3 s." */
export function comparedVerdict(runs: readonly ComparedRun[], course: Course): Verdict {
  const outcomes = runs.map((run) => outcomeOf(run, course))
  const clauses = outcomes.map(([verb, rest], k) =>
    joined(runs[k]?.title ?? '', !(rest && outcomes[k - 1]?.[0] === verb) && verb, rest),
  )
  const times = runs.map((run) => (course.lasts ? null : timeOf(run)))
  const isOpen = outcomes.every((outcome) => outcome === OPEN)
  return {
    text: isOpen ? `${runs.length > 2 ? 'No' : 'Neither'} run has healed yet.` : `${commaList(clauses)}.`,
    tone: times.every(Boolean) ? 'correct' : runs.some(({ facts }) => isWrong(facts)) ? 'wrong' : 'plain',
    caveat: times.some((time) => time && !time.final) ? NOT_FINAL : undefined,
  }
}

/** Says whether the failed link or node was part of each run's tree. A run without a tree is left out. */
function structureText(runs: readonly ComparedRun[]): string {
  const known = runs.filter(({ steps }) => steps?.failed)
  const what = known[0]?.steps?.failed?.what
  if (!what) return ''
  const titles = (isIn: boolean): string[] =>
    known.filter(({ steps }) => steps?.failed?.in_tree === isIn).map(({ title }) => title)
  const [within, without] = [titles(true), titles(false)]
  const role = what === 'link' ? 'was part of' : 'had children in'
  const trees = (of: string[]): string => `the tree${of.length > 1 ? 's' : ''} of ${andList(of)}`
  const [all, none] = runs.length > 2 ? ['all trees', 'no tree'] : ['both trees', 'neither tree']
  if (within.length === runs.length) return `The failed ${what} ${role} ${all}.`
  if (without.length === runs.length) return `The failed ${what} ${role} ${none}.`
  if (!within.length)
    return `The failed ${what} ${what === 'link' ? 'was not part of' : 'had no children in'} ${trees(without)}.`
  return `The failed ${what} ${role} ${trees(within)}${without.length ? `, but not ${what === 'link' ? 'of' : 'in'} ${trees(without)}` : ''}.`
}

/** Names the step in which the slowest and the fastest run differ most. Steps are matched by their phrases. */
function differenceOf(runs: readonly ComparedRun[]): [lead: string, text: string] | null {
  const timed = runs.flatMap((run) => {
    const [healed, { steps }] = [timeOf(run), run]
    return healed && steps ? [{ ...run, steps, took_s: healed.took_s }] : []
  })
  const sorted = timed.toSorted((a, b) => a.took_s - b.took_s)
  const [fast, slow] = [sorted[0], sorted.at(-1)]
  if (!fast || !slow || fast === slow) return null
  const gap = slow.took_s - fast.took_s
  if (gap < Math.max(slow.steps.sample_s, fast.steps.sample_s) / 2)
    return gap < INSTANT_S && slow.took_s < INSTANT_S
      ? null
      : [`${fast.title} and ${slow.title} took equally long.`, '']
  const [largest] = slow.phrases
    .map(({ phrase }, k) => {
      const own = slow.steps.healing.layers_s[k] ?? 0
      const other = fast.steps.healing.layers_s[fast.phrases.findIndex((step) => step.phrase === phrase)]
      return { k, phrase, own, other, more: own - (other ?? 0) }
    })
    .toSorted((a, b) => b.more - a.more)
  if (!largest || largest.more < INSTANT_S) return null
  const { k, phrase, own, other, more } = largest
  const isShared = fast.phrases[k]?.phrase === phrase
  const step = isShared ? `Step ${k + 1} (${phrase})` : `The step “${phrase}”`
  const ofSlow = `${timeText(own, slow.steps.sample_s)} in ${slow.title}`
  // A step of the faster run may do the same work under another name.
  const hasOwnSteps = fast.phrases.some((one) => !slow.phrases.some((any) => any.phrase === one.phrase))
  if (other === undefined && hasOwnSteps)
    return [`${slow.title} and ${fast.title} have different steps.`, `${step} takes ${ofSlow}.`]
  // A step that exceeds the difference by far is offset by other steps.
  const explains = Math.abs(more - gap) < gap / 2
  return [
    `${step} ${explains ? 'makes most of the difference' : 'differs most'}:`,
    other === undefined
      ? `${ofSlow}, while ${fast.title} has no such step.`
      : `${ofSlow} against ${timeText(other, fast.steps.sample_s)} in ${fast.title}.`,
  ]
}

/** Says which step each run is at, or returns '' if no run has errors. */
const runningSteps = (runs: readonly ComparedRun[]): string =>
  joined(
    ...runs.map(({ title, steps, phrases }) => {
      const k = steps?.correct_since_s === null ? steps.current : null
      return k !== null && `${title} is at step ${k + 1} (${phrases[k]?.phrase ?? ''}).`
    }),
  )

/** Returns the line below the headline, or null if the runs have no steps to compare. */
export function comparedSteps(
  runs: readonly ComparedRun[],
  { lasts, isEarlier }: Course,
): Pick<Status, 'lead' | 'text'> | null {
  const running = runningSteps(runs)
  const [lead = '', difference = ''] = (!running && !lasts && differenceOf(runs)) || []
  const relapsed = runs.filter(({ facts }) => facts.summary.stopwatch.phase === 'relapse')
  const text = joined(
    running,
    difference,
    !isEarlier && structureText(runs),
    runs.some(({ steps }) => steps?.was_wrong) &&
      `The ${isEarlier ? 'last ' : ''}fault hit ${andList(runs.filter(({ steps }) => steps?.was_wrong).map(({ title }) => title))} while errors remained.`,
    ...relapsed.map(({ title }) => `${title} has a relapse.`),
  )
  return lead || text ? { lead, text } : null
}
