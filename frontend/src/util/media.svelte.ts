import { embedding } from './embedding'

/** The sizes that the page adapts to. */
class Media {
  phone = $state(false)
  /** One column: panels come up on demand. */
  compact = $state(false)
  /** A phone on its side. */
  flat = $state(false)
  narrow = $state(false)
  low = $state(false)
  /** The timeline fits between a lesson and the inspector. */
  roomy = $state(false)

  constructor() {
    this.follow('(max-width: 640px)', (is) => (this.phone = is))
    this.follow('(max-width: 1099px), (max-height: 499px)', (is) => (this.compact = is || embedding !== null))
    this.follow('(max-height: 499px)', (is) => (this.flat = is && !embedding))
    this.follow('(max-width: 1320px)', (is) => (this.narrow = is))
    this.follow('(max-height: 760px)', (is) => (this.low = is))
    this.follow('(min-width: 1280px)', (is) => (this.roomy = is))
  }

  private follow(query: string, set: (matches: boolean) => void): void {
    const list = matchMedia(query)
    set(list.matches)
    list.addEventListener('change', (e) => set(e.matches))
  }
}

export const media = new Media()
