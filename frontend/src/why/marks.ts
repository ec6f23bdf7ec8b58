/** Draws a step of *Why?* on the map and the structures: the route so far, the deciding node, and the copy that is missing. */
import { legendOfRings } from '../air/map/legend'
import { paintRings } from '../air/map/rings'
import { linkBetween } from '../canvas/failures'
import type { LegendEntry, Part } from '../canvas/glyphs'
import { showsAllNames } from '../canvas/map/scene'
import { along, apart, straight, trace, type Curve } from '../canvas/overlay/curve'
import { circle, fill, line, polyline, setFont, stroke, strokeCurves } from '../canvas/pen'
import { boxAround } from '../canvas/room'
import { shape } from '../canvas/shapes'
import { writeLabel, type Label } from '../canvas/sketch/labels'
import { bandWidth, pale } from '../canvas/sketch/route'
import { MOST_LABELS, sketchOf, type NodeMark } from '../canvas/sketch/sketch'
import type { RingPosition, Sheet, Sketch, SketchHop } from '../canvas/sketch/types'
import type { Anchor, Point } from '../canvas/types'
import type { Run } from '../run/run.svelte'
import { inSentence } from '../story/whyWords'
import { minBy } from '../util/lists'
import type { Why, WhyBelief, WhyHop, WhyRow } from '../wire/messages.gen'
import { beliefAt, isDecision, type Step } from './account'
import { causes, isLost } from './diagram'
import { floodOfStep, pointedFrames } from './flood'
import { hopsTo } from './waterfall'

export interface Scene {
  shown: Run
  why: Why
  row: WhyRow | undefined
  step: Step
  /** The time up to which the route is drawn. */
  t: number
  /** The stage shows that time. Otherwise a ring has other positions than the route, so only the map is marked. */
  isThen: boolean
  /** The hop that is chosen in the drawer. */
  lit: WhyHop | undefined
}

/** So many of the subscribers that have missed a publication get a label even in a crowd. */
const FEW_MISSED = 4

/** The marks of a step, as the legend shows them. */
const THIN_ROUTE: Part[] = [{ d: shape.line(9), stroke: 'pub', width: 1.3 }]
const OTHER_LOSS: Part[] = [{ d: shape.cross(4), stroke: 'wrong-ink', width: 2.4 }]
const GAP_ICONS: Partial<Record<Step['kind'], Part[]>> = {
  lost: [
    { d: shape.circle(7), fill: 'wrong-soft', stroke: 'wrong-ink' },
    { d: shape.cross(3), stroke: 'wrong-ink', width: 1.8 },
  ],
  omitted: [
    { d: 'M-8 0H4', stroke: 'wrong', width: 2.5, dash: [2, 5] },
    { d: 'M7 -6V6', stroke: 'wrong-ink', width: 2.5 },
  ],
  misdirected: [
    { d: shape.line(8), stroke: 'wrong', width: 2.5 },
    { d: shape.chevron(5), stroke: 'wrong-ink', width: 2.5 },
  ],
}

/** Returns the label of a step's link, if a copy is missing there. */
export function linkLabel(kind: Step['kind'], subscriber: string): string | undefined {
  if (kind === 'misdirected') return `not meant for ${inSentence(subscriber)}`
  return kind === 'omitted' ? 'no copy sent' : kind === 'lost' ? 'lost here' : undefined
}

/** Returns the lost copies that a step marks beside the copy on its own link: those whose receivers got no other copy. */
export function otherLosses({ node, hops }: Why, { kind, link }: Step): WhyHop[] {
  if (kind !== 'lost') return []
  const reached = new Set([node, ...hops.filter((hop) => !isLost(hop)).map(({ receiver }) => receiver)])
  const isOwn = ({ sender, receiver }: WhyHop): boolean => sender === link?.[0] && receiver === link[1]
  return hops.filter((hop) => !reached.has(hop.receiver) && !isOwn(hop))
}

