/** Tests that the server delivers a working web UI. */
import { expect, test } from './fixtures.ts'

test('the server delivers the web UI, which shows the map', async ({ page }) => {
  const response = await page.goto('/')
  expect(response?.status()).toBe(200)
  await expect(page).toHaveTitle(/Ringcast/)
  await expect(page.locator('[data-picture=network] canvas[data-layer=nodes]')).toBeVisible()
})
