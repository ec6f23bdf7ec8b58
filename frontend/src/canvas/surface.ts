/** Creates the element that holds the canvases of a picture or of the timeline, and tracks its size and its key presses. */

export interface Size {
  width: number
  height: number
  ratio: number
}

/** Above this pixel ratio the difference cannot be seen. */
const SHARPEST = 3

export class Surface {
  readonly surface: HTMLDivElement
  private readonly observer: ResizeObserver
  private readonly motion: MediaQueryList | null
  private width = 0
  private height = 0

  /** `keys` returns false for a key that has no meaning here. */
  constructor(
    private readonly host: HTMLElement,
    keys: (e: KeyboardEvent) => boolean,
    onResize?: () => void,
  ) {
    const surface = document.createElement('div')
    Object.assign(surface.style, { position: 'absolute', inset: '0', outlineOffset: '-2px' })
    surface.tabIndex = 0
    if (getComputedStyle(host).position === 'static') host.style.position = 'relative'
    host.prepend(surface)
    this.surface = surface
    this.motion = typeof matchMedia === 'function' ? matchMedia('(prefers-reduced-motion: reduce)') : null
    this.observer = new ResizeObserver(([entry]) => {
      if (entry) this.setSize(entry.contentRect.width, entry.contentRect.height)
      onResize?.()
    })
    this.observer.observe(surface)
    const box = surface.getBoundingClientRect()
    this.setSize(box.width, box.height)
    surface.addEventListener('keydown', (e) => {
      if (e.ctrlKey || e.metaKey || e.altKey || !keys(e)) return
      e.preventDefault()
      e.stopPropagation()
    })
  }

  private setSize(width: number, height: number): void {
    this.width = Math.round(width)
    this.height = Math.round(height)
  }

  size(sharpest = SHARPEST): Size {
    return { width: this.width, height: this.height, ratio: Math.min(devicePixelRatio || 1, sharpest) }
  }

  get reducedMotion(): boolean {
    return this.motion?.matches ?? false
  }

  /** Whether to show the keyboard focus. */
  get focused(): boolean {
    return this.surface.matches(':focus-visible')
  }

  get theme(): Element {
    return this.host
  }

  remove(): void {
    this.observer.disconnect()
    this.surface.remove()
  }
}
