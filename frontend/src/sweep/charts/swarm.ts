/**
 * Spreads dots out so that each can be chosen. Unlike the dodge transform of Observable Plot, a swarm stays within its
 * room, and thousands of equal values need no quadratic time.
 *
 * A swarm has lanes that run along the value axis, and each dot takes the free lane that is nearest to the middle. If
 * the lanes do not suffice, the dots first get smaller, and then overlap. A dot never moves along the value axis.
 */
import { range, sortBy } from '../../util/lists'

export interface Swarms {
  radius: number
  /** The distance of each dot from the middle of its swarm, in the order of the given values, px. */
  offsets: number[][]
}

const RADII = [8, 7, 6, 5, 4.5, 4, 3.5, 3, 2.5, 2, 1.5]
/** The multiples of this number, modulo 1, are spread evenly and never repeat. */
const GOLDEN = (Math.sqrt(5) - 1) / 2

/** Places the dots of one swarm, and counts the dots that found no free lane. */
function inLanes(
  values: readonly number[],
  room: number,
  radius: number,
): { offsets: number[]; crowded: number } {
  const pitch = 2.15 * radius
  const reach = Math.max(0, room / 2 - radius)
  const lanes = range(2 * Math.floor(reach / pitch) + 1).map((k) => ({
    offset: pitch * Math.ceil(k / 2) * (k % 2 ? -1 : 1),
    freeFrom: -Infinity,
  }))
  const offsets = values.map(() => 0)
  let crowded = 0
  for (const i of sortBy(range(values.length), (k) => values[k]!)) {
    const lane = lanes.find(({ freeFrom }) => freeFrom <= values[i]!)
    if (lane) lane.freeFrom = values[i]! + pitch
    offsets[i] = lane ? lane.offset : reach * (2 * ((++crowded * GOLDEN) % 1) - 1)
  }
  return { offsets, crowded }
}

/** Lays out swarms that are `room` pixels wide, from values in pixels. All dots get one radius within the limits. */
export function swarms(
  groups: readonly (readonly number[])[],
  room: number,
  largest: number,
  smallest: number,
): Swarms {
  const layOut = (radius: number) => groups.map((values) => inLanes(values, room, radius))
  const radii = RADII.filter((r) => r > smallest && r <= Math.min(largest, room / 2))
  const radius = radii.find((r) => layOut(r).every(({ crowded }) => !crowded)) ?? smallest
  return { radius, offsets: layOut(radius).map(({ offsets }) => offsets) }
}

/** Returns the radius below which the dots of a chart with `n` dots overlap instead of getting smaller. */
export const smallestOf = (n: number): number => (n < 300 ? 3 : 1.5)
