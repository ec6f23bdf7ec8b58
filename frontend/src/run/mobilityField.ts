/** Suggests settings for a mobility model. */

export interface Field {
  width_m: number
  height_m: number
  speed_m_per_s: number
}

export type Positions = Record<'x' | 'y', Iterable<number>>

/** Suggests a field that holds the network (100 m square without one), and a speed that crosses it in about a minute. */
export function suggestField(world: Positions | null): Field {
  const [width, height] = world ? [Math.max(1, ...world.x), Math.max(1, ...world.y)] : [100, 100]
  const longer = Math.max(width, height)
  return {
    width_m: Math.ceil(Math.max(width, longer / 2)),
    height_m: Math.ceil(Math.max(height, longer / 2)),
    speed_m_per_s: Number((longer / 60).toPrecision(1)),
  }
}
