/** Fetches the metrics of the compared runs, for all views that show them. */
import { untrack } from 'svelte'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { comparison } from '../state/comparison.svelte'
import { api } from '../wire/api'
import type { Figures } from '../wire/messages.gen'
import type { ComparedFigures } from './figures'

const EVERY_MS = 2000

/** The latest metrics, and the timeline on which they were requested. */
let answer = $state.raw<{ runs: Record<string, Figures>; timeline: string } | null>(null)
/** Identifies the moment of the latest request, so that the same moment is not requested twice. */
let asked = ''
let asking = false
let watchers = 0
/** How many of the watchers show the accounts, which the server counts only on request. */
let accountants = 0
/** An audience asks less often, because the server counts again for each request. */
const everyMs = $derived(EVERY_MS * (session.owner ? 1 : Math.ceil((run.state?.viewers || 1) / 10)))
/** Changes with the compared runs, and with each jump in time. */
const timeline = $derived([run.state?.jumps, ...comparison.runs.map((one) => one.session)].join())

/** Fetches the metrics, unless a request is under way or this moment has been fetched already. */
async function ask(): Promise<void> {
  const [moment, before] = [[run.state?.t, run.state?.events, timeline, accountants].join(), timeline]
  if (moment === asked || asking) return
  ;[asked, asking] = [moment, true]
  try {
    answer = { runs: (await api.comparison(run.session, accountants > 0)).runs, timeline: before }
  } catch {
    asked = '' // the next try may do better
  }
  asking = false
}

/** Keeps the metrics up to date. Call it in an effect, and return its result. */
export function watchFigures({ accounts = false } = {}): () => void {
  void timeline
  untrack(() => {
    if (!watchers++) [answer, asked] = [null, '']
    accountants += Number(accounts)
    void ask()
  })
  const timer = setInterval(() => void ask(), everyMs)
  return () => {
    watchers--
    accountants -= Number(accounts)
    clearInterval(timer)
  }
}

/** Returns the metrics of all runs, or an empty list while some are missing. */
export function latestFigures(): ComparedFigures[] {
  const found = comparison.runs.flatMap((one, k) => {
    const figures = answer?.timeline === timeline ? answer.runs[one.session] : undefined
    return figures ? [{ title: comparison.titles[k] ?? '', figures }] : []
  })
  return found.length === comparison.runs.length ? found : []
}
