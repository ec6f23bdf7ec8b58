/** Connects the pictures of the network and of its ring to the run, the user's input and the theme. */
import { on } from 'svelte/events'
import type { LegendEntry } from '../canvas/glyphs'
import type { TintPainter } from '../canvas/map/scene'
import type { Picture } from '../canvas/picture'
import type { PictureOptions } from '../canvas/types'
import { bands } from './bands.svelte'
import { comparison } from './comparison.svelte'
import { onTick } from './animationLoop'
import { pictures } from './hook'
import { introduction } from './introduction.svelte'
import { idsAt, type MessageKind } from '../run/model'
import { run } from '../run/run.svelte'
import type { Run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { theme } from '../util/theme.svelte'
import type { SpecialNode } from '../wire/messages.gen'
import { lossyLinksOf, markedPublication, statesOf } from './marks'
import { ui } from './openPanels.svelte'
import { optimum } from './optimum.svelte'
import { picked } from './picked.svelte'
import { sketches } from './sketches.svelte'

/** Words the role of a special node, such as "broker for news" or "router". */
export const roleText = ({ role, of }: SpecialNode): string => (of ? `${role} for ${of}` : role)

export interface ShownMap {
  readonly size: { width: number; height: number }
  draw(ctx: CanvasRenderingContext2D): void
}

/** A picture of the stage, which also lists the symbols that it draws. */
export interface StagePicture extends ShownMap {
  legend(): LegendEntry[]
}

/** The pictures on the main stage, each with its run, to be saved. */
export const shownMaps = new Map<StagePicture, Run>()

class Tinting {
  /** How the map of each track is tinted; null: not at all. */
  now = $state.raw<((shown: Run) => TintPainter) | null>(null)
}
export const tinting = new Tinting()

/** Registers a picture of the main stage for saving. Returns a function to unregister. */
export function exposeMap(view: StagePicture, of: Run): () => void {
  shownMaps.set(view, of)
  return () => shownMaps.delete(view)
}

/** Names a picture for screen readers and tests. */
export function describePicture(host: HTMLElement, id: string, label: string, text: string): void {
  const surface = host.querySelector<HTMLElement>('[tabindex]')
  if (!surface) return
  surface.dataset.picture = id
  surface.setAttribute('role', 'application')
  surface.setAttribute('aria-label', label)
  surface.setAttribute('aria-roledescription', 'picture')
  surface.setAttribute('aria-describedby', text)
}

/** Returns whether the tree is drawn. A lesson's step also needs the tree to show how it unfolds. */
export const showsTree = (): boolean => ui.shows('tree') || ui.shows('unfolding')

/**
 * Returns the message kinds, each marked as drawn or hidden.
 *
 * A lesson's step says whether control messages are drawn in flight. A step that counts transmissions without them also
 * hides subscription messages, because they are not counted. Outside lessons, only publications are drawn in an
 * explanation, for a projector and beside the introduction's arcs, and no messages while the introduction hides them.
 * Subscription messages recede while the ring shows the arcs of a publication.
 */
function shownKinds(shown: Run): MessageKind[] {
  const calm = !ui.parts && (ui.presenting || ui.why !== null || introduction.chapter === 'arcs')
  const structure = !calm && ui.shows('control')
  const drawn = { publication: true, subscription: structure || (!calm && !ui.shows('count')), structure }
  const band = bands.of(shown)
  const hasArcs = band !== undefined && !band.isOfEntries
  return shown.kinds.map((kind) => ({
    ...kind,
    hidden: introduction.hidesMessages || !drawn[kind.shape],
    recedes: hasArcs && kind.shape === 'subscription',
  }))
}

/** Paints a track on `view` until the returned function is called. `ticks` gives the time to draw. */
export function paintRun(view: Picture, shown: Run, onWorld?: () => void, ticks = onTick): () => void {
  const stopViewing = shown.addViewer({
    world: () => {
      view.setWorld(shown.model.world)
      view.setState(shown.model.state)
      view.setFlights(shown.model.flights, shownKinds(shown))
      onWorld?.()
    },
    forget: () => view.paths.forget(),
    publish: (node, publication, t) => view.paths.publish(node, publication, t),
    deliver: (node, publication) => view.paths.deliver(node, publication),
  })
  const stopTicking = ticks((now, speed) => view.frame(now, speed))
  pictures.set(view, shown)
  return () => {
    pictures.delete(view)
    stopTicking()
    stopViewing()
    view.destroy()
  }
}

/** Returns the handlers for hovering, picking and the arrow keys, which are the same in every picture of a run. */
export const inputOf = (shown: Run): Required<Pick<PictureOptions, 'onPick' | 'onHover' | 'onStep'>> => ({
  onPick(hit, _at, via) {
    if (introduction.chapter) {
      const [a, b] = hit ? idsAt(shown.world, hit) : []
      if (a === undefined) return
      return void introduction.cause(
        b === undefined ? { do: 'fail-node', node: a } : { do: 'fail-link', link: [a, b] },
      )
    }
    if (hit && !session.asksForPlace && picked.pickMessage(hit, shown)) return comparison.select(null, shown)
    picked.releaseMessage()
    comparison.select(hit && ('node' in hit ? { node: hit.node } : { link: hit.link }), shown)
    ui.focusActions = hit !== null && via === 'keyboard'
  },
  onHover(hit) {
    // Compared runs have the same nodes, but their own links and messages.
    const node = hit && 'node' in hit ? { node: hit.node } : null
    for (const one of comparison.runs) one.hovered = one === shown ? hit : node
  },
  onStep: (node) => comparison.select({ node }, shown),
})

/**
 * Keeps the theme, the details, the highlights and the publication of a picture up to date. Call it while a component is
 * set up. `tree` says whether the picture shows the tree and the roles of nodes.
 */
export function followPage(view: () => Picture | undefined, shown: () => Run, tree = () => true): void {
  $effect(() =>
    view()?.setDetails({
      tree: tree(),
      positions: ui.shows('positions') && !introduction.isPlain,
      control: ui.shows('control'),
    }),
  )
  $effect(() => {
    void [theme.name, ui.presenting]
    view()?.setTheme()
  })
  $effect(() => view()?.hover(shown().hovered))
  // The ring of a selected node would look like the mark of the deciding node, so *Why?* shows it only for the arrow keys.
  let hasKeys = $state(false)
  $effect(() => {
    const element = view()?.element
    if (!element) return undefined
    const stops = ['focus', 'blur', 'keyup'].map((type) =>
      on(element, type, () => (hasKeys = element.matches(':focus-visible'))),
    )
    return () => stops.forEach((stop) => stop())
  })
  const selection = $derived(ui.why === null || hasKeys ? shown().selection : null)
  $effect(() => view()?.select(picked.message?.shown === shown() ? picked.pointed : selection))
  // As a text, the list changes only when its nodes do, so that not every new state causes a repaint.
  const waiting = $derived(shown().state?.waiting.join('\n'))
  $effect(() => {
    void shown().world
    const waits = waiting
      ? waiting.split('\n').map((id) => ({ at: [id], text: 'waits to send', isActivity: true }))
      : []
    const nodes = (ids: readonly string[]): number[] => ids.map((id) => shown().indexOf(id))
    view()?.name(
      nodes(ui.pointed),
      [...waits, ...ui.labels].map((note) => ({ ...note, at: nodes(note.at) })),
    )
  })
  $effect(() => {
    const { state, world } = shown()
    const special = world.n && tree() ? (state?.special ?? []) : []
    view()?.setRoles(special.map((one) => [shown().indexOf(one.node), roleText(one)]))
  })
  $effect(() => view()?.setLossy(lossyLinksOf(shown())))
  $effect(() => view()?.setStates(statesOf(shown(), markedPublication(shown()))))
  $effect(() => view()?.setPlaying(run.state?.playing ?? false))
  $effect(() => view()?.setKinds(shownKinds(shown())))
  $effect(() => view()?.paths.showOlder(!introduction.chapter && !ui.parts))
  // A lesson's text refers to the route for as long as its step is shown.
  $effect(() => {
    const paths = view()?.paths
    if (paths) paths.lingers = ui.parts ? Infinity : shown().hopScale
  })
  $effect(() => {
    const paths = view()?.paths
    if (paths) paths.offered = optimum.publication
  })
  $effect(() => view()?.setShade(optimum.of(shown())?.shade ?? bands.of(shown())?.shade ?? null))
  $effect(() => view()?.setSketch(sketches.of(shown())))
  $effect(() => view()?.paths.choose(run.shownPublication ?? sketches.floodOf(shown())?.charted ?? null))
}
