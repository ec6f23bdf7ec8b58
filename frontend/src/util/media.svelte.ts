import { embedding } from './embedding'

/** Tracks the classes of screen size that the web UI adapts to. */
class Media {
  phone = $state(false)
  /** A phone, an upright tablet or an embedded page. A projector of 1024×768 is not compact. */
  compact = $state(false)
  /** A phone on its side. */
  flat = $state(false)
  low = $state(false)
  /** The code, the stage and the drawer fit side by side. */
  wide = $state(false)
  touch = $state(false)

  constructor() {
    this.follow('(max-width: 640px)', (is) => (this.phone = is))
    this.follow('(max-width: 899px), (max-height: 499px)', (is) => (this.compact = is || embedding !== null))
    this.follow('(max-height: 499px)', (is) => (this.flat = is && !embedding))
    this.follow('(max-height: 760px)', (is) => (this.low = is))
    this.follow('(min-width: 1280px)', (is) => (this.wide = is))
    this.follow('(any-pointer: coarse)', (is) => (this.touch = is))
  }

  private follow(query: string, set: (matches: boolean) => void): void {
    const list = matchMedia(query)
    set(list.matches)
    list.addEventListener('change', (e) => set(e.matches))
  }
}

export const media = new Media()
