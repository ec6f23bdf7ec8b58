/** Draws a chart of which broker each client was attached to over time, with its delayed and missed publications. */
import type { Stay } from '../../run/attachments'
import { isAlive } from '../failures'
import { circle, fill, line, setFont, stroke, strokeLine } from '../pen'
import { tickLabel, tickSeconds } from '../timeline/geometry'
import { brokerColor, type Theme } from '../theme'
import type { Drawing, Overlay, Scene, Seat } from './drawing'
import { HEIGHT, scaleOf, widthOfNames } from './nodes'

export const BROKERS: Overlay = { whole: true, timed: true, draw }

/** The shortest and the longest time that is shown, s. */
const LEAST_SPAN = 10
const SPAN = 120
/** A publication that takes longer has waited for its subscriber, s. */
const LATE = 1
/** Room for the times and the key below the rows, and for the dots below each row's colours, px. */
const AXIS = 22
const KEY = 20
const DOTS = 6
/** In a narrower picture the key has two lines, px. */
const KEY_WIDTH = 350
/** Rows are not higher, and have names and dots of their own only if they are not lower, px. */
const HIGHEST = 68
const LOWEST = 12

/** The times that are shown. */
interface Axis {
  begin: number
  end: number
  xOf: (t: number) => number
}

/** How much larger than in a thumbnail the texts and the dots are. */
const enlarged = (scene: Scene): number => Math.min(scaleOf(scene), 1.2 * scene.theme.scale)

/** Lays out the chart, with one row for each client. */
function draw(scene: Scene): Drawing {
  const { state, theme, world, history, box } = scene
  const k = enlarged(scene)
  // The last time on the axis needs room to the right of its tick.
  const [edge, right] = [box.left, box.right - 10 * k]
  // A node that has been off throughout the record may be a broker, and has nothing to show.
  const clients = history
    .clients()
    .filter((v) => isAlive(state, v) || history.staysOf(v).some(({ broker }) => broker >= 0))
  const wraps = box.right - edge < KEY_WIDTH * k
  const room = box.bottom - box.top - k * (AXIS + (wraps ? 2 * KEY : KEY))
  const height = Math.min(k * HIGHEST, room / Math.max(1, clients.length))
  const top = box.top + (room - clients.length * height) / 2
  const least = Math.min(64, widthOfNames(scene))
  const widened = Math.min(2.2 * k * least, (least * height) / HEIGHT, (right - edge) / 7)
  const names = Math.max(least, widened) + (height < HEIGHT ? 12 : 4)
  const left = edge + names
  // A run that opens at a later moment has no record of the time before that moment.
  const starts = clients.flatMap((v) => history.staysOf(v)[0]?.from ?? [])
  const first = starts.reduce((a, b) => Math.min(a, b), starts[0] ?? state.t)
  const now = state.t
  const end = Math.max(now, first + LEAST_SPAN)
  const begin = Math.max(first, end - SPAN)
  const xOf = (t: number): number =>
    left + ((Math.min(Math.max(t, begin), end) - begin) / (end - begin)) * (right - left)
  const axis = { begin, end, xOf }
  const seats = clients.map((node, row) => ({
    node,
    x: height < HEIGHT ? left - 8 : edge + names / 2 - 2,
    y: top + (row + 0.5) * height,
  }))
  /** The size of a dot, relative to the dots of a low row. */
  const dot = Math.max(1, Math.min(1.5 * k, height / 30))
  const dots = height < LOWEST ? 0 : DOTS * dot
  const thick = Math.max(1, height - dots - (height < HEIGHT ? 2 : Math.max(5, height / 4)))
  /** The upper edge of a row's colours. */
  const aboveOf = ({ y }: Seat): number => y - (thick + dots) / 2
  /** The stays of a client that are shown. In the past, they end at the moment that is shown. */
  const staysOf = ({ node }: Seat): Stay[] =>
    history
      .staysOf(node)
      .filter(({ from, to }) => to >= begin && from <= now)
      .map((stay) => ({ ...stay, to: Math.min(stay.to, now) }))

  /** Paints the bar for one period that a client spent with a broker, or a thin line for a period without a broker. */
  const paintStay = (ctx: CanvasRenderingContext2D, seat: Seat, { from, to, broker }: Stay): void => {
    const [x, width] = [xOf(from), Math.max(1, xOf(to) - xOf(from))]
    if (broker < 0) {
      ctx.fillStyle = theme.color['line-2']
      ctx.fillRect(x, Math.round(aboveOf(seat) + thick / 2), width, 1)
      return
    }
    ctx.fillStyle = brokerColor(theme, broker)
    ctx.fillRect(x, aboveOf(seat), width, thick)
    const name = world.names[broker] ?? ''
    if (thick < 11 * k || ctx.measureText(name).width + 8 > width) return
    ctx.fillStyle = theme.color.ink
    ctx.fillText(name, x + 4, aboveOf(seat) + thick / 2 + 0.5)
  }
  const paintDots = (ctx: CanvasRenderingContext2D, seat: Seat): void => {
    for (const { published, delivered, missed } of history.expectedBy(seat.node)) {
      const waits = delivered === null || delivered > now
      if (published < begin || (waits ? now : delivered) - published <= LATE) continue
      paintDot(
        ctx,
        theme,
        xOf(published),
        dots ? aboveOf(seat) + thick + dots / 2 + 0.5 : seat.y,
        missed ? 'missed' : waits ? 'pending' : 'late',
        dot,
      )
    }
  }
  return {
    seats,
    room: { width: names, height },
    order: [...seats.keys()],
    // Only clients have rows. The map shows a broker that is switched off.
    aside: () => [],
    seatAt: ({ x, y }) => (x < edge || x > box.right ? -1 : Math.floor((y - top) / height)),
    paintGround(ctx) {
      const bottom = top + clients.length * height
      paintAxis(ctx, scene, axis, top, bottom)
      paintKey(ctx, scene, wraps ? edge : left, bottom + k * (AXIS + KEY / 2), wraps)
      setFont(ctx, theme, 500, 11, 'right')
      ctx.fillStyle = theme.color['ink-2']
      if (height < HEIGHT && height >= LOWEST)
        for (const { node, x, y } of seats) ctx.fillText(world.names[node] ?? '', x - 8, y)
      ctx.font = `500 ${11 * k}px ${theme.sans}`
      ctx.textAlign = 'left'
      if (now < first)
        ctx.fillText(`The record begins at ${tickLabel(first, 0.1)}.`, left + 8, (top + bottom) / 2)
      for (const seat of seats) for (const stay of staysOf(seat)) paintStay(ctx, seat, stay)
      for (const seat of seats) paintDots(ctx, seat)
    },
    paintFocus(ctx, { node }) {
      if (node < 0) return
      // Outline the periods in which clients were attached to this broker.
      ctx.strokeStyle = theme.color.ink
      ctx.lineWidth = 1.6
      for (const seat of seats)
        for (const { from, to, broker } of staysOf(seat))
          if (broker === node) ctx.strokeRect(xOf(from), aboveOf(seat), xOf(to) - xOf(from), thick)
    },
  }
}