/** Returns the hops to draw for a subscriber: its route, and the copies that the steps report beside that route. */
export function hopsShown(why: Why, row: WhyRow | undefined): WhyHop[] {
  const links =
    why.cause?.steps.flatMap(({ kind, link }) => (kind === 'observed' && link ? [link] : [])) ?? []
  const reported = links.map(([from, to]) =>
    why.hops.findIndex((hop) => hop.sender === from && hop.receiver === to && !isLost(hop)),
  )
  const hops = [...reported.flatMap((k) => (k < 0 ? [] : causes(why.hops, k))), ...(row?.way ?? [])]
  return [...new Set(hops)].map((k) => why.hops[k]!)
}

/** Returns the words beside the nodes of a step, by id. */
export function nodeLabels(
  { kind, title, nodes, link }: Step,
  row: WhyRow | undefined,
  isSilent = false,
): [string, string][] {
  const [actor] = nodes
  if (actor === undefined) return []
  if (kind === 'fault' && !link) return nodes.length === 1 ? [[actor, title]] : []
  if (kind === 'omitted' && row?.kind === 'withheld')
    return [[actor, isSilent ? 'stays silent' : 'does not pass it on']]
  const senders = kind === 'lost' && link ? nodes.filter((id) => !link.includes(id)) : []
  return senders.map((id) => [id, 'sends at the same time'])
}

/** Returns how far a lost copy is drawn. A structure moves a failed node far away, so the middle may lie at another node. */
const shareTo = ({ failed_nodes }: Why, receiver: string | null | undefined): number =>
  failed_nodes.includes(receiver ?? '') ? 0.8 : 0.5

/** Returns the parts of these hops that lie before time `t`. A lost message gets only a part of the way. */
export function hopsUntil(
  why: Why,
  hops: readonly WhyHop[],
  t: number,
  indexOf: (id: string) => number,
): SketchHop[] {
  const since = t - why.t + 1e-5
  return hops.flatMap((hop) => {
    const { sender, receiver, start, end, positions } = hop
    const [from, to] = [indexOf(sender), indexOf(receiver ?? '')]
    if (from < 0 || to < 0 || start > since) return []
    const share = end === null ? 0.5 : end <= since ? 1 : (since - start) / (end - start)
    const [fromPos = -1, toPos = -1] = positions ?? []
    return [{ from, to, fromPos, toPos, u: isLost(hop) ? Math.min(shareTo(why, receiver), share) : share }]
  })
}

/** Returns the line of the step's link, from its first node. On a ring, that is the line in the ring's direction. */
function lineOf(sheet: Sheet, { shown, why, row, step }: Scene): Curve | undefined {
  // A misdirected copy ends the route, and may skip positions on a ring.
  const sent = step.kind === 'misdirected' ? hopsTo(why, row ? [row] : []).slice(-1) : []
  const [way] = sheet.linesOf(hopsUntil(why, sent, Infinity, (id) => shown.indexOf(id))).ways
  if (way) return way.curve
  const [from = -1, to = -1] = step.link?.map((id) => shown.indexOf(id)) ?? []
  const link = from < 0 || to < 0 ? -1 : linkBetween(shown.world, from, to)
  const curves = link < 0 ? [] : sheet.curvesOf(link)
  const starts = ({ a }: Curve): boolean => sheet.anchorsOf(from).some((at) => apart(at, a) < 2)
  return curves.find(starts) ?? curves.map(({ a, b, c }) => ({ a: b, b: a, c })).find(starts)
}

function paintCross(ctx: CanvasRenderingContext2D, { x, y }: Point, r: number, ink: string): void {
  ctx.beginPath()
  for (const side of [-r, r]) line(ctx, x - r, y - side, x + r, y + side)
  stroke(ctx, ink, 2.4)
}

/** Marks a link at the share `u` in amber: with a bar for an omitted copy, an arrow for a misdirected copy, or a cross. */
function paintGap(
  ctx: CanvasRenderingContext2D,
  { theme: { color } }: Sheet,
  curve: Curve,
  kind: Step['kind'],
  u: number,
): void {
  const { x, y, angle } = along(curve, u)
  ctx.lineCap = 'round'
  if (kind === 'lost') {
    circle(ctx, x, y, 12)
    fill(ctx, color['wrong-soft'])
    stroke(ctx, color['wrong-ink'], 1.2)
    return paintCross(ctx, { x, y }, 5, color['wrong-ink'])
  }
  const isSent = kind === 'misdirected'
  ctx.beginPath()
  trace(ctx, curve, isSent ? 1 : 0.5)
  stroke(ctx, color.paper, 5)
  stroke(ctx, color.wrong, 3.5, isSent ? [] : [6, 7])
  ctx.beginPath()
  polyline(ctx, isSent ? [-0.6, -0.6, 0.3, 0, -0.6, 0.6] : [0, -1, 0, 1], x, y, angle, 11)
  stroke(ctx, color['wrong-ink'], 3.5)
}

