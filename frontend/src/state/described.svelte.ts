/**
 * Gets a description of a publication, such as its frames or its intervals: from the stream if the publication was
 * watched from its start, and otherwise from a replay.
 */
import { untrack } from 'svelte'
import type { Run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { fetchWhy } from '../wire/api'
import { KEPT_AIRS, type Intervals, type Why } from '../wire/messages.gen'

export type Wanted = () => { shown: Run; number: number } | null

interface Kind<T> {
  streamed(shown: Run): readonly T[]
  replayed(why: Why): T | null
  /** Whether the description is worth a replay now. */
  isWorthAsking?(shown: Run): boolean
}

export interface Followed<T> {
  /** It may reach beyond the moment that is shown. Null: not known yet, or there is a problem. */
  readonly description: T | null
  /** Why there is no description: the nodes are real, the network is too large, or the replay has failed. */
  readonly problem: '' | 'real' | 'size' | 'replay'
}

/** Larger runs use the compiled engine, which cannot be observed. */
const MOST_NODES = 2000
/** The stream gets this long to bring the description. */
const SETTLE_MS = 120
/** The pause between two replays of a publication that is still spreading. Each failure doubles it. */
const APART_MS = 1500
const TRIES = 5

/** Several views ask for the same replay, so each run keeps its latest request. */
const requests = new WeakMap<Run, { key: string; answer: Promise<Why | null> }>()

async function replay<T>(shown: Run, number: number, key: string, kind: Kind<T>): Promise<T | null> {
  let request = requests.get(shown)
  if (request?.key !== key) {
    request = { key, answer: fetchWhy(shown.session, number) }
    requests.set(shown, request)
  }
  const why = await request.answer
  const description = why && kind.replayed(why)
  if (!description) requests.delete(shown)
  return description
}

const obstacleOf = ({ real, world }: Run): Followed<never>['problem'] =>
  real ? 'real' : world.n > MOST_NODES ? 'size' : ''

/** Follows the publication that `wanted` names. Call it while a component or an effect is set up. */
export function followDescription<T extends { number: number }>(wanted: Wanted, kind: Kind<T>): Followed<T> {
  const shown = $derived(wanted()?.shown)
  const number = $derived(wanted()?.number ?? 0)
  const publication = $derived(shown?.publications.find((p) => p.number === number))
  /** On another branch or after an undo, the same number is another publication. */
  const name = $derived(
    shown && publication ? `${shown.session} ${session.branches.id} ${number} ${publication.t}` : '',
  )
  /** It changes whenever a replay may give another answer. */
  const state = $derived.by(() => {
    const pausedAt = publication?.final || shown?.state?.playing ? null : shown?.present
    return JSON.stringify([name, publication, pausedAt, shown?.events.length, shown?.events.at(-1)])
  })
  const streamed = $derived(shown && kind.streamed(shown).find((one) => one.number === number))
  const isStreamed = $derived(!!streamed && number > (shown?.publications.at(-1)?.number ?? 0) - KEPT_AIRS)
  const obstacle = $derived(shown && !streamed ? obstacleOf(shown) : '')
  const canAsk = $derived(
    !!name &&
      !isStreamed &&
      !obstacle &&
      !!shown?.live &&
      !shown.awaitsDeferred &&
      shown.state?.replaying === null &&
      (kind.isWorthAsking?.(shown) ?? true),
  )

  let replayed = $state.raw({ name: '', state: '', found: null as T | null, failures: 0 })
  const known = $derived(replayed.name === name ? replayed : null)
  const isDue = $derived(!known || known.state !== state || (known.failures > 0 && known.failures < TRIES))
  $effect(() => {
    if (!canAsk || !isDue) return
    const [asked, before] = [name, known]
    let isWanted = true
    const ask = async (): Promise<void> => {
      const at = state
      const found = await replay(shown!, number, at, kind)
      const failures = found ? 0 : (before?.failures ?? 0) + 1
      if (isWanted) replayed = { name: asked, state: at, found: found ?? before?.found ?? null, failures }
    }
    const timer = setTimeout(
      () => untrack(ask),
      before ? APART_MS * 2 ** Math.min(before.failures, TRIES - 1) : SETTLE_MS,
    )
    return () => {
      isWanted = false
      clearTimeout(timer)
    }
  })

  const description = $derived((isStreamed ? null : known?.found) ?? streamed ?? null)
  return {
    get description() {
      return description
    },
    get problem() {
      return obstacle || (!description && known?.failures ? 'replay' : '')
    },
  }
}

/** Returns a getter for the copies of a publication on the ring. A playing run soon streams those of the next publication. */
export function followIntervals(wanted: Wanted): () => Intervals | null {
  const followed = followDescription(wanted, {
    streamed: (shown) => shown.intervals,
    replayed: (why) => why.intervals,
    isWorthAsking: (shown) =>
      shown.hasIntervals && (!shown.state?.playing || shown.shownPublication !== null),
  })
  return () => followed.description
}
