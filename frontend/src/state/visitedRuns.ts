/**
 * Remembers the runs that this tab has shown, so that Back and Forward can return to them.
 *
 * A history entry names its run by a key, which stays the same when the run is replayed in a new session.
 */
import { embedding } from '../util/embedding'
import { inTab, readJson, saveText, type Store } from '../util/storage'
import { inPage } from '../wire/connection'
import { isEdited } from '../wire/diversion.svelte'

/**
 * Where a link leads: to time `t`, with this many compared runs. It runs from `from_s`, or waits at `t` if that is null.
 */
export interface Opened {
  t: number
  from_s: number | null
  compared: number
}

export interface VisitedRun {
  key: string
  /** Its session; empty: the session has ended. */
  id: string
  /** null: the tab only watches it. */
  token: string | null
  /** The link that it was opened from, '' after a change. */
  from: string
  /** Where `from` leads. */
  opened?: Opened | undefined
  /** Whether the run was running when it was left, or when `link` was made. */
  playing?: boolean
  /** Replays it up to its latest change, or to the moment when it was left. */
  link?: string | undefined
  /** For a lesson's run: the index of the step that it showed last. */
  lesson?: { name: string; at: number } | undefined
}

/** Returns a sentence about what has replaced a run whose session has expired. */
export const afterExpiry = ({ link }: Partial<VisitedRun> = {}): string =>
  link ? 'It was simulated again, with everything that you did.' : 'A new run has started.'

const KEY = 'ringcast.visited'
/** Browsers keep about as many history entries. */
const MOST_RUNS = 100
/** Longer links are not stored, so that the tab's storage of 5 MB does not fill up. Their history entries have them. */
const MOST_STORED_CHARACTERS = { latest: 1_000_000, earlier: 20_000 }

export const newRunKey = (): string => Math.random().toString(36).slice(2)

export class VisitedRuns {
  /** The run that was shown last is at the end. */
  private runs: VisitedRun[]

  constructor(private readonly store: Store = () => (embedding ? null : inTab())) {
    const stored = readJson(store, KEY)
    this.runs = Array.isArray(stored) ? (stored as VisitedRun[]).filter((one) => one?.key) : []
  }

  get(key: string): VisitedRun | undefined {
    return this.runs.find((one) => one.key === key)
  }

  get latest(): VisitedRun | undefined {
    return this.runs.at(-1)
  }

  /** Takes the link of a history entry, if the tab's storage has none for this run. */
  recall(key: string, link: string, playing: boolean): void {
    const known = this.get(key)
    if (!known) this.add({ key, id: '', token: null, from: '', link, playing })
    else if (!known.link) this.update(key, { link })
  }

  add(run: VisitedRun): void {
    this.save([...this.runs.filter(({ key }) => key !== run.key), run].slice(-MOST_RUNS))
  }

  update(key: string, change: Partial<VisitedRun>): void {
    this.save(this.runs.map((one) => (one.key === key ? { ...one, ...change } : one)))
  }

  forgetEdited(): void {
    this.runs = this.runs.filter(({ id }) => !isEdited(id))
  }

  /** Stores the runs without edited runs, which a reload must not execute, and without sessions that end with a reload. */
  private save(runs: VisitedRun[]): void {
    this.runs = runs
    const stored = runs
      .filter(({ id }) => !isEdited(id))
      .map(({ id, link = '', ...rest }, k, { length }) => ({
        ...rest,
        id: inPage ? '' : id,
        link: link.length > MOST_STORED_CHARACTERS[k === length - 1 ? 'latest' : 'earlier'] ? '' : link,
      }))
    saveText(this.store, KEY, JSON.stringify(stored))
  }
}

export const visitedRuns = new VisitedRuns()
