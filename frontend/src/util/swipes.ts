/**
 * Keeps the browser from acting on swipes over an element. With `pan-y`, vertical swipes still scroll the page.
 *
 * `touch-action` alone is not enough. After a quick swipe, Chromium still runs an invisible inertial scroll for a second or
 * more, and discards the next tap anywhere on the page as a request to stop it. Cancelling `touchmove` prevents that.
 */
export function claimSwipes(element: HTMLElement | SVGElement, allowed: 'none' | 'pan-y' = 'none'): void {
  let start: Touch
  let claimed = false
  const host = element as HTMLElement
  host.style.touchAction = allowed
  host.addEventListener('touchstart', (e) => {
    start = e.touches[0]!
    claimed = allowed === 'none'
  })
  host.addEventListener('touchmove', (e) => {
    const now = e.touches[0]!
    claimed ||= Math.abs(now.clientX - start.clientX) > Math.abs(now.clientY - start.clientY)
    if (claimed && e.cancelable) e.preventDefault()
  })
}
