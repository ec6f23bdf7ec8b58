/**
 * Exposes `window.ringcast`, a small read-only view of the run for tests and for the console of the browser.
 *
 *     ringcast.protocol, ringcast.radio, ringcast.dropped, ringcast.delivery, ringcast.recovery
 *     ringcast.t, ringcast.digest, ringcast.session, ringcast.layers, ringcast.phase, ringcast.selected
 *     ringcast.node('R9')            its flags in words, parent, depth, positions, and where it is on the screen
 *     ringcast.nodes()               all ids
 *     ringcast.drawnNodes()          every node or ring position in a visible picture, in viewport pixels
 *     ringcast.drawnMessages()       every message in a visible picture, in viewport pixels
 *     ringcast.linkPoint('e', 'c')   a point at which a click selects this link, and no node or message on it
 *     ringcast.pictures              the mounted pictures; each can `draw` itself on another context
 *     ringcast.timeX(83)             where the timeline shows a virtual time
 */
import { linkBetween } from '../canvas/failures'
import { along } from '../canvas/overlay/curve'
import { Picture } from '../canvas/picture'
import { hasFlag, idsAt, isAway, FLAG } from '../run/model'
import { radioOf } from '../run/scenario'
import { run, type Run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { countOf } from '../run/subscribers'
import { isVisible } from '../util/visible'

let onStage: (() => Picture | undefined) | null = null

/** Registers the main stage's picture, from which nodes get their screen positions. Returns a function to unregister. */
export function exposePlaces(find: () => Picture | undefined): () => void {
  onStage = find
  return () => {
    if (onStage === find) onStage = null
  }
}

/** Returns a node's position in the viewport, in pixels, or null if it is not drawn. */
function screenOf(node: number): { x: number; y: number } | null {
  const picture = onStage?.()
  const at = picture?.screenOf(node)
  if (!picture || !at) return null
  const { left, top } = picture.element.getBoundingClientRect()
  return { x: left + at.x, y: top + at.y }
}

/** The mounted pictures, each with its run. */
export const pictures = new Map<
  Pick<Picture, 'element' | 'spots' | 'draw'> & Partial<Pick<Picture, 'kinds'>>,
  Run
>()

/** Returns the visible pictures, each with its run and its top left corner in the viewport. */
const visiblePictures = () =>
  [...pictures].flatMap(([picture, of]) => {
    const { element } = picture
    const { left, top, width, height } = element.getBoundingClientRect()
    return width && height && isVisible(element)
      ? [{ picture, name: element.dataset.picture ?? '', of, left, top }]
      : []
  })

let timeX: ((t: number) => number) | null = null

/** Registers the timeline's mapping from virtual time to pixels from the left. Returns a function to unregister. */
export function exposeTimes(find: (t: number) => number): () => void {
  timeX = find
  return () => {
    if (timeX === find) timeX = null
  }
}

const view = {
  /** The virtual time of the latest frame. `drawn` is the time that the pictures show. */
  get t() {
    return run.model.state.t
  },
  /** Number of the latest frame. */
  get frame() {
    return run.model.frame
  },
  get drawn() {
    return session.clock.now
  },
  /** The latest simulated time while a past moment is shown; otherwise null. */
  get present() {
    return run.state?.present ?? null
  },
  /** The server replays the run up to the moment asked for. */
  get replaying() {
    return run.state?.replaying !== null
  },
  get digest() {
    return run.state?.digest ?? null
  },
  /** The time of `digest`, which arrives after the frame that gives `t`. */
  get digestAt() {
    return run.state?.t ?? 0
  },
  get verified() {
    return run.state?.verified ?? null
  },
  get session() {
    return run.session
  },
  get live() {
    return run.live && run.welcomed
  },
  get playing() {
    return run.state?.playing ?? false
  },
  get hurrying() {
    return run.hurrying
  },
  get phase() {
    return run.summary?.stopwatch.phase ?? null
  },
  get layers() {
    return (run.summary?.layers ?? []).map(({ name, wrong, since }) => ({ name, wrong, since }))
  },
  /** The name of the protocol. */
  get protocol() {
    return run.protocol?.name ?? null
  },
  get radio() {
    return radioOf(run.effective).kind
  },
  get commands() {
    return run.events.map((event) => event.do)
  },
  /** The lost messages by reason. `bursts` counts the losses that were streamed and can still be drawn. */
  get dropped() {
    return { ...run.state?.dropped }
  },
  get bursts() {
    return run.model.flights.losses.size
  },
  /** The delivery counts of the publications of the last minute. */
  get delivery() {
    return typeof run.delivery === 'object' ? { ...run.delivery } : null
  },
  /** The latest episode: by layer the seconds and rounds until it was legitimate, and the server's `reading`. */
  get recovery() {
    return run.state && { ...run.state.recovery }
  },
  /** Id of the selected node. */
  get selected() {
    return run.world.ids[run.node] ?? null
  },
  get publications() {
    return run.publications.map((p) => ({
      id: p.id,
      node: p.node,
      expected: countOf(p, { expected: true }),
      delivered: Object.keys(p.delivered).length,
      duplicates: p.duplicates,
    }))
  },
  get links() {
    const drawn = [...run.world.from.keys()].filter((link) => !isAway(run.model, link))
    return drawn.map((link) => idsAt(run.world, { link }) as [string, string])
  },
  /** Where the timeline shows a virtual time, px from the left. */
  timeX: (t: number) => timeX?.(t) ?? null,
  nodes: () => run.world.ids.filter((_, v) => !run.world.removed?.has(v)),
  get pictures() {
    return [...pictures.keys()]
  },
  drawnNodes: () =>
    visiblePictures().flatMap(({ picture, name, of, left, top }) =>
      picture.spots().map(({ node, x, y, r }) => ({
        picture: name,
        id: of.world.ids[node] ?? '',
        x: left + x,
        y: top + y,
        r,
      })),
    ),
  drawnMessages: () =>
    visiblePictures().flatMap(({ picture, name, of: { world, kinds, model }, left, top }) =>
      (picture instanceof Picture ? picture.messages() : []).map(({ slot, x, y }) => ({
        picture: name,
        type: kinds[model.flights.kind[slot]!]?.name ?? '',
        from: world.ids[model.flights.from[slot]!] ?? '',
        to: world.ids[model.flights.to[slot]!] ?? '',
        x: left + x,
        y: top + y,
      })),
    ),
  linkPoint(a: string, b: string, inPicture = 'network') {
    const found = visiblePictures().find(({ name }) => name === inPicture)
    if (!found || !(found.picture instanceof Picture)) return null
    const { picture, of, left, top } = found
    const link = linkBetween(of.world, of.indexOf(a), of.indexOf(b))
    const at = (link < 0 ? [] : picture.curvesOf(link))
      .flatMap((curve) => [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8].map((u) => along(curve, u)))
      .find((point) => JSON.stringify(picture.pointedAt(point)) === JSON.stringify({ link }))
    return at ? { x: left + at.x, y: top + at.y } : null
  },
  node(id: string) {
    const v = run.indexOf(id)
    if (v < 0) return null
    const { state } = run.model
    return {
      index: v,
      alive: hasFlag(run.model, v, FLAG.alive),
      subscriber: hasFlag(run.model, v, FLAG.subscriber),
      root: hasFlag(run.model, v, FLAG.root),
      wrong: hasFlag(run.model, v, FLAG.anyWrong),
      parent: run.world.ids[state.parent[v] ?? -1] ?? null,
      depth: state.depth[v] ?? 0,
      /** The broker that a client is attached to, and how many events the node keeps for others. */
      broker: run.world.ids[state.broker[v] ?? -1] ?? null,
      kept: state.kept[v] ?? 0,
      positions: [...state.pos.subarray(state.posStart[v], state.posStart[v + 1])],
      screen: screenOf(v),
    }
  },
}

declare global {
  interface Window {
    ringcast: Readonly<typeof view>
  }
}

/** Defines `window.ringcast`. */
export function expose(): void {
  Object.defineProperty(window, 'ringcast', { value: Object.freeze(view), configurable: true })
}