function paintDecider(
  ctx: CanvasRenderingContext2D,
  { theme: { color }, isMap }: Sheet,
  { x, y, r }: Anchor,
): void {
  const radius = Math.max(r, 11)
  // A ring has the number of the position right beside the node.
  circle(ctx, x, y, isMap ? 1.3 * radius : radius)
  fill(ctx, color['sub-soft'])
  circle(ctx, x, y, radius)
  stroke(ctx, color.sub, 3)
}

/** Marks the believed and the true position of a node on the ring, with an arrow between. Returns their labels. */
function paintBelief(
  ctx: CanvasRenderingContext2D,
  sheet: Sheet,
  { shown, step }: Scene,
  belief: WhyBelief,
): [Anchor, Label][] {
  const holder = shown.indexOf(step.nodes[0] ?? '')
  const onlyIn = (own: number[], other: number[]): number =>
    own.find((p) => !other.includes(p)) ?? own[0] ?? -1
  const { believed_positions: believed, true_positions: actual } = belief
  const wrong = sheet.positionAt?.(holder, onlyIn(believed, actual))
  const right = sheet.positionAt?.(holder, onlyIn(actual, believed))
  if (!wrong || !right) return []
  const { theme, namedRadius } = sheet
  const { color } = theme
  /** The node whose positions these are. Any other position, such as that of the next subscriber, names no node. */
  const about = belief.about === null ? undefined : shown.indexOf(belief.about)
  const towards = (from: Point, to: Point, px: number): Point =>
    along(straight(from, to), px / (apart(from, to) || 1))
  /** Paints a dashed circle, unless the ring shows the node there already. Beside another node, it moves inwards. */
  function ghostAt(at: RingPosition, ink: 'wrong-ink' | 'legit'): Anchor {
    if (at.holder === about) return at
    const r = namedRadius || 9
    const { x, y } = towards(at, at.centre, at.holder < 0 ? 0 : 2 * r + 10)
    circle(ctx, x, y, r)
    fill(ctx, color[ink === 'legit' ? 'legit-soft' : 'wrong-soft'])
    ctx.lineCap = 'butt'
    stroke(ctx, color[ink], 1.6, [4, 3])
    setFont(ctx, theme, 650, 0.8 * r)
    ctx.fillStyle = color[ink]
    if (namedRadius && about !== undefined) ctx.fillText(shown.world.names[about] ?? '', x, y + 0.5)
    return { x, y, r }
  }
  const [from, to] = [ghostAt(wrong, 'wrong-ink'), ghostAt(right, 'legit')]
  if (apart(from, to) > from.r + to.r + 40) {
    const arrow = straight(towards(from, to, from.r + 8), towards(to, from, to.r + 8))
    strokeCurves(ctx, [arrow], color['wrong-ink'], 1.1, [6, 5])
    ctx.beginPath()
    polyline(ctx, [-1, -0.55, 0, 0, -1, 0.55], arrow.b.x, arrow.b.y, along(arrow, 1).angle, 9)
    stroke(ctx, color['wrong-ink'], 1.1)
  }
  return [
    [
      from,
      {
        text: `${inSentence(shown.world.names[holder] ?? '')} believed: ${belief.believed}`,
        ink: 'wrong-ink',
      },
    ],
    [to, { text: `In truth, ${belief.truth}`, ink: 'legit' }],
  ]
}

