import type { Protocol } from '../wire/messages.gen'

/** Where protocols stand that name no family. */
const OTHERS = 'Others'

/** The families in the order of their first members, "Others" last. */
export function byFamily<P extends Pick<Protocol, 'family'>>(protocols: readonly P[]): [string, P[]][] {
  const titles = new Set(protocols.map((p) => p.family))
  if (titles.delete(OTHERS)) titles.add(OTHERS)
  return [...titles].map((title) => [title, protocols.filter((p) => p.family === title)])
}
