/** With which broker each client has been, and what was published for it meanwhile. */
import type { Stay } from '../../run/attachments'
import { tickLabel, tickSeconds } from '../timeline/geometry'
import { brokerColor, type Theme } from '../theme'
import type { Drawing, Overlay, Scene, Seat } from './drawing'
import { HEIGHT, widthOfNames } from './nodes'

export const BROKERS: Overlay = { whole: true, timed: true, draw }

/** The time that is shown, s. */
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
const HIGHEST = 52
const LOWEST = 12

/** The times that are shown. */
interface Axis {
  begin: number
  end: number
  xOf: (t: number) => number
}

function draw(scene: Scene): Drawing {
  const { state, theme, world, history } = scene
  const { left: edge, top, right } = scene.box
  const clients = history.clients()
  const wraps = right - edge < KEY_WIDTH
  const key = wraps ? 2 * KEY : KEY
  const height = Math.min(HIGHEST, (scene.box.bottom - AXIS - key - top) / Math.max(1, clients.length))
  const names = Math.min(64, widthOfNames(scene)) + (height < HEIGHT ? 12 : 4)
  const left = edge + names
  const end = Math.max(state.t, 10)
  const begin = Math.max(0, end - SPAN)
  const xOf = (t: number): number =>
    left + ((Math.min(Math.max(t, begin), end) - begin) / (end - begin)) * (right - left)
  const axis = { begin, end, xOf }
  const seats = clients.map((node, row) => ({
    node,
    x: height < HEIGHT ? left - 8 : edge + names / 2 - 2,
    y: top + (row + 0.5) * height,
  }))
  const dots = height < LOWEST ? 0 : DOTS
  const thick = Math.max(1, height - dots - (height < HEIGHT ? 2 : 5))
  /** The upper edge of a row's colours. */
  const aboveOf = ({ y }: Seat): number => y - (thick + dots) / 2

  const paintStay = (ctx: CanvasRenderingContext2D, seat: Seat, { from, to, broker }: Stay): void => {
    if (to <= begin || from > end) return
    const [x, width] = [xOf(from), Math.max(1, xOf(to) - xOf(from))]
    if (broker < 0) {
      ctx.fillStyle = theme.color['line-2']
      ctx.fillRect(x, Math.round(aboveOf(seat) + thick / 2), width, 1)
      return
    }
    ctx.fillStyle = brokerColor(theme, broker)
    ctx.fillRect(x, aboveOf(seat), width, thick)
    const name = world.names[broker] ?? ''
    if (thick < 11 || ctx.measureText(name).width + 8 > width) return
    ctx.fillStyle = theme.color['ink-2']
    ctx.fillText(name, x + 4, aboveOf(seat) + thick / 2 + 0.5)
  }
  const paintDots = (ctx: CanvasRenderingContext2D, seat: Seat): void => {
    for (const { published, delivered, missed } of history.expectedBy(seat.node)) {
      const waits = delivered === null || delivered > end
      if (published < begin || (waits ? end : delivered) - published <= LATE) continue
      paintDot(
        ctx,
        theme,
        xOf(published),
        dots ? aboveOf(seat) + thick + dots / 2 + 0.5 : seat.y,
        missed ? 'missed' : waits ? 'pending' : 'late',
      )
    }
  }
  return {
    seats,
    room: { width: names, height },
    order: [...seats.keys()],
    seatAt: ({ x, y }) => (x < edge || x > right ? -1 : Math.floor((y - top) / height)),
    paintGround(ctx) {
      const bottom = top + clients.length * height
      paintAxis(ctx, scene, axis, bottom)
      paintKey(ctx, theme, wraps ? edge : left, bottom + AXIS + KEY / 2, wraps)
      ctx.font = `500 11px ${theme.sans}`
      ctx.textBaseline = 'middle'
      ctx.textAlign = 'right'
      ctx.fillStyle = theme.color['ink-2']
      if (height < HEIGHT && height >= LOWEST)
        for (const { node, x, y } of seats) ctx.fillText(world.names[node] ?? '', x - 8, y)
      ctx.textAlign = 'left'
      for (const seat of seats) for (const stay of history.staysOf(seat.node)) paintStay(ctx, seat, stay)
      for (const seat of seats) paintDots(ctx, seat)
    },
    paintFocus(ctx, { node }) {
      if (node < 0) return
      // Who has been with this broker, and when.
      ctx.strokeStyle = theme.color.ink
      ctx.lineWidth = 1.6
      for (const seat of seats)
        for (const { from, to, broker } of history.staysOf(seat.node))
          if (broker === node && to > begin && from < end)
            ctx.strokeRect(xOf(from), aboveOf(seat), xOf(to) - xOf(from), thick)
    },
  }
}

type Dot = 'pending' | 'late' | 'missed'

function paintDot(ctx: CanvasRenderingContext2D, theme: Theme, x: number, y: number, dot: Dot): void {
  ctx.lineWidth = 1.2
  ctx.strokeStyle = theme.color[dot === 'missed' ? 'wrong-ink' : 'pub']
  ctx.fillStyle = theme.color[dot === 'late' ? 'pub' : 'paper']
  ctx.beginPath()
  if (dot === 'missed')
    for (const dy of [-2, 2]) {
      ctx.moveTo(x - 2, y - dy)
      ctx.lineTo(x + 2, y + dy)
    }
  else ctx.arc(x, y, 2, 0, 2 * Math.PI)
  ctx.fill()
  ctx.stroke()
}

function paintKey(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  left: number,
  top: number,
  wraps: boolean,
): void {
  ctx.font = `400 11px ${theme.sans}`
  ctx.textAlign = 'left'
  ctx.textBaseline = 'middle'
  let [x, y] = [left + 3, top]
  for (const [text, dot] of [
    ['on its way or kept', 'pending'],
    ['came later', 'late'],
    ['missed', 'missed'],
  ] as const) {
    paintDot(ctx, theme, x, y, dot)
    ctx.fillStyle = theme.color['ink-2']
    ctx.fillText(text, x + 7, y + 0.5)
    x += ctx.measureText(text).width + 24
    if (wraps && dot === 'pending') [x, y] = [left + 3, top + KEY - 4]
  }
}

function paintAxis(
  ctx: CanvasRenderingContext2D,
  { theme, box }: Scene,
  { begin, end, xOf }: Axis,
  bottom: number,
): void {
  const step = tickSeconds(end - begin, xOf(end) - xOf(begin), 60)
  ctx.font = `400 11px ${theme.sans}`
  ctx.textAlign = 'center'
  ctx.textBaseline = 'alphabetic'
  ctx.fillStyle = theme.color['ink-3']
  ctx.strokeStyle = theme.color.line
  ctx.lineWidth = 1
  for (let t = Math.ceil(begin / step) * step; t <= end; t += step) {
    const x = Math.round(xOf(t)) + 0.5
    ctx.beginPath()
    ctx.moveTo(x, box.top)
    ctx.lineTo(x, bottom + 4)
    ctx.stroke()
    ctx.fillText(tickLabel(t, step), x, bottom + 17)
  }
}
