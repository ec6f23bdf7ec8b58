/** Observes and delays the later script, which has the small parts of the run view. */
import type { Page } from '@playwright/test'

/** Matches the URLs of the script and of its style sheet. */
export const LATER = /\/assets\/later-/
export const LATER_SCRIPT = /\/assets\/later-.*\.js$/

/** Makes the download of the later script hang. Returns the function that lets it continue. */
export async function holdLaterScript(page: Page): Promise<() => void> {
  let release = (): void => undefined
  const released = new Promise<void>((resolve) => (release = resolve))
  await page.route(LATER_SCRIPT, (route) => released.then(() => route.continue()))
  return release
}

/** Waits until the page that is open has downloaded the later script. */
export async function laterScriptArrived(page: Page): Promise<void> {
  await page.waitForFunction(
    (pattern) => performance.getEntriesByType('resource').some(({ name }) => new RegExp(pattern).test(name)),
    LATER_SCRIPT.source,
  )
}

/**
 * Watches the next page that loads. The returned function tells whether the map had been painted when that page asked
 * for the later script. Vite first adds the link of its style sheet, so the page can look at that very moment.
 */
export async function watchOrder(page: Page): Promise<() => Promise<boolean>> {
  await page.addInitScript((pattern) => {
    new MutationObserver((_, observer) => {
      if (![...document.querySelectorAll('link')].some(({ href }) => new RegExp(pattern).test(href))) return
      observer.disconnect()
      const map = document.querySelector<HTMLCanvasElement>('[data-picture=network] canvas[data-layer=nodes]')
      const pixels = map?.width ? map.getContext('2d')?.getImageData(0, 0, map.width, map.height) : null
      document.documentElement.dataset.paintedFirst = String(pixels?.data.some(Boolean) ?? false)
    }).observe(document, { childList: true, subtree: true })
  }, LATER.source)
  return async () =>
    (await page.locator('html[data-painted-first]').getAttribute('data-painted-first')) === 'true'
}
