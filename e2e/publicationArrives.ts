/**
 * Opens the page at each address until a publication has reached all its subscribers, and prints that publication:
 * `node e2e/publicationArrives.ts URL…`. The tests of an installed Ringcast use it. It fails on any error in the page.
 */
import { chromium } from '@playwright/test'
import { ARGUMENTS, findBrowser } from './browser.ts'
import { live, speed } from './page.ts'

const TIMEOUT_MS = 300_000

const browser = await chromium.launch({ ...(await findBrowser()), args: ARGUMENTS, chromiumSandbox: false })
try {
  for (const url of process.argv.slice(2)) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
    const errors: Error[] = []
    page.on('pageerror', (error) => errors.push(error))
    await page.addInitScript(() => localStorage.setItem('ringcast.introduced', '1'))
    await page.goto(url)
    await live(page)
    await speed(page, 10)
    const arrived = await page.waitForFunction(
      () => window.ringcast.publications.find((p) => p.expected > 0 && p.delivered === p.expected),
      undefined,
      { timeout: TIMEOUT_MS },
    )
    if (errors[0]) throw errors[0]
    process.stdout.write(`${JSON.stringify(await arrived.jsonValue())}\n`)
    await page.close()
  }
} finally {
  await browser.close()
}
