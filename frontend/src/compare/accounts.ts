/** Arranges the misses by cause and the bytes by layer as tables, and words their headline. The engine supplies the titles. */
import { causeColor, layerColor } from '../canvas/accountColors'
import type { Token } from '../canvas/theme'
import { andList, capitalise, count, percentOf, plural } from '../util/format'
import { maxBy, sumBy } from '../util/lists'
import { unitFor } from '../util/units'
import { ACCOUNTS } from '../wire/accounts.gen'
import type { Accounts, Figures } from '../wire/messages.gen'

export interface AccountedRun {
  title: string
  figures: Pick<Figures, 'expected' | 'awaited' | 'warmup_s' | 'healings'> & { accounts: Accounts }
}

export interface AccountRow {
  name: string
  title: string
  color: Token
  /** One for each run. */
  values: number[]
}

export interface Account {
  title: string
  rows: AccountRow[]
  totals: number[]
  text(value: number): string
}

/** Returns the engine's words for a cause. */
export const wordsOf = (cause: string) => ACCOUNTS.causes[cause as keyof typeof ACCOUNTS.causes]

const totalsOf = (rows: readonly AccountRow[], runs: readonly AccountedRun[]): number[] =>
  runs.map((_, i) => sumBy(rows, ({ values }) => values[i] ?? 0))

export const missedIn = ({ figures }: AccountedRun): number =>
  sumBy(figures.accounts.causes, ({ missed }) => missed)

export function missesOf(runs: readonly AccountedRun[]): Account {
  const rows = (runs[0]?.figures.accounts.causes ?? []).map(({ name }, k) => ({
    name,
    title: wordsOf(name).title,
    color: causeColor(name),
    values: runs.map(({ figures }) => figures.accounts.causes[k]?.missed ?? 0),
  }))
  return { title: 'Where the missed deliveries stopped', rows, totals: totalsOf(rows, runs), text: count }
}

export function bytesOf(runs: readonly AccountedRun[]): Account {
  const layers = runs[0]?.figures.accounts.layers ?? []
  const rows = layers.map(({ name, title }, k) => ({
    name,
    title,
    color: layerColor(name),
    values: runs.map(({ figures }) => figures.accounts.layers[k]?.bytes ?? 0),
  }))
  const totals = totalsOf(rows, runs)
  const unit = unitFor(Math.max(0, ...totals), 'B')
  function text(bytes: number): string {
    const x = bytes / unit.size
    if (unit.size === 1 || x >= 99.95) return count(x)
    return x && x < 0.005 ? '< 0.01' : x.toFixed(x < 9.995 ? 2 : 1)
  }
  return { title: `Where the bytes went${unit.size > 1 ? `, in ${unit.name}` : ''}`, rows, totals, text }
}

/** Returns the index of the run with the most misses, and its most frequent cause; null if nothing was missed. */
export function largestCause(runs: readonly AccountedRun[]): { run: number; name: string } | null {
  const worst = maxBy(runs, missedIn)
  const cause = worst && maxBy(worst.figures.accounts.causes, ({ missed }) => missed)
  return cause?.missed ? { run: runs.indexOf(worst!), name: cause.name } : null
}

/** Says how many deliveries each run has missed, and where most misses of the run with the most misses stopped. */
function missesHeadline(runs: readonly AccountedRun[], worst: AccountedRun, name: string): string {
  const counts = runs.map((one, i) => {
    const n = missedIn(one)
    return `${one.title} ${i ? (n ? count(n) : 'none') : `missed ${n ? plural(n, 'delivery', 'deliveries') : 'no delivery'}`}`
  })
  const all = missedIn(worst)
  const { missed } = worst.figures.accounts.causes.find((cause) => cause.name === name)!
  const [these, only] =
    runs.length > 1 ? [`${worst.title}’s misses`, `${worst.title}’s miss`] : ['them', 'It']
  const part = missed === all ? 'All' : 2 * missed === all ? 'Half' : ''
  // A number at the start of the sentence would look like the decimals of the count before it.
  const subject =
    all === 1
      ? only
      : part
        ? `${part} of ${these}`
        : `Of ${these === 'them' ? 'these' : these}, ${percentOf(missed, all)}`
  return `${runs.length === 2 ? counts.join(', and ') : andList(counts)}. ${subject} stopped at ${wordsOf(name).obstacle}.`
}

/** Says which time the accounts cover, if the story may count the misses of one fault beside them. */
function periodOf(runs: readonly AccountedRun[]): string {
  if (!runs.some(({ figures }) => figures.healings.some(({ cause }) => cause))) return ''
  return runs.some(({ figures }) => figures.warmup_s) ? 'since the warm-up' : 'in the whole run'
}

/** Returns the headline of the accounts. If nothing was missed, it says so. It is empty if no delivery was expected. */
export function headlineOf(runs: readonly AccountedRun[]): string {
  const [largest, period] = [largestCause(runs), periodOf(runs)]
  if (largest)
    return `${period && `${capitalise(period)}, `}${missesHeadline(runs, runs[largest.run]!, largest.name)}`
  if (!runs.some(({ figures }) => figures.expected)) return ''
  const soFar = runs.some(({ figures }) => figures.awaited) ? ' so far' : ''
  if (runs.length === 1) return `${runs[0]!.title} has missed no delivery${soFar}.`
  return `${runs.length === 2 ? 'Neither' : 'No'} run has missed a delivery${soFar}.`
}
