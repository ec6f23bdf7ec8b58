/** Builds networks for tests. */

import type { World } from './model'
import { emptyWorld } from './network'

/** Returns a network whose nodes lie at the origin, unless `rest` has `x` and `y`. */
export function worldOf(
  ids: string[],
  links: readonly (readonly [number, number])[],
  rest: Partial<World> = {},
): World {
  const [n, m] = [ids.length, links.length]
  const [x, y] = [new Float32Array(n), new Float32Array(n)]
  const [from, to] = [Uint32Array.from(links, ([v]) => v), Uint32Array.from(links, ([, w]) => w)]
  return { ...emptyWorld, epoch: 1, n, m, ids, names: ids, x, y, from, to, ...rest }
}
