/** Decides what the live region holds: each turn of the story once, and never a turn that is over. */

/** The delay lets a burst of commands, or the answer to *Why?*, complete the sentence. */
const [DELAY_MS, APART_MS] = [700, 4000]

/** Returns a function that begins a turn, and whose result ends that turn. A turn with an empty key is not announced. */
export function announcements(show: (text: string) => void): (key: string, text: () => string) => () => void {
  let spokenAt = -Infinity
  return (key, text) => {
    const speak = (): void => {
      show(text())
      spokenAt = performance.now()
    }
    const delay = Math.max(DELAY_MS, spokenAt + APART_MS - performance.now())
    const timer = key ? setTimeout(speak, delay) : undefined
    return () => {
      clearTimeout(timer)
      show('')
    }
  }
}