/** Fades the links, so that the route stands out. On a ring, the numbers around it stay legible. */
function paintVeil(ctx: CanvasRenderingContext2D, sheet: Sheet, node: number): void {
  const onRing = sheet.positionAt?.(node, 0)
  if (onRing) circle(ctx, onRing.centre.x, onRing.centre.y, apart(onRing, onRing.centre) + 3)
  else if (sheet.isMap) {
    ctx.beginPath()
    ctx.rect(0, 0, sheet.size.width, sheet.size.height)
  } else return
  ctx.globalAlpha = sheet.namedRadius ? 0.55 : 0.25
  fill(ctx, sheet.theme.color.paper)
  ctx.globalAlpha = 1
}

/** Returns the marks of the subscribers that the explanation is about. */
function subscriberMarks({ shown, why, row, t }: Scene): NodeMark[] {
  const node = row ? shown.indexOf(row.node) : -1
  if (!row || node < 0) return []
  if (row.state === 'missed') {
    const text = t > (why.cause?.t ?? why.t) + 1e-3 ? 'missed it' : 'will miss it'
    const all = [node, ...(why.cause?.also ?? []).map((id) => shown.indexOf(id))].filter((v) => v >= 0)
    return all.map((v, k) => ({
      node: v,
      look: 'misses',
      label: k < MOST_LABELS ? { text, ink: 'ink' } : undefined,
    }))
  }
  const text = row.t === null ? 'waits for it' : t < why.t + row.t - 1e-5 ? 'will get it' : 'gets it'
  return [{ node, look: 'gets', label: { text, ink: 'pub' } }]
}

/** Whether a picture of `n` nodes is a map that writes their names neither inside nor beside them. */
export function needsNames(sheet: Pick<Sheet, 'isMap' | 'namedRadius' | 'anchorsOf'>, n: number): boolean {
  if (!sheet.isMap || sheet.namedRadius) return false
  // The smallest halo is 5 px larger than a plain node.
  const fits = (v: number): boolean => sheet.anchorsOf(v).every(({ r }) => showsAllNames(n, r - 5))
  for (let v = 0; v < n; v++) if (!fits(v)) return true
  return false
}

/** Returns the ids of the nodes that the explanation's sentence and steps are about, the most important first. */
function mentioned({ why: { node, cause }, row, step }: Scene): string[] {
  const inSteps = [step, ...(cause?.steps ?? [])].flatMap(({ nodes, link }) => [...nodes, ...(link ?? [])])
  return [
    node,
    ...(row ? [row.node] : []),
    ...(cause ? [cause.node] : []),
    ...inSteps,
    ...(cause?.also ?? []),
  ]
}

