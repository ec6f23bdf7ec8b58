/** Follows one publication in all compared runs, whose air views stand together if radios sleep. */
import type { Run } from '../../run/run.svelte'
import { comparison } from '../../state/comparison.svelte'
import { range } from '../../util/lists'
import { media } from '../../util/media.svelte'
import type { Air } from '../../wire/messages.gen'
import { followAir } from '../source.svelte'

const MOST_RUNS = 4

export interface Track {
  shown: Run
  air: Air
}

/** Returns a getter for the tracks to chart, which include `own`. Call it while a component is set up. */
export function followCompared(own: () => Track | null): () => Track[] {
  const followed = range(MOST_RUNS).map((k) =>
    followAir(() => {
      const [track, shown] = [own(), comparison.runs[k]]
      if (!track?.air.sleep || media.phone || !shown?.hasAirTime || shown === track.shown) return null
      // The same publication may have another number in another run.
      const { t, node } = track.air
      const same = shown.publications.filter((p) => p.t === t && shown.indexOf(p.node) === node)
      const found = same.find(({ number }) => number === track.air.number) ?? same[0]
      return found ? { shown, number: found.number } : null
    }),
  )
  const tracks = $derived(
    comparison.runs.flatMap((shown, k) => {
      const air = shown === own()?.shown ? own()?.air : followed[k]?.air
      return air ? [{ shown, air }] : []
    }),
  )
  return () => tracks
}
