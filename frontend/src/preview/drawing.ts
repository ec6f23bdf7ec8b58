/** Turns the outcome of a preview into a sketch. */
import { floodOf, hasBroadcast } from '../air/map/flood'
import { FloodSketch } from '../air/map/sketch'
import { isAlive, linkBetween } from '../canvas/failures'
import { sketchOf, type NodeMark } from '../canvas/sketch/sketch'
import type { SketchHop } from '../canvas/sketch/types'
import { lossReasons } from '../run/measures/losses'
import type { Run } from '../run/run.svelte'
import { idsOf, type SubscriberState } from '../run/subscribers'
import type { ShownSketch } from '../state/sketches.svelte'
import { plural } from '../util/format'
import type { PreviewHop, PreviewOutcome } from '../wire/messages.gen'

/** With more hops, only those on the way to a subscriber are drawn strong. */
const FEW_HOPS = 24
/** With more subscribers, the numbers of hops would hide the network. */
const FEW_SUBSCRIBERS = 6
/** With more losses, their marks would hide the network. */
const FEW_LOSSES = 12

/**
 * Returns the hops to draw. A second copy for a node is faint, and a lost copy ends halfway. The loss is marked if no other
 * copy reaches that node and there are few such losses. A failed link has its cross there already.
 */
export function hopsOf(hops: readonly PreviewHop[]): SketchHop[] {
  const reached = new Set([hops[0]?.sender, ...hops.filter((hop) => hop.on_route).map((hop) => hop.receiver)])
  const served = new Set([...reached, ...hops.filter((hop) => !hop.lost).map((hop) => hop.receiver)])
  const fatal = hops.filter(({ lost, receiver }) => lost !== 'dead-link' && !served.has(receiver))
  return hops.map((hop) => {
    const { sender, receiver, from_pos, to_pos, lost, on_route } = hop
    const isFaint = !on_route && (hops.length > FEW_HOPS || (!lost && reached.has(receiver)))
    if (!lost) reached.add(receiver)
    const isMarked = fatal.length <= FEW_LOSSES && fatal.includes(hop)
    const loss = isMarked ? lossReasons.find(({ reason }) => reason === lost)?.glyph : undefined
    return { from: sender, to: receiver, fromPos: from_pos, toPos: to_pos, u: lost ? 0.5 : 1, isFaint, loss }
  })
}

/** `unmarked`: the subscribers that keep the mark of a real miss, and therefore get no mark of the preview. */
export function drawingOf(
  shown: Run,
  outcome: PreviewOutcome,
  fail: readonly string[],
  marksHovered: boolean,
  unmarked: readonly string[] = [],
): ShownSketch {
  const { world, model } = shown
  const [a = -1, b] = fail.map((id) => shown.indexOf(id))
  const publisher = shown.indexOf(outcome.node)
  const marked = (state: SubscriberState): string[] =>
    idsOf(outcome, state).filter((id) => !unmarked.includes(id))
  const marksOf = (state: SubscriberState, text: string): NodeMark[] =>
    marked(state)
      .map((id) => shown.indexOf(id))
      .filter((node) => isAlive(model.state, node) && (b !== undefined || node !== a))
      .map((node) => ({ node, look: 'misses', state, label: { text, ink: 'ink', framed: true } }))
  const misses = [
    ...marksOf('missed', 'would miss it'),
    ...marksOf('out-of-reach', 'out of reach'),
    ...marksOf('kept', 'kept for later'),
    ...marksOf('on-its-way', 'delayed'),
  ]
  const arrived = marked('arrived')
  const haloed = new Set(arrived.map((id) => shown.indexOf(id)))
  const onMap = hasBroadcast(outcome.air)
    ? new FloodSketch(floodOf(outcome.air), { isHypothetical: true, haloed })
    : undefined
  const gets = arrived.map((id): NodeMark => {
    const hops = outcome.delivered[id]?.hops ?? null
    const text =
      onMap || hops === null || arrived.length > FEW_SUBSCRIBERS ? '' : `after ${plural(hops, 'hop')}`
    return { node: shown.indexOf(id), look: 'gets', label: text ? { text, ink: 'pub' } : undefined }
  })
  const nodes: NodeMark[] = [
    { node: publisher, look: 'publishes' },
    ...(misses.length > FEW_SUBSCRIBERS ? misses.map((mark) => ({ ...mark, label: undefined })) : misses),
    ...gets,
  ]
  if (a >= 0 && b === undefined) nodes.push({ node: a, look: 'fails' })
  const hops = hopsOf(outcome.hops)
  const sketch = sketchOf({
    publisher,
    isHypothetical: true,
    hops,
    nodes,
    onMap,
    cut: b === undefined ? undefined : linkBetween(world, a, b),
  })
  return { shown, world, sketch: { ...sketch, marksHovered, intervals: outcome.intervals } }
}
