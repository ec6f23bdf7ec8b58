/**
 * The runs that this tab has shown, so that Back and Forward can return to them.
 *
 * A history entry names its run by a key, which stays the same when the run is replayed in a new session.
 */
import { embedding } from '../util/embedding'
import { inTab, readJson, saveText, type Store } from '../util/storage'
import { inPage } from '../wire/connection'
import { isEdited } from '../wire/diversion.svelte'

export interface VisitedRun {
  key: string
  /** Its session; empty: the session has ended. */
  id: string
  /** null: the tab only watches it. */
  token: string | null
  /** The link that it was opened from, '' after a change. */
  from: string
  /** It was playing when it was left. */
  playing?: boolean
  /** Replays it to the moment when it was left. */
  link?: string | undefined
  /** It has been shown again since `link` was made, so the link lacks whatever happened afterwards. */
  returned?: boolean | undefined
}

/** Says what takes the place of a run whose session has expired. */
export function afterExpiry({ link, returned }: Partial<VisitedRun> = {}): string {
  if (!link) return 'A new run has started.'
  const lost = returned ? ' for another run. Anything that you did after returning to it is missing' : ''
  return `It was simulated again up to the moment when you left it${lost}.`
}

const KEY = 'ringcast.visited'
/** Browsers keep about as many history entries. */
const MOST_RUNS = 100
/** Longer links last only until a reload, so that the tab's storage of 5 MB does not fill up. */
const MOST_STORED_CHARACTERS = 20_000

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

  isLatest(key: string): boolean {
    return this.runs.at(-1)?.key === key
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

  /** Sessions in the page or in the sandbox end with the page, and a reload runs no edited code. */
  private save(runs: VisitedRun[]): void {
    this.runs = runs
    const stored = runs
      .filter(({ id }) => !isEdited(id))
      .map(({ id, link = '', ...rest }) => ({
        ...rest,
        id: inPage ? '' : id,
        link: link.length > MOST_STORED_CHARACTERS ? '' : link,
      }))
    saveText(this.store, KEY, JSON.stringify(stored))
  }
}

export const visitedRuns = new VisitedRuns()
