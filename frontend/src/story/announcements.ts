/** Decides what the ARIA live region announces: each turning point of the story once, and never an outdated one. */

/** The delay lets a burst of commands, or the answer to *Why?*, complete the sentence. */
const [DELAY_MS, APART_MS] = [700, 4000]

/** Returns a function that schedules an announcement, and whose result withdraws it. An empty key announces nothing. */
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
