/** Turns the outcome of a preview into a sketch and its legend. */
import { isAlive, linkBetween } from '../canvas/failures'
import { LOST_AT } from '../canvas/paths'
import { sketchOf, type NodeMark } from '../canvas/sketch/sketch'
import type { SketchHop } from '../canvas/sketch/types'
import type { Run } from '../run/run.svelte'
import type { ShownSketch } from '../state/sketches.svelte'
import { plural } from '../util/format'
import type { PreviewHop, PreviewOutcome } from '../wire/messages.gen'

/** With more hops, only those on the way to a subscriber are drawn strong. */
const FEW_HOPS = 24
/** With more subscribers, the numbers of hops would hide the network. */
const FEW_SUBSCRIBERS = 6

/** Returns the hops to draw. A hop ends at the cross of a failed link, and a second copy for a node is drawn faint. */
export function hopsOf(hops: readonly PreviewHop[]): SketchHop[] {
  const reached = new Set([hops[0]?.sender, ...hops.filter((hop) => hop.on_route).map((hop) => hop.receiver)])
  return hops.map(({ sender, receiver, from_pos, to_pos, lost, on_route }) => {
    const isFaint = !on_route && (hops.length > FEW_HOPS || (!lost && reached.has(receiver)))
    if (!lost) reached.add(receiver)
    const u = !lost ? 1 : lost === 'dead-link' ? 0.5 : LOST_AT
    return { from: sender, to: receiver, fromPos: from_pos, toPos: to_pos, u, isFaint }
  })
}

export function drawingOf(
  shown: Run,
  outcome: PreviewOutcome,
  fail: readonly string[],
  marksHovered: boolean,
): ShownSketch {
  const { world, model } = shown
  const [a = -1, b] = fail.map((id) => shown.indexOf(id))
  const publisher = shown.indexOf(outcome.node)
  const marksOf = (ids: readonly string[], text: string): NodeMark[] =>
    ids
      .map((id) => shown.indexOf(id))
      .filter((node) => isAlive(model.state, node) && (b !== undefined || node !== a))
      .map((node) => ({ node, look: 'misses', label: { text, ink: 'wrong-ink', framed: true } }))
  const misses = [
    ...marksOf(outcome.missed, 'would miss it'),
    ...marksOf(outcome.out_of_reach, 'out of reach'),
    ...marksOf(outcome.kept, 'kept for later'),
    ...marksOf(outcome.on_its_way, 'delayed'),
  ]
  const gets = Object.entries(outcome.delivered).map(([id, { hops }], _, all): NodeMark => {
    const text = hops === null || all.length > FEW_SUBSCRIBERS ? '' : `after ${plural(hops, 'hop')}`
    return { node: shown.indexOf(id), look: 'gets', label: text ? { text, ink: 'pub' } : undefined }
  })
  const nodes: NodeMark[] = [
    { node: publisher, look: 'publishes' },
    ...(misses.length > FEW_SUBSCRIBERS ? misses.map(({ node, look }) => ({ node, look })) : misses),
    ...gets,
  ]
  if (a >= 0 && b === undefined) nodes.push({ node: a, look: 'fails' })
  const sketch = sketchOf({
    publisher,
    isHypothetical: true,
    hops: hopsOf(outcome.hops),
    nodes,
    cut: b === undefined ? undefined : linkBetween(world, a, b),
  })
  const legend: ShownSketch['legend'][number][] = [['possible-route', 'the route it would take']]
  if (gets.length) legend.push(['would-get', 'would get it'])
  if (misses.length) legend.push(['missed', 'would miss it'])
  return { shown, world, sketch: { ...sketch, marksHovered }, legend }
}
