/** Asks the server *Why?* in the background. Its replays take seconds, so this happens only while paused, and gives up quietly. */
import { untrack } from 'svelte'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { fetchWhy } from '../wire/api'
import type { Why } from '../wire/messages.gen'
import { missedBy } from '../run/measures/misses'

/** In a larger network the replays would keep the server busy for too long. */
const MOST_NODES = 500
const KEPT = 8
const SETTLE_MS = 150
/** The least time between two questions. It is longer than the rate limit of a server needs. */
const APART_MS = 4000
/** Watchers ask one after the other, and after the owner, so that the server answers them from its cache. */
const PER_VIEWER_MS = 60

// These outlive the story line, which makes way for the explanation.
let answers = $state.raw<ReadonlyMap<number, Why>>(new Map())
const asked = new Set<string>()
let askedAt = -Infinity
let askedOn = ''

/**
 * Asks about the publication `wanted`, and returns a getter for all answers so far. Call it while a component is set up.
 */
export function askWhy(wanted: () => number | undefined): () => ReadonlyMap<number, Why> {
  /** On another branch, the same number is another publication. */
  const branch = $derived(`${run.session} ${session.branches.id}`)
  const canAsk = $derived(
    run.live &&
      !run.real &&
      run.state?.playing === false &&
      run.state.replaying === null &&
      run.world.n <= MOST_NODES,
  )
  /** An answer covers only the subscribers that had missed the publication when it was given. */
  const question = $derived.by(() => {
    const p = run.publications.find(({ number }) => number === wanted())
    return p && canAsk ? `${p.number} ${missedBy(p).length} ${missedBy(p)[0]}` : ''
  })

  $effect.pre(() => {
    if (askedOn === branch) return
    askedOn = branch
    answers = new Map()
    asked.clear()
  })
  $effect(() => {
    const [key, of] = [question, branch]
    if (!key || asked.has(key)) return
    const turn = untrack(() =>
      session.owner ? 0 : 1000 + Math.random() * PER_VIEWER_MS * (run.state?.viewers ?? 1),
    )
    const timer = setTimeout(
      async () => {
        asked.add(key)
        askedAt = performance.now()
        const number = parseInt(key)
        const p = run.publications.find((one) => one.number === number)
        const answer = await fetchWhy(run.session, number, p && missedBy(p)[0])
        if (of !== askedOn) return
        // A seek may have kept the server busy. The question is asked again when it next comes up.
        if (!answer) return void asked.delete(key)
        answers = new Map([...answers, [number, answer] as const].slice(-KEPT))
      },
      Math.max(SETTLE_MS, askedAt + APART_MS - performance.now()) + turn,
    )
    return () => clearTimeout(timer)
  })
  return () => answers
}
