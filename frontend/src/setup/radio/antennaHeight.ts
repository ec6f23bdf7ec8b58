/** Reads and writes the entry of `radio.nodes` that gives all antennas one height. */

type Radio = Record<string, unknown>
type Entry = { match: unknown; antenna_height_m?: number }

/** In metres. The lowest height is the default. */
export const HEIGHT = { lo: 1, hi: 200 }

const entriesOf = (radio: Radio): Entry[] => (radio['nodes'] ?? []) as Entry[]
const isForAll = (entry: Entry): boolean => entry.match === '*' && Boolean(entry.antenna_height_m)

export const heightOf = (radio: Radio): number =>
  entriesOf(radio).findLast(isForAll)?.antenna_height_m ?? HEIGHT.lo

export function withHeight(radio: Radio, antenna_height_m: number): Radio {
  const entries = entriesOf(radio)
  const nodes = entries.some(isForAll)
    ? entries.map((entry) => (isForAll(entry) ? { ...entry, antenna_height_m } : entry))
    : [{ match: '*', antenna_height_m }, ...entries]
  return { ...radio, nodes }
}
