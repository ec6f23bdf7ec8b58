/** Gets the frames of a publication: from the stream if it was watched from its start, and otherwise from a replay. */
import { untrack } from 'svelte'
import type { Run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { fetchWhy } from '../wire/api'
import { KEPT_AIRS, type Air } from '../wire/messages.gen'

export interface FollowedAir {
  /** It may reach beyond the moment that is shown. Null: not known yet, or there is a problem. */
  readonly air: Air | null
  readonly problem: string
}

/** Larger runs use the compiled engine, whose frames cannot be observed. */
const MOST_NODES = 2000
/** The stream gets this long to bring the frames. */
const SETTLE_MS = 120
/** The pause between two replays of a publication that is still spreading. Each failure doubles it. */
const APART_MS = 1500
const TRIES = 5

/** Several views ask for the same replay, so each run keeps its latest request. */
const requests = new WeakMap<Run, { key: string; answer: Promise<Air | null> }>()

async function replay(shown: Run, number: number, key: string): Promise<Air | null> {
  let request = requests.get(shown)
  if (request?.key !== key) {
    request = { key, answer: fetchWhy(shown.session, number).then((why) => why?.air ?? null) }
    requests.set(shown, request)
  }
  const air = await request.answer
  if (!air) requests.delete(shown)
  return air
}

function obstacleOf({ real, world }: Run): string {
  if (real) return 'The frames of this publication were not recorded, and real nodes cannot be replayed.'
  return world.n > MOST_NODES ? 'Frames are not recorded in a network of this size.' : ''
}

/** Losses at a failed node or link would give a hidden fault away, and so would the wake-ups that are missing. */
const withoutFaults = (air: Air): Air => ({
  ...air,
  losses: air.losses.filter(({ reason }) => !reason.startsWith('dead-')),
  ...(air.sleep && {
    sleep: { ...air.sleep, off: [] },
    frames: air.frames.map((one) => ({
      ...one,
      woken: one.woken?.filter(({ node }) => one.to < 0 || node === one.to) ?? [],
    })),
  }),
})

/** Follows the publication that `wanted` names. Call it while a component or an effect is set up. */
export function followAir(wanted: () => { shown: Run; number: number } | null): FollowedAir {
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
  const streamed = $derived(shown?.airs.find((air) => air.number === number))
  const isStreamed = $derived(!!streamed && number > (shown?.publications.at(-1)?.number ?? 0) - KEPT_AIRS)
  const obstacle = $derived(shown && !streamed ? obstacleOf(shown) : '')
  const canAsk = $derived(
    !!name &&
      !isStreamed &&
      !obstacle &&
      !!shown?.live &&
      !shown.awaitsDeferred &&
      shown.state?.replaying === null,
  )

  let replayed = $state.raw({ name: '', state: '', air: null as Air | null, failures: 0 })
  const known = $derived(replayed.name === name ? replayed : null)
  const isDue = $derived(!known || known.state !== state || (known.failures > 0 && known.failures < TRIES))
  $effect(() => {
    if (!canAsk || !isDue) return
    const [asked, before] = [name, known]
    let isWanted = true
    const ask = async (): Promise<void> => {
      const at = state
      const air = await replay(shown!, number, at)
      const failures = air ? 0 : (before?.failures ?? 0) + 1
      if (isWanted) replayed = { name: asked, state: at, air: air ?? before?.air ?? null, failures }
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

  const whole = $derived((isStreamed ? null : known?.air) ?? streamed ?? null)
  const air = $derived(whole && shown?.hunting ? withoutFaults(whole) : whole)
  return {
    get air() {
      return air
    },
    get problem() {
      return (
        obstacle || (!air && known?.failures ? 'The frames of this publication could not be replayed.' : '')
      )
    },
  }
}
