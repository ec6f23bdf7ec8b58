/** Turns pointer and wheel events into camera moves and clicks. */
import { claimSwipes } from '../util/swipes'
import type { Point, Via } from './types'

export interface GestureTarget {
  pan(dx: number, dy: number): void
  zoomAt(x: number, y: number, factor: number): void
  click(at: Point, via: Via): void
  doubleClick(at: Point): void
  /** Called when a drag begins. Returns true if the drag moves an object in the picture instead of the camera. */
  take?(at: Point, via: Via): boolean
  /** Like `take`, but called when a finger has rested for a long press. */
  hold?(at: Point): boolean
  /** Called with the new position of the dragged object. */
  carry?(at: Point): void
  /** Called when the dragged object is released; `done` is false if the drag was cancelled. */
  drop?(done: boolean): void
  /** Called when the pointer hovers at a point; null: the pointer has left. */
  point(at: Point | null): void
  /** A drag or pinch began or ended. */
  grab?(grabbing: boolean): void
}

/** A press that moves less than this many pixels is a click. */
const SLACK = { mouse: 4, touch: 10 }
const LONG_PRESS_MS = 450

const viaOf = (e: PointerEvent): Via =>
  e.pointerType === 'touch' || e.pointerType === 'pen' ? 'touch' : 'mouse'

/** Returns the position of an event, relative to the top left corner of an element. */
export function pointIn(host: HTMLElement, e: MouseEvent): Point {
  const box = host.getBoundingClientRect()
  return { x: e.clientX - box.left, y: e.clientY - box.top }
}

/** Reports the gestures on `host` to `target`, until the returned function is called. */
export function listen(host: HTMLElement, target: GestureTarget): () => void {
  const fingers = new Map<number, Point>()
  let pressed: Point | null = null
  let dragging = false
  let carrying = false
  let pinched = false
  let last: { at: Point; time: number } | null = null
  let holding: ReturnType<typeof setTimeout> | undefined
  const stop = new AbortController()
  const { signal } = stop

  const place = (e: MouseEvent): Point => pointIn(host, e)
  /** Returns the midpoint of the two fingers of a pinch, and their distance. */
  const spread = (): { centre: Point; apart: number } => {
    const [a, b] = [...fingers.values()] as [Point, Point]
    return { centre: { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 }, apart: Math.hypot(a.x - b.x, a.y - b.y) }
  }
  // Ignore events of controls above the picture.
  const ours = (e: Event): boolean => e.target === host || e.target instanceof HTMLCanvasElement

  const down = (e: PointerEvent): void => {
    if (!ours(e) || (e.pointerType === 'mouse' && e.button !== 0)) return
    fingers.set(e.pointerId, place(e))
    clearTimeout(holding)
    if (fingers.size === 1) {
      pressed = place(e)
      dragging = pinched = false
      if (viaOf(e) === 'touch')
        holding = setTimeout(() => {
          if (pressed && !dragging && !signal.aborted) carrying = target.hold?.(pressed) ?? false
        }, LONG_PRESS_MS)
    } else if (fingers.size === 2) {
      if (carrying) target.drop?.(false)
      carrying = false
      pinched = true
      target.grab?.(true)
    }
    host.setPointerCapture(e.pointerId)
  }

  const move = (e: PointerEvent): void => {
    const at = place(e)
    const before = fingers.get(e.pointerId)
    if (!before) {
      if (e.pointerType === 'mouse') target.point(ours(e) ? at : null)
      return
    }
    if (fingers.size === 2) {
      const was = spread()
      fingers.set(e.pointerId, at)
      const is = spread()
      target.pan(is.centre.x - was.centre.x, is.centre.y - was.centre.y)
      if (was.apart > 1) target.zoomAt(is.centre.x, is.centre.y, is.apart / was.apart)
      return
    }
    if (pressed && !dragging && !pinched) {
      const slack = e.pointerType === 'touch' ? SLACK.touch : SLACK.mouse
      if (Math.hypot(at.x - pressed.x, at.y - pressed.y) < slack) return
      dragging = true
      carrying ||= target.take?.(pressed, viaOf(e)) ?? false
      if (!carrying) target.grab?.(true)
      target.point(null)
    }
    fingers.set(e.pointerId, at)
    if (carrying) target.carry?.(at)
    else target.pan(at.x - before.x, at.y - before.y)
  }

  const up = (e: PointerEvent): void => {
    if (!fingers.delete(e.pointerId)) return
    if (fingers.size) return
    // A long press that has not moved is a click.
    if (carrying) target.drop?.(dragging && e.type === 'pointerup')
    if (dragging || pinched) target.grab?.(false)
    else if (pressed && e.type === 'pointerup') {
      const again =
        last && e.timeStamp - last.time < 320 && Math.hypot(last.at.x - pressed.x, last.at.y - pressed.y) < 24
      if (again) target.doubleClick(pressed)
      else target.click(pressed, viaOf(e))
      last = again ? null : { at: pressed, time: e.timeStamp }
    }
    pressed = null
    dragging = carrying = false
  }

  const wheel = (e: WheelEvent): void => {
    if (!ours(e)) return
    e.preventDefault()
    const at = place(e)
    const unit = e.deltaMode === WheelEvent.DOM_DELTA_LINE ? 16 : 1
    // Trackpads send pinches as ctrl + wheel in small steps; a notch of a mouse wheel is about 100.
    target.zoomAt(
      at.x,
      at.y,
      Math.exp(-Math.max(-240, Math.min(240, e.deltaY * unit)) * (e.ctrlKey ? 0.01 : 0.0022)),
    )
  }

  host.addEventListener('pointerdown', down, { signal })
  host.addEventListener('pointermove', move, { signal })
  host.addEventListener('pointerup', up, { signal })
  // A tap may open something under the finger, which the click that follows would hit.
  host.addEventListener('touchend', (e) => ours(e) && e.cancelable && e.preventDefault(), {
    signal,
    passive: false,
  })
  host.addEventListener('contextmenu', (e) => carrying && e.preventDefault(), { signal })
  host.addEventListener('pointercancel', up, { signal })
  host.addEventListener('pointerleave', () => target.point(null), { signal })
  host.addEventListener('wheel', wheel, { signal, passive: false })
  // Two clicks are no double click if the user has done something else between them.
  addEventListener('keydown', () => (last = null), { signal, capture: true })
  addEventListener('pointerdown', (e) => ours(e) || (last = null), { signal, capture: true })
  claimSwipes(host, 'none', { signal })
  return () => stop.abort()
}
