/** Summarises the model for the panels. */
import type { Protocol } from '../../wire/messages.gen'
import type { Model } from '../frames'
import { FLAG, LINK } from '../model'
import type { Curves } from '../model'
import type { Reading } from './stopwatch'

export interface Part {
  size: number
  wrong: number
  /** Since when nothing in this partition is wrong; null if something is, or if the time is not known. */
  since: number | null
}

/** Wrong variables of a layer, and since when there are none. */
export interface LayerState {
  wrong: number
  since: number | null
}

/** Updated at most ten times a second. */
export interface Summary {
  t: number
  alive: number
  /** The number of working nodes that agree on the root with most of their partition. */
  joined: number
  subscribers: number
  /** Living nodes that are attached to a router or need a broker. */
  clients: number
  /** Links, failed or not, whose ends are in reach. */
  links: number
  wrong: number
  /** Of these, the nodes whose neighbourhood or tree is wrong. */
  lost: number
  /** Whether the layers have been checked yet. */
  checked: boolean
  layers: ({
    name: string
    title: string
    /** Ticked only when all layers below are right, too. */
    sign: 'ok' | 'bad' | 'learning' | 'unchecked'
  } & LayerState)[]
  /** Unless the protocol is wholly judged: the title of the highest layer that has a judge. */
  judgedUpTo?: string | undefined
  /** The partitions, largest first. */
  parts: Part[]
  stopwatch: Reading
}

/**
 * Summarises the model. Updates `since`, which holds for each partition when it was seen to become correct; null if it is
 * wrong; NaN if it was already correct when first seen. `layers` defaults to the latest sample.
 */
export function summarise(
  { state, curves, world }: Model,
  protocol: Pick<Protocol, 'layers' | 'wholly_judged'> | null,
  since: (number | null)[],
  stopwatch: Reading,
  layers: readonly LayerState[] = latest(curves),
): Summary {
  const parts: Part[] = []
  const roots: Map<number, number>[] = []
  let [alive, wrong, lost, subscribers, clients] = [0, 0, 0, 0, 0]
  for (let v = 0; v < world.n; v++) {
    const flags = state.flags[v] ?? 0
    if (!(flags & FLAG.alive)) continue
    alive++
    if (flags & FLAG.subscriber) subscribers++
    if (state.home[v] !== v || state.broker[v] !== v) clients++
    const is = flags & FLAG.anyWrong ? 1 : 0
    wrong += is
    if (flags & state.structural) lost++
    const part = (parts[partOf(state.part[v])] ??= { size: 0, wrong: 0, since: null })
    part.size++
    const under = (roots[partOf(state.part[v])] ??= new Map<number, number>())
    const root = state.root[v] ?? -1
    under.set(root, (under.get(root) ?? 0) + 1)
    part.wrong += is
  }
  // With another number of partitions, their indices mean other partitions.
  if (since.length !== parts.length) since.length = 0
  const allSince = layers.length ? Math.max(...layers.map((layer) => layer.since ?? Infinity)) : Infinity
  // The layers tell when the last partition became correct, but not which partition that was.
  const known = allSince <= state.t && parts.filter(({ size }) => size > 1).length < 2
  for (let p = 0; p < parts.length; p++) {
    const part = (parts[p] ??= { size: 0, wrong: 0, since: null })
    const before = since[p]
    const seen = (since[p] = part.wrong
      ? null
      : before === null
        ? Math.min(state.t, allSince)
        : (before ?? NaN))
    part.since = Number.isNaN(seen) ? (known ? allSince : null) : seen
  }
  const joined = roots.reduce((sum, under) => sum + agreeing(under, world.root), 0)
  const wrongIn = (layer: number): number => layers[layer]?.wrong ?? 0
  const titles = new Map(protocol?.layers.map(({ name, title }) => [name, title]))
  // After a jump back to the start, all samples lie in the future.
  const checked = curves.size > 0 && (state.t > 0 || (curves.t[0] ?? 0) <= 0)
  const top = curves.layers.at(-1) ?? ''
  return {
    t: state.t,
    alive,
    joined,
    subscribers,
    clients,
    links: state.link.reduce((links, byte) => links + (byte & LINK.away ? 0 : 1), 0),
    wrong,
    lost,
    checked,
    layers: curves.layers.map((name, layer) => ({
      name,
      title: titles.get(name) ?? name,
      wrong: wrongIn(layer),
      since: layers[layer]?.since ?? null,
      sign:
        wrongIn(layer) > 0
          ? state.structural & FLAG.wrong(layer)
            ? 'bad'
            : 'learning'
          : !checked || curves.layers.some((_, below) => below < layer && wrongIn(below) > 0)
            ? 'unchecked'
            : 'ok',
    })),
    judgedUpTo: protocol?.wholly_judged ? undefined : titles.get(top),
    parts,
    stopwatch,
  }
}

const latest = ({ layers, wrong, since, size }: Curves): LayerState[] =>
  layers.map((_, layer) => ({ wrong: wrong[layer]?.[size - 1] ?? 0, since: since[layer] ?? null }))

/** Returns a node's partition index. Failed nodes, and protocols without that column, get the first partition. */
const partOf = (part: number | undefined): number => Math.max(0, part ?? 0)

/** Counts the nodes of a partition that agree on its root: the designated root if present, else the most common. */
function agreeing(under: ReadonlyMap<number, number>, dedicated: number): number {
  const most = under.get(dedicated) ?? Math.max(0, ...under.values())
  return most > 1 || under.size === 1 ? most : 0
}
