/** Gets the frames of a publication: from the stream if it was watched from its start, and otherwise from a replay. */
import type { Run } from '../run/run.svelte'
import type { Air } from '../wire/messages.gen'

export interface FollowedAir {
  /** It may reach beyond the moment that is shown. Null: not known yet, or there is a problem. */
  readonly air: Air | null
  readonly problem: string
}

/** Follows the publication that `wanted` names. Call it while a component or an effect is set up. */
export function followAir(wanted: () => { shown: Run; number: number } | null): FollowedAir {
  const air = $derived.by(() => {
    const asked = wanted()
    return asked?.shown.airs.find(({ number }) => number === asked.number) ?? null
  })
  return {
    get air() {
      return air
    },
    problem: '',
  }
}
