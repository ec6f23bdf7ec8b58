/** Stops the browser from treating swipes over an element as scrolling. */

/** A finger that has moved fewer pixels than this may still be tapping. */
const TAP_PX = 10

/**
 * Keeps the browser from acting on swipes over an element. With `pan-y`, vertical swipes still scroll the page.
 *
 * `touch-action` alone is not enough. After a quick swipe, Chromium still runs an invisible inertial scroll for a second or
 * more, and discards the next tap anywhere on the page as a request to stop it. Cancelling `touchmove` prevents that.
 */
export function claimSwipes(
  element: Element,
  allowed: 'none' | 'pan-y' = 'none',
  options: AddEventListenerOptions = {},
): void {
  const host = element as HTMLElement
  let start: Touch
  /** Whether the present gesture is the element's; undefined until its direction is clear. */
  let claimed: boolean | undefined
  const begin = (e: TouchEvent): void => {
    start = e.touches[0]!
    claimed = undefined
  }
  const move = (e: TouchEvent): void => {
    const { clientX, clientY } = e.touches[0]!
    const [dx, dy] = [Math.abs(clientX - start.clientX), Math.abs(clientY - start.clientY)]
    if (dx + dy > TAP_PX) claimed ??= allowed === 'none' || dx > dy
    if (claimed && e.cancelable) e.preventDefault()
  }
  host.style.touchAction = allowed
  host.addEventListener('touchstart', begin, { ...options, passive: true })
  host.addEventListener('touchmove', move, { ...options, passive: false })
}
