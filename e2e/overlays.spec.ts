/** Tests the picture of the structure that each protocol builds. */
import { test } from './fixtures.ts'
import { expect, until } from './page.ts'
import { openExampleFile } from './pictures.ts'
import { play } from './time.ts'

/** Each example with the title of its protocol's structure, or null if there is no structure to draw. */
const EXAMPLES = [
  ['rows-meet-columns', 'Zones'],
  ['hash-ring', 'Chord circle'],
  ['leases', 'Tree'],
  ['out-of-reach', 'Brokers over time'],
  ['flood', null],
] as const

test('the structure that the protocol builds is drawn beside the network @slow', async ({ page }) => {
  for (const [name, title] of EXAMPLES) {
    await openExampleFile(page, name)
    const picture = page.locator('[data-picture=overlay]')
    if (title === null) {
      await expect(page.locator('[data-picture=network]')).toBeVisible()
      await expect(picture).toHaveCount(0)
      continue
    }
    await expect(page.getByRole('region', { name: title })).toBeVisible()
    await play(page)
    await until(page, () => window.ringcast.t > 1)
    await until(page, () => window.ringcast.drawnNodes().some((one) => one.picture === 'overlay'))
    await picture.press('ArrowRight')
    await until(page, () => window.ringcast.selected !== null)
    await page.keyboard.press('Escape')
  }
})
