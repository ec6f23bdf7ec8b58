/**
 * Manages one canvas of a picture. When the camera moves, a cheap layer is repainted. An expensive layer is moved by CSS
 * and repainted after the gesture. Without a graphics card the browser blends every visible canvas in every frame, so
 * there are few layers, the lowest is opaque, and empty layers are hidden.
 */
import type { Box } from '../util/box'
import type { Camera } from './camera'

/** Layers that take less time are repainted during gestures, ms. */
const CHEAP = 5

export interface LayerOptions {
  /** Pixels beyond the edges, which panning uncovers first. */
  overscan?: number
  /** Nothing below shows through. */
  opaque?: boolean
}

export class Layer {
  readonly canvas: HTMLCanvasElement
  readonly ctx: CanvasRenderingContext2D
  /** Recent cost of a full painting, ms. */
  cost = 0
  private readonly overscan: number
  private painted = { scale: 1, x: 0, y: 0, version: -1 }
  private shifted = false
  /** A painting has begun and not ended, because it has thrown an error. */
  private unfinished = false
  private width = 0
  private height = 0
  private ratio = 1

  constructor(host: HTMLElement, name: string, { overscan = 0, opaque = false }: LayerOptions = {}) {
    this.overscan = overscan
    this.canvas = document.createElement('canvas')
    this.canvas.dataset.layer = name
    Object.assign(this.canvas.style, {
      position: 'absolute',
      left: `${-overscan}px`,
      top: `${-overscan}px`,
      transformOrigin: '0 0',
      pointerEvents: 'none',
    })
    host.append(this.canvas)
    const ctx = this.canvas.getContext('2d', { alpha: !opaque })
    if (!ctx) throw new Error('This browser cannot draw on a canvas.')
    if (opaque) this.canvas.style.visibility = 'hidden' // black until it is painted
    this.ctx = ctx
  }

  /** Resizes the canvas; true when it must be repainted. */
  resize(width: number, height: number, ratio: number): boolean {
    if (width === this.width && height === this.height && ratio === this.ratio) return false
    ;[this.width, this.height, this.ratio] = [width, height, ratio]
    const w = width + 2 * this.overscan
    const h = height + 2 * this.overscan
    this.canvas.width = Math.max(1, Math.round(w * ratio))
    this.canvas.height = Math.max(1, Math.round(h * ratio))
    this.canvas.style.width = `${w}px`
    this.canvas.style.height = `${h}px`
    this.painted.version = -1
    return true
  }

  /** Paints with `draw` in the host's CSS pixels. The canvas is cleared first, unless told to `keep` what it shows. */
  paint(draw: (ctx: CanvasRenderingContext2D) => void, keep = false): void {
    const { canvas, ctx, ratio, overscan } = this
    // An error may have left a clip or an opacity behind. Setting the width resets the context.
    if (this.unfinished) canvas.width += 0
    ctx.setTransform(1, 0, 0, 1, 0, 0)
    if (!keep) ctx.clearRect(0, 0, canvas.width, canvas.height)
    ctx.setTransform(ratio, 0, 0, ratio, overscan * ratio, overscan * ratio)
    this.unfinished = true
    draw(ctx)
    this.unfinished = false
  }

  /** The rectangle this layer covers, in the host's CSS pixels. */
  get bounds(): Box {
    const o = this.overscan
    return { left: -o, top: -o, right: this.width + o, bottom: this.height + o }
  }

  show(visible: boolean): void {
    const display = visible ? '' : 'none'
    if (this.canvas.style.display !== display) this.canvas.style.display = display
  }

  /** Paints everything with `draw`, timing it. A layer that `follow`s a camera needs that `camera` here. */
  repaint(draw: (ctx: CanvasRenderingContext2D) => void, camera?: Camera): void {
    const began = performance.now()
    this.paint(draw)
    this.canvas.style.visibility = ''
    const took = performance.now() - began
    // The cost rises at once and falls slowly.
    this.cost = took > this.cost ? took : this.cost * 0.8 + took * 0.2
    if (camera) this.painted = { scale: camera.scale, x: camera.x, y: camera.y, version: camera.version }
    this.place(1, 0, 0)
  }

  /** Whether the canvas shows what the camera sees without any CSS shift. */
  inPlace(camera: Camera): boolean {
    return !this.unfinished && this.painted.version === camera.version
  }

  /**
   * Follows the camera: true when the layer should be repainted now, otherwise it has been shifted by CSS.
   *
   * @param settled no gesture has moved the camera for a while
   */
  follow(camera: Camera, settled: boolean): boolean {
    if (this.inPlace(camera)) return false
    if (settled || this.cost < CHEAP || this.painted.version < 0 || this.unfinished) return true
    const k = camera.scale / this.painted.scale
    const o = this.overscan
    this.place(k, camera.x - this.painted.x * k + o - o * k, camera.y - this.painted.y * k + o - o * k)
    return false
  }

  /** Scales the canvas by `k` and shifts it with a CSS transform, without repainting it. */
  private place(k: number, dx: number, dy: number): void {
    const still = k === 1 && dx === 0 && dy === 0
    if (still && !this.shifted) return
    this.shifted = !still
    this.canvas.style.transform = still ? '' : `translate(${dx}px, ${dy}px) scale(${k})`
  }
}