/** Returns the sketch of a step. */
export function sketchOfStep(scene: Scene): Sketch {
  const { shown, why, row, step, t, isThen, lit } = scene
  const until = (hops: readonly WhyHop[], time = t): SketchHop[] =>
    hopsUntil(why, hops, time, (id) => shown.indexOf(id))
  const way = hopsShown(why, row)
  const [actor] = step.nodes.map((id) => shown.indexOf(id)).filter((v) => v >= 0)
  const nodes = subscriberMarks(scene)
  const publisher = t >= why.t ? shown.indexOf(why.node) : -1
  const mentions = new Set(mentioned(scene).map((id) => shown.indexOf(id)))
  const onMap = floodOfStep(scene, way, mentions)
  const onAir = pointedFrames(shown) ?? []
  const base = sketchOf({ publisher, isHypothetical: false, hops: until(way), nodes })
  /** A flood has its own arrows, so only the subscribers are marked beside it. */
  const withoutRoute = sketchOf({ publisher, isHypothetical: false, hops: [], nodes })
  const floodIn = (sheet: Sheet): typeof onMap => (sheet.isMap ? onMap : undefined)
  /** A flood marks a lost copy at its receiver, and not on the link. */
  const marksLink = (sheet: Sheet): boolean =>
    step.kind !== 'lost' || !floodIn(sheet)?.flood.losses.has(shown.indexOf(step.link?.[1] ?? ''))
  const gapLabel = linkLabel(step.kind, shown.name(row?.node ?? ''))
  const curvesOf = (sheet: Sheet, hops: SketchHop[]): Curve[] =>
    sheet.linesOf(hops).ways.map(({ curve }) => curve)
  const losses = otherLosses(why, step)
  const lost = until(losses, Infinity)
  const toLosses = losses.flatMap(({ parent }) => causes(why.hops, parent).map((k) => why.hops[k]!))
  const otherRoutes = [...until(hopsTo(why, why.rows)), ...until(toLosses, Infinity)]
  const isOnWay = ({ from, to }: SketchHop): boolean =>
    base.hops.some((hop) => hop.from === from && hop.to === to)
  const gapAt = step.kind === 'lost' ? shareTo(why, step.link?.[1]) : 0.5
  /** A node that withholds a publication sends no copy to its other neighbours either. */
  const furtherGaps = (sheet: Sheet): Curve[] =>
    (step.kind === 'omitted' && row?.kind === 'withheld' ? [row.node, ...(why.cause?.also ?? [])] : [])
      .filter((id) => id !== step.link?.[1])
      .flatMap((id) => lineOf(sheet, { ...scene, step: { ...step, link: [step.nodes[0] ?? '', id] } }) ?? [])
  /** Of the actor's positions on a ring, only the position that the step's link leaves from is marked. */
  function actorsIn(sheet: Sheet, gap: Curve | undefined): Anchor[] {
    const all = actor === undefined ? [] : sheet.anchorsOf(actor)
    const nearest = gap && minBy(all, (at) => apart(at, gap.a))
    return nearest ? [nearest] : all
  }
  function paintOthers(ctx: CanvasRenderingContext2D, sheet: Sheet): void {
    const { theme } = sheet
    if (sheet.scene) paintRings(ctx, sheet.scene, onAir)
    // The routes to the other subscribers and to the other losses are thin.
    ctx.beginPath()
    for (const { curve, u } of sheet.linesOf(otherRoutes).ways) trace(ctx, curve, u)
    stroke(ctx, theme.color.pub, 1.3)
    for (const curve of curvesOf(sheet, lost)) {
      ctx.beginPath()
      trace(ctx, curve, 0.5)
      stroke(ctx, theme.color.pub, 1.3)
      paintCross(ctx, along(curve, 0.5), 4, theme.color['wrong-ink'])
    }
  }

  return {
    ...base,
    onMap,
    mentions,
    delivered: onMap?.delivered,
    legend(sheet) {
      if (!sheet.isMap && !isThen) return []
      const flood = floodIn(sheet)
      const gap = lineOf(sheet, scene)
      const hasGap = (gap && gapLabel && marksLink(sheet)) || furtherGaps(sheet).length > 0
      const belief = beliefAt(why, step)
      const entries: [...LegendEntry, isDrawn: unknown][] = [
        [
          'decides',
          isDecision(step.kind) ? 'decides' : 'this step',
          marksActor(step) && actorsIn(sheet, gap).length,
        ],
        [
          'believed',
          'what it believed',
          belief?.believed_positions.length && sheet.positionAt?.(actor ?? -1, 0),
        ],
        [GAP_ICONS[step.kind] ?? [], gapLabel ?? '', hasGap],
        [
          THIN_ROUTE,
          'other routes',
          !flood && sheet.linesOf(otherRoutes.filter((hop) => !isOnWay(hop))).ways.length,
        ],
        [OTHER_LOSS, 'lost copy', !flood && curvesOf(sheet, lost).length],
      ]
      return [
        ...(flood ? withoutRoute : base).legend(sheet),
        ...entries.filter(([, , isDrawn]) => isDrawn).map(([symbol, text]): LegendEntry => [symbol, text]),
        ...(flood?.legend(sheet) ?? (sheet.scene ? legendOfRings(onAir, Boolean(shown.world.range_m)) : [])),
      ]
    },
    below(ctx, sheet) {
      if (!sheet.isMap && !isThen) return
      const { theme } = sheet
      const flood = floodIn(sheet)
      if (!flood) paintVeil(ctx, sheet, actor ?? -1)
      ctx.lineCap = 'round'
      if (lit)
        strokeCurves(ctx, curvesOf(sheet, until([lit], Infinity)), pale(theme, 'pub'), 1.4 * bandWidth(sheet))
      if (flood) flood.below(ctx, sheet)
      else paintOthers(ctx, sheet)
      const gap = lineOf(sheet, scene)
      if (marksActor(step)) for (const at of actorsIn(sheet, gap)) paintDecider(ctx, sheet, at)
      const marks = flood ? withoutRoute : base
      marks.below(ctx, sheet)
      if (gap && gapLabel && marksLink(sheet)) paintGap(ctx, sheet, gap, step.kind, gapAt)
      for (const curve of furtherGaps(sheet)) paintGap(ctx, sheet, curve, step.kind, gapAt)
    },
    above(ctx, sheet, taken) {
      if (!sheet.isMap && !isThen) return []
      const gap = lineOf(sheet, scene)
      const anchorsOf = (ids: string[]): Anchor[] =>
        ids.flatMap((id) => (shown.indexOf(id) < 0 ? [] : sheet.anchorsOf(shown.indexOf(id))))
      const middle = gap && { ...along(gap, gapAt), r: 14 }
      const belief = beliefAt(why, step)
      const labels = belief ? paintBelief(ctx, sheet, scene, belief) : []
      if (middle && gapLabel && marksLink(sheet))
        labels.unshift([middle, { text: gapLabel, ink: 'wrong-ink' }])
      if (middle && step.kind === 'fault')
        labels.push([middle, { text: step.title, ink: 'wrong-ink', framed: true }])
      // The arrow of a lost copy names its sender already.
      const lostThere = marksLink(sheet) ? [] : onMap?.flood.losses.get(shown.indexOf(step.link?.[1] ?? ''))
      const hasArrow = (id: string): unknown => lostThere?.some(({ sender }) => sender === shown.indexOf(id))
      // The map itself names the publisher and the failed nodes.
      const named = new Set([publisher, ...why.failed_nodes.map((id) => shown.indexOf(id))])
      const unnamed = new Set(
        needsNames(sheet, shown.world.n) ? [...mentions].filter((v) => v >= 0 && !named.has(v)) : [],
      )
      /** The first words about a node without a name begin with that name. */
      const about = (v: number, text: string): string =>
        unnamed.delete(v) ? `${inSentence(shown.world.names[v] ?? '')} ${text}` : text
      const ofSubscribers = (sheet.isMap ? nodes : []).flatMap(({ node, label }, k) =>
        sheet
          .anchorsOf(node)
          .flatMap((at): [Anchor, Label][] =>
            label ? [[at, { ...label, text: about(node, label.text), isRequired: k < FEW_MISSED }]] : [],
          ),
      )
      for (const [id, text] of sheet.isMap ? nodeLabels(step, row, onMap?.flood.silent.has(actor ?? -1)) : [])
        for (const at of anchorsOf(hasArrow(id) ? [] : [id]))
          labels.push([
            { ...at, r: Math.max(at.r + 4, 13) },
            { text: step.kind === 'fault' ? text : about(shown.indexOf(id), text), ink: 'wrong-ink' },
          ])
      for (const v of [...unnamed].slice(0, MOST_LABELS))
        for (const at of sheet.anchorsOf(v))
          labels.push([
            v === actor && marksActor(step) ? { ...at, r: Math.max(at.r, 13) } : at,
            { text: shown.world.names[v] ?? '', ink: 'ink' },
          ])
      const lines = [...curvesOf(sheet, until(way, Infinity)), ...(gap ? [gap] : []), ...furtherGaps(sheet)]
      const boxes = labels.map(([at]) => boxAround(at, 0.8 * at.r))
      for (const [at, label] of [...ofSubscribers, ...labels]) {
        const box = writeLabel(
          ctx,
          sheet,
          at,
          { isRequired: sheet.isMap, ...label },
          [...taken, ...boxes],
          lines,
        )
        if (box) boxes.push(box)
      }
      boxes.push(...(floodIn(sheet)?.above(ctx, sheet, [...taken, ...boxes]) ?? []))
      return boxes
    },
  }
}

/** Whether the step is about what its first node does, and not about a link or a delivery that succeeded. */
export const marksActor = ({ kind, link, nodes }: Step): boolean =>
  nodes.length > 0 &&
  !['published', 'arrived'].includes(kind) &&
  !(link && (kind === 'fault' || kind === 'lost'))
