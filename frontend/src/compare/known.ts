/** Words what each compared run has done with one publication so far, without waiting for the slowest run. */
import { isTraced, outcomeOf } from '../run/measures/outcome'
import { countOf, expectingAll } from '../run/subscribers'
import { andList, count, plural } from '../util/format'
import type { Publication } from '../wire/messages.gen'

export interface Known {
  /** The time of the publication. */
  t: number
  /** In how many runs it has finished. */
  finished: number
  text: string
}

interface Result {
  title: string
  publication: Publication
}

/**
 * Returns a run's publication for counting its deliveries. If the runs differ in who was reachable for it (`inAllRuns`),
 * all subscribers are expected, so that a run does not look complete because it has cut some off.
 */
export function comparable(own: Publication, inAllRuns: readonly (Publication | undefined)[]): Publication {
  const unexpected = (p: Publication): number => countOf(p, { expected: false })
  const isSame = inAllRuns.every((other) => !other || unexpected(other) === unexpected(own))
  return isSame ? own : expectingAll(own)
}

/** Returns whom a finished publication has reached: "all 14", "12 of 14" or "nobody". */
function reachOf(publication: Publication): string {
  const { arrived, expected } = outcomeOf(publication)
  if (!arrived) return 'nobody'
  const others = publication.is_by_subscriber ? ' others' : ''
  if (arrived < expected) return `${count(arrived)} of ${count(expected)}${others}`
  const few = others ? ['the other subscriber', 'both others'] : ['the only subscriber', 'both subscribers']
  return few[expected - 1] ?? `all ${count(expected)}${others}`
}

/**
 * Returns sentences such as "PSVR 2 reached all 14 with 36 transmissions. MPL has used 219, and is not finished." Returns
 * null unless all runs have the same publication. No count includes the publisher, even if it subscribes.
 */
export function knownSoFar(
  runs: readonly { title: string; publication: Publication | undefined }[],
): Known | null {
  const first = runs[0]?.publication
  const results = runs.filter(
    (run): run is Result => run.publication?.t === first?.t && run.publication?.node === first?.node,
  )
  if (!first || results.length < runs.length) return null
  const finished = results.filter(({ publication }) => publication.final)
  const open = results.filter(({ publication }) => !publication.final)
  const leader = finished[0] ?? open[0]
  /** Only the first number has its unit. */
  const cost = (result: Result): string => {
    const { messages } = result.publication
    if (!isTraced(result.publication))
      return `an unknown number${result === leader ? ' of transmissions' : ''}`
    return result === leader ? plural(messages, 'transmission') : count(messages)
  }
  const inAllRuns = results.map(({ publication }) => publication)
  const reaches = finished.map(({ publication }) => reachOf(comparable(publication, inAllRuns)))
  const done = finished.map((result, k) => {
    const reach = new Set(reaches).size > 1 || !k ? `${reaches[k]} ` : ''
    return `${result.title} ${k ? '' : 'reached '}${reach}with ${cost(result)}`
  })
  const used = open.map((result) => `${result.title} has used ${cost(result)}`)
  const rest = ['is not', 'neither is'][open.length - 1] ?? 'none of them is'
  const sentences = [
    done.length && `${andList(done)}.`,
    used.length && `${andList(used)}, and ${rest} finished.`,
  ]
  return { t: first.t, finished: finished.length, text: sentences.filter(Boolean).join(' ') }
}
