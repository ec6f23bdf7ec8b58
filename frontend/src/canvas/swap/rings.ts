/** Animates a partitioned network, in which the walk around each component's tree opens into that component's ring. */
import { straight } from '../overlay/curve'
import type { Lap } from '../overlay/drawing'
import { morph, type Ends, type Morph } from './morph'

/**
 * Combines the animations of several rings at progress `t`. `ends.seats` are the seats of all `laps`, followed by the
 * seats that stand aside, which move with the first lap.
 */
export function morphRings(ends: Omit<Ends, 'length' | 'centre'>, laps: readonly Lap[], t: number): Morph {
  const seated = laps.reduce((sum, { length }) => sum + length, 0)
  const aside = [...ends.seats.keys()].slice(seated)
  /** For each seat, the shape that moves it, and its index in that shape. */
  const owners: [Morph, number][] = []
  const shapes = laps.map(({ start, length, centre }, i) => {
    const own = [...Array.from({ length }, (_, p) => start + p), ...(i ? [] : aside)]
    const curve: Ends['curve'] = (from, to) => ends.curve(own[from]!, own[to]!)
    const shape = morph({ ...ends, seats: own.map((at) => ends.seats[at]), length, centre, curve }, t)
    own.forEach((at, index) => (owners[at] = [shape, index]))
    return shape
  })
  const seats = owners.map(([shape, index]) => shape.seats[index])
  return {
    ...shapes[0]!,
    seats,
    split: owners.map(([shape, index]) => shape.split[index]!),
    curve(from, to) {
      const [[shape, p], [other, q]] = [owners[from]!, owners[to]!]
      return shape === other ? shape.curve(p, q) : straight(seats[from]!, seats[to]!)
    },
  }
}
