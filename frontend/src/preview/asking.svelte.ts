/** Asks the server for a preview, and keeps the answer up to date. Only the answer to the latest request is used. */
import { untrack } from 'svelte'
import type { Run } from '../run/run.svelte'
import type { Preview, Previewed } from '../wire/messages.gen'

export interface Question {
  shown: Run
  request: Omit<Preview, 'type' | 'ref'>
}

/** The least time between two requests, and between two refreshes while the run is playing, ms. */
const [GAP_MS, REFRESH_MS] = [120, 1000]
/** A request that a limit has refused gets no answer, so a refresh waits only this long for it, ms. */
const PATIENCE_MS = 10_000

/** Errors carry the `ref` of their request, so these numbers stay clear of the numbers of commands. */
let ref = 2 ** 40

/** Returns a getter for the answer to the present question, or null. Call it while a component is set up. */
export function ask(question: () => Question | null): () => Previewed | null {
  const shown = $derived(question()?.shown)
  const world = $derived(shown?.world)
  const asked = $derived(JSON.stringify(question()?.request))
  const playing = $derived(shown?.state?.playing)
  const moment = $derived([shown?.state?.t, shown?.state?.jumps, shown?.events.length, playing].join())
  let answer = $state.raw<{ asked: string; world: unknown; previewed: Previewed } | null>(null)
  let sentAt = -Infinity

  $effect(() => {
    const [run, key, of] = [shown, asked, world]
    if (!run?.live) return
    let sent = $state.raw<{ ref: number; moment: string } | null>(null)
    const reply = $derived(run.previewed?.ref === sent?.ref ? run.previewed : null)
    const isDue = $derived(sent?.moment !== moment || reply?.none?.reason === 'busy')

    function send(): void {
      sentAt = performance.now()
      sent = { ref: ++ref, moment }
      run?.send({ type: 'preview', ref, ...question()?.request })
    }

    $effect(() => {
      if (!isDue) return
      const isSlow = playing || reply?.none?.reason === 'busy'
      const pause = !sent ? GAP_MS : !isSlow ? GAP_MS : reply ? REFRESH_MS : PATIENCE_MS
      const left = sentAt + pause - performance.now()
      if (left <= 0) return untrack(send)
      const timer = setTimeout(send, left)
      return () => clearTimeout(timer)
    })
    $effect(() => {
      if (reply) answer = { asked: key, world: of, previewed: reply }
    })
    return () => {
      if (sent && run.previewed?.ref !== sent.ref) run.send({ type: 'preview', ref: ++ref })
      answer = null
    }
  })
  return () => (answer && answer.asked === asked && answer.world === world ? answer.previewed : null)
}
