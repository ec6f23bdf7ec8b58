import { readFileSync } from 'node:fs'
import { test } from './fixtures.ts'
import { expect, openSession, until } from './page.ts'

/** What each protocol builds; null: nothing that could be drawn. */
const EXAMPLES = [
  ['rows-meet-columns', 'Zones'],
  ['hash-ring', 'Chord circle'],
  ['leases', 'Tree'],
  ['out-of-reach', 'Brokers over time'],
  ['flood', null],
] as const

test('beside the network stands what the protocol builds @slow', async ({ page }) => {
  for (const [name, title] of EXAMPLES) {
    const file = new URL(`../backend/examples/${name}.json`, import.meta.url)
    const { scenario } = JSON.parse(readFileSync(file, 'utf8')) as { scenario: Record<string, unknown> }
    await openSession(page, scenario)
    const picture = page.locator('[data-picture=overlay]')
    if (title === null) {
      await expect(picture).toHaveCount(0)
      continue
    }
    await expect(page.getByRole('region', { name: title })).toBeVisible()
    await page.getByRole('button', { name: 'Play' }).click()
    await until(page, () => window.ringcast.t > 1)
    await picture.press('ArrowRight')
    await until(page, () => window.ringcast.selected !== null)
    await page.keyboard.press('Escape')
  }
})
