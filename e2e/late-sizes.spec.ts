/** Tests input that comes before the browser reports an element's size with its next frame. Here, no report comes. */
import { test } from './fixtures.ts'
import { expect, openMesh, openNetworks } from './page.ts'
import { openTimeline, slider } from './time.ts'

test.beforeEach(({ page }) =>
  page.addInitScript(() => {
    ResizeObserver.prototype.observe = () => undefined
  }),
)

test('the first click in the network editor adds a node under the pointer @long', async ({ page }) => {
  await openMesh(page)
  await openNetworks(page)
  await page.getByRole('button', { name: 'New network' }).click()
  await expect(page.getByLabel('Links as text')).toHaveValue('')
  await page.mouse.click(300, 400)
  await expect(page.getByLabel('Links as text')).toHaveValue('a')
  const box = (await page.getByRole('button', { name: 'Node a,' }).boundingBox())!
  expect(Math.hypot(box.x + box.width / 2 - 300, box.y + box.height / 2 - 400)).toBeLessThan(2)
})

test('a timeline that has just appeared keeps a valid time axis when it is scrolled @slow', async ({
  page,
}) => {
  await openMesh(page)
  await page.setViewportSize({ width: 390, height: 844 })
  await openTimeline(page)
  await page.keyboard.press('w')
  await expect(slider(page)).toBeHidden()
  await page.keyboard.press('w') // creates a new timeline
  await slider(page).dispatchEvent('wheel', { deltaY: -200 })
  await slider(page).dispatchEvent('wheel', { deltaX: 50 })
  expect(await page.evaluate(() => Number.isFinite(window.ringcast.timeX(1)))).toBe(true)
})
