/** Fits changing text into a row of fixed height. */

/** Calls `measure` whenever the text of an element or the size of `frame` changes. Returns the function that ends this. */
export function onReflow(element: HTMLElement, frame: HTMLElement, measure: () => void): () => void {
  // A change of the layout inside the callback of a ResizeObserver would be reported as an error.
  let request = 0
  const sizes = new ResizeObserver(() => {
    cancelAnimationFrame(request)
    request = requestAnimationFrame(measure)
  })
  const texts = new MutationObserver(measure)
  sizes.observe(frame)
  texts.observe(element, { characterData: true, childList: true, subtree: true })
  return () => {
    cancelAnimationFrame(request)
    sizes.disconnect()
    texts.disconnect()
  }
}

const SCALES = [1, 0.9, 0.8, 0.7, 0.62]
const SMALLEST_PX = 12

/** Gives the main sentence the largest font that leaves room for the second line, and sets `--lines` to that room. */
export function fitSentence(main: HTMLElement): (() => void) | undefined {
  const row = main.parentElement
  if (!row) return undefined
  return onReflow(main, row, () => {
    const style = getComputedStyle(row)
    const [line, height] = [parseFloat(style.lineHeight), row.clientHeight - parseFloat(style.paddingTop)]
    const reserved = line * Number(style.getPropertyValue('--least-lines'))
    for (const scale of SCALES) {
      main.style.fontSize = `max(${SMALLEST_PX}px, ${scale} * var(--sentence))`
      if (main.offsetHeight <= height - reserved) break
    }
    row.style.setProperty('--lines', String(Math.max(1, Math.floor((height - main.offsetHeight) / line))))
  })
}
