/**
 * Spreads dots out so that each can be chosen. Unlike the dodge transform of Observable Plot, a swarm stays within its
 * room, and thousands of equal values need no quadratic time.
 *
 * A swarm has lanes that run along the value axis, and each dot takes the free lane that is nearest to the middle. If
 * the lanes do not suffice, the dots first get smaller, then move a few pixels along the axis, and only then overlap.
 */
import { range, sortBy } from '../../util/lists'

/** A dot's position along the value axis and its distance from the middle of the swarm, px. */
export interface Place {
  along: number
  across: number
}

export interface Swarms {
  radius: number
  /** The places, in the order of the given values. */
  places: Place[][]
  /** The largest distance of a dot from its value, px. */
  moved: number
}

/** The largest distance that a dot may have from its value, px. */
export const SLACK = 12
const RADII = [8, 7, 6, 5, 4.5, 4, 3.5, 3, 2.5, 2, 1.5, 1]

/** Moves ascending positions as little as possible (least squares) until they are at least `gap` apart. */
export function apart(positions: readonly number[], gap: number): number[] {
  const blocks: { start: number; n: number }[] = []
  for (const position of positions) {
    let [start, n] = [position, 1]
    for (let last; (last = blocks.at(-1)) && last.start + last.n * gap > start; blocks.pop()) {
      start = (last.start * last.n + (start - last.n * gap) * n) / (last.n + n)
      n += last.n
    }
    blocks.push({ start, n })
  }
  return blocks.flatMap(({ start, n }) => range(n).map((k) => start + k * gap))
}

/** Places the dots of one swarm. `order` lists the indices of the values in ascending order of value. */
function inLanes(values: readonly number[], order: readonly number[], room: number, radius: number): Place[] {
  const pitch = 2.15 * radius
  const beside = Math.max(0, Math.floor((room / 2 - radius) / pitch))
  const lanes = range(2 * beside + 1).map((k) => ({
    across: pitch * Math.ceil(k / 2) * (k % 2 ? -1 : 1),
    freeFrom: -Infinity,
    members: [] as number[],
  }))
  for (const i of order) {
    const value = values[i]!
    let best = lanes[0]!
    for (const lane of lanes) {
      if (best.freeFrom <= value) break
      if (lane.freeFrom < best.freeFrom) best = lane
    }
    best.freeFrom = Math.max(value, best.freeFrom) + pitch
    best.members.push(i)
  }
  const places: Place[] = Array.from({ length: values.length })
  for (const { across, members } of lanes) {
    const wanted = members.map((i) => values[i]!)
    apart(wanted, pitch).forEach((along, k) => (places[members[k]!] = { along, across }))
  }
  return places
}

/**
 * Lays out swarms that are `room` pixels wide, from values in pixels. All dots get one radius, at most `largest`. They
 * move along the axis before they get smaller than `handy`.
 */
export function swarms(
  groups: readonly (readonly number[])[],
  room: number,
  largest: number,
  handy: number,
): Swarms {
  const orders = groups.map((values) => sortBy(range(values.length), (i) => values[i]!))
  let found: Swarms = { radius: 1, places: [], moved: 0 }
  for (const radius of RADII.filter((r) => r <= Math.max(1, Math.min(largest, room / 2)))) {
    const places = groups.map((values, g) => inLanes(values, orders[g]!, room, radius))
    const shifts = places.flatMap((own, g) => own.map(({ along }, i) => Math.abs(along - groups[g]![i]!)))
    found = { radius, places, moved: shifts.reduce((most, shift) => Math.max(most, shift), 0) }
    if (found.moved <= (radius > handy ? 0.5 : SLACK)) return found
  }
  found.places.forEach((own, g) =>
    own.forEach((place, i) => {
      const value = groups[g]![i]!
      place.along = value + ((place.along - value) * SLACK) / found.moved
    }),
  )
  return { ...found, moved: SLACK }
}
