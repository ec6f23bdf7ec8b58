/** Remembers the sweeps that this browser started for ready questions, and summarises their results for the cards. */
import { capitalise, plural } from '../../util/format'
import { sumBy } from '../../util/lists'
import { inBrowser, readJson, saveText } from '../../util/storage'
import type { Job, SweepNames, SweepSummary } from '../../wire/messages.gen'
import type { CardChart } from '../cards'
import { canonicalJson } from '../compositeAxes'
import { withUnit } from '../dimensions'
import type { SweepDocument } from '../document'
import { formatMeasure, measureOf } from '../measures'
import { reachWords, standingsFor } from '../standing'

const KEY = 'ringcast.questions'
const MOST_REMEMBERED = 50

/** Returns a 64-bit FNV-1a hash of a document, which may be too large to store because it lists a whole network. */
function hashOf(document: SweepDocument): string {
  let hash = 0xcbf29ce484222325n
  for (const byte of new TextEncoder().encode(canonicalJson(document)))
    hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n)
  return hash.toString(36)
}

/** Returns the remembered entries, the latest first. Each is the hash of a document, a space and a sweep's id. */
function remembered(): unknown[] {
  const entries = readJson(inBrowser, KEY)
  return Array.isArray(entries) ? entries : []
}

export function rememberSweep(document: SweepDocument, id: string): void {
  const entries = new Set([`${hashOf(document)} ${id}`, ...remembered()])
  saveText(inBrowser, KEY, JSON.stringify([...entries].slice(0, MOST_REMEMBERED)))
}

/** Returns the sweep that has answered this question with the current engine, and without a failed run. */
export function answerTo(document: SweepDocument, jobs: readonly Job[]): Job | undefined {
  const [hash, entries] = [hashOf(document), remembered()]
  return jobs.find(
    ({ id, state, failed, outdated }) =>
      state === 'done' && !failed && !outdated && entries.includes(`${hash} ${id}`),
  )
}

/** Returns a bar with the mean of the first metric for each value of a question's only axis. */
export function chartOf(
  document: SweepDocument,
  summary: SweepSummary,
  { axes, measures }: SweepNames,
): CardChart {
  const dim = axes[0]!
  const measure = measureOf(document.metrics[0] ?? '', measures)
  const unhealed = sumBy(summary.points, ({ metrics }) => metrics[measure.name]?.unhealed ?? 0)
  const starred = summary.points
    .map((point) => ({ ...point, standings: standingsFor(point, measure.name) }))
    .filter(({ standings }) => !dim.numeric && standings[dim.key]?.is_starred)
  const { does, whom } = reachWords(starred)
  return {
    measure:
      capitalise(measure.title) +
      (unhealed ? `, without ${plural(unhealed, 'run')} that did not heal` : '') +
      (starred.length ? ` (* ${does} fewer ${whom})` : ''),
    most: measure.unit === '%' ? 1 : null,
    series: summary.points.map(({ point, metrics }) => {
      const mean = metrics[measure.name]?.mean
      return {
        protocol: dim.protocols?.[point] ?? document.base.protocol.name,
        label: withUnit(dim, point),
        values: [mean ?? 0],
        text: formatMeasure(mean, measure) + (starred.some((p) => p.point === point) ? '*' : ''),
      }
    }),
  }
}
