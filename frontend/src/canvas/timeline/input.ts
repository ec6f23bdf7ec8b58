/** Turns pointer and wheel events over the timeline into presses, drags and zooms. */
import { claimSwipes } from '../../util/swipes'
import { pointIn } from '../gestures'
import type { Point } from '../types'

export interface TimelineTarget {
  /** A press begins; what is dragged is decided here. */
  press(at: Point): void
  drag(at: Point): void
  /** The press ends; `click` when it has not moved. */
  release(at: Point, click: boolean): void
  /** null: the pointer left. Fingers do not hover. */
  point(at: Point | null): void
  /** `sideways` in px; `factor`: scale of the window around x. false: the wheel has no meaning here. */
  wheel(x: number, sideways: number, factor: number): boolean
}

const SLACK = 3

/** Listens on `surface` for as long as it exists. */
export function listenTimeline(surface: HTMLElement, target: TimelineTarget): void {
  const place = (e: MouseEvent): Point => pointIn(surface, e)
  let pressed: Point | null = null
  let moved = false

  claimSwipes(surface, 'pan-y')
  surface.addEventListener('pointerdown', (e) => {
    if (e.button !== 0) return
    pressed = place(e)
    moved = false
    surface.setPointerCapture(e.pointerId)
    target.press(pressed)
  })
  surface.addEventListener('pointermove', (e) => {
    const at = place(e)
    moved ||= pressed !== null && Math.abs(at.x - pressed.x) > SLACK
    if (pressed && moved) target.drag(at)
    else target.point(e.pointerType === 'mouse' ? at : null)
  })
  for (const end of ['pointerup', 'pointercancel'] as const)
    surface.addEventListener(end, (e) => {
      if (pressed) target.release(place(e), end === 'pointerup' && !moved)
      pressed = null
    })
  surface.addEventListener('pointerleave', () => target.point(null))
  surface.addEventListener(
    'wheel',
    (e) => {
      const unit = e.deltaMode === WheelEvent.DOM_DELTA_LINE ? 16 : 1
      const [dx, dy] = e.shiftKey ? [e.deltaX || e.deltaY, 0] : [e.deltaX, e.deltaY]
      const used =
        !e.ctrlKey && Math.abs(dx) >= Math.abs(dy)
          ? target.wheel(place(e).x, dx * unit, 1)
          : target.wheel(place(e).x, 0, Math.exp(Math.max(-240, Math.min(240, dy * unit)) * 0.0018))
      if (used) e.preventDefault()
    },
    { passive: false },
  )
}