type Dot = 'pending' | 'late' | 'missed'

function paintDot(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  x: number,
  y: number,
  dot: Dot,
  size: number,
): void {
  const r = 2 * size
  ctx.beginPath()
  if (dot === 'missed') for (const dy of [-r, r]) line(ctx, x - r, y - dy, x + r, y + dy)
  else circle(ctx, x, y, r)
  fill(ctx, theme.color[dot === 'late' ? 'pub' : 'paper'])
  stroke(ctx, theme.color[dot === 'missed' ? 'wrong-ink' : 'pub'], 1.2)
}

/** Paints the legend of the dots. */
function paintKey(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  left: number,
  top: number,
  wraps: boolean,
): void {
  const [{ theme }, k] = [scene, enlarged(scene)]
  setFont(ctx, theme, 400, 11 * k, 'left')
  let [x, y] = [left + 3, top]
  for (const [text, dot] of [
    ['on its way or kept', 'pending'],
    ['came later', 'late'],
    ['missed', 'missed'],
  ] as const) {
    paintDot(ctx, theme, x, y, dot, 1.3 * k)
    ctx.fillStyle = theme.color['ink-2']
    ctx.fillText(text, x + 7 * k, y + 0.5)
    x += ctx.measureText(text).width + 24 * k
    if (wraps && dot === 'pending') [x, y] = [left + 3, top + k * (KEY - 4)]
  }
}

function paintAxis(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  { begin, end, xOf }: Axis,
  top: number,
  bottom: number,
): void {
  const [{ theme }, k] = [scene, enlarged(scene)]
  const step = tickSeconds(end - begin, xOf(end) - xOf(begin), 60 * k)
  setFont(ctx, theme, 400, 11 * k, 'center', 'alphabetic')
  ctx.fillStyle = theme.color['ink-3']
  for (let t = Math.ceil(begin / step) * step; t <= end; t += step) {
    const x = Math.round(xOf(t)) + 0.5
    strokeLine(ctx, x, top, x, bottom + 4, theme.color.line, 1)
    ctx.fillText(tickLabel(t, step), x, bottom + 17 * k)
  }
}
