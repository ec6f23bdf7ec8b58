/** Gets the frames of a publication, and says why they are missing. */
import { followDescription, type Wanted } from '../state/described.svelte'
import type { Air } from '../wire/messages.gen'

export interface FollowedAir {
  /** It may reach beyond the moment that is shown. Null: not known yet, or there is a problem. */
  readonly air: Air | null
  readonly problem: string
}

const PROBLEMS = {
  '': '',
  real: 'The frames of this publication were not recorded, and real nodes cannot be replayed.',
  size: 'Frames are not recorded in a network of this size.',
  replay: 'The frames of this publication could not be replayed.',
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
export function followAir(wanted: Wanted): FollowedAir {
  const followed = followDescription(wanted, { streamed: (shown) => shown.airs, replayed: (why) => why.air })
  const isHunting = $derived(wanted()?.shown.hunting)
  const air = $derived(
    followed.description && isHunting ? withoutFaults(followed.description) : followed.description,
  )
  return {
    get air() {
      return air
    },
    get problem() {
      return PROBLEMS[followed.problem]
    },
  }
}
