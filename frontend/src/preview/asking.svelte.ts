/**
 * Asks the server for a preview, and keeps the answer up to date. The server finishes a request that is repeated, so the
 * answer to any request for the present question is used.
 */
import { untrack } from 'svelte'
import type { Run } from '../run/run.svelte'
import type { Preview, Previewed } from '../wire/messages.gen'

export interface Question {
  shown: Run
  request: Omit<Preview, 'type' | 'ref' | 'holds'>
  /** The user waits for the answer with a resting pointer, so a slow preview may hold a run that has fallen behind. */
  isResting?: boolean
}

export interface Asked {
  /** The latest answer to the present question. */
  readonly answer: Previewed | null
  /** There is no answer yet, and the user would notice the wait. */
  readonly isLate: boolean
}

/** The least time between two requests, and between two refreshes while the run is playing, ms. */
const [GAP_MS, REFRESH_MS] = [120, 1000]
/** A request that a limit has refused gets no answer, so it is repeated after this time, ms. */
const PATIENCE_MS = 10_000
/** An answer that comes sooner replaces no notice, which would only flicker, ms. */
const LATE_MS = 250

/** Errors carry the `ref` of their request, so these numbers stay clear of the numbers of commands. */
let ref = 2 ** 40

/** Follows the answer to the present question. Call it while a component is set up. */
export function ask(question: () => Question | null): Asked {
  const shown = $derived(question()?.shown)
  const world = $derived(shown?.world)
  const nodes = $derived(world?.n)
  const asked = $derived(JSON.stringify(question()?.request))
  const isResting = $derived(Boolean(question()?.isResting))
  const playing = $derived(Boolean(shown?.state?.playing))
  const moment = $derived([shown?.state?.t, shown?.state?.jumps, shown?.events.length, playing].join())
  let latest = $state.raw<{ asked: string; world: unknown; previewed: Previewed } | null>(null)
  const answer = $derived(
    latest && latest.asked === asked && latest.world === world ? latest.previewed : null,
  )
  let wasLate = $state(false)
  let sentAt = -Infinity

  $effect(() => {
    // Answers number the nodes, so only a change of their number makes an unfinished request useless.
    const [run, key] = [shown, asked, nodes]
    if (!run?.live) return
    const refs = new Set<number>()
    let sent = $state.raw<{ ref: number; moment: string; world: unknown; holds: boolean } | null>(null)
    /** A user who starts the run under the resting pointer wants to see it move. */
    let wasPaused = $state(false)
    const reply = $derived(run.previewed && refs.has(run.previewed.ref) ? run.previewed : null)
    const isAnswered = $derived(sent !== null && reply?.ref === sent.ref)
    const isBusy = $derived(reply?.none?.reason === 'busy')
    const holds = $derived(isResting && wasLate && playing && !wasPaused && !reply?.none)
    /** The time from the last request to the next request; null: none is needed. */
    const pause = $derived.by(() => {
      if (sent?.holds !== holds) return GAP_MS
      if (!isAnswered) return PATIENCE_MS
      if (sent.moment === moment && sent.world === world && !isBusy) return null
      return playing || isBusy ? REFRESH_MS : GAP_MS
    })

    function send(): void {
      sentAt = performance.now()
      refs.add(++ref)
      sent = { ref, moment, world, holds }
      run?.send({ type: 'preview', ref, ...question()?.request, ...(holds && { holds }) })
    }

    $effect(() => {
      void sent
      if (pause === null) return
      const left = sentAt + pause - performance.now()
      if (left <= 0) return untrack(send)
      const timer = setTimeout(send, left)
      return () => clearTimeout(timer)
    })
    $effect(() => {
      if (reply) latest = { asked: key, world: untrack(() => world), previewed: reply }
    })
    $effect(() => {
      if (!playing) wasPaused = true
    })
    $effect(() => {
      if (reply) return
      const timer = setTimeout(() => (wasLate = true), LATE_MS)
      return () => clearTimeout(timer)
    })
    return () => {
      if (sent && (sent.holds || run.previewed?.ref !== sent.ref)) run.send({ type: 'preview', ref: ++ref })
      latest = null
      wasLate = false
    }
  })
  return {
    get answer() {
      return answer
    },
    get isLate() {
      return wasLate && answer === null
    },
  }
}
