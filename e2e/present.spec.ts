/** Tests Present mode, and viewers who follow the presenter's map. */
import type { Locator, Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { expect, node, openMesh, rested, watcherOf } from './page.ts'
import { runCommand } from './palette.ts'
import { sentence } from './story.ts'

const lightOf = (page: Page): Locator =>
  page.getByRole('region', { name: 'Network' }).getByTestId('spotlight')

test('the key T starts Present mode, with large text and a spotlight that viewers also see @slow', async ({
  page,
}) => {
  await openMesh(page)
  const watcher = await watcherOf(page)

  const typeSize = (): Promise<number> =>
    sentence(page).evaluate((one) => parseFloat(getComputedStyle(one).fontSize))
  const before = await typeSize()
  await page.keyboard.press('t')
  await expect(page.getByRole('combobox', { name: 'Speed' })).toBeHidden()
  await expect.poll(typeSize).toBeGreaterThan(1.5 * before)

  // Without a lesson, a clicker steps through the run and pauses it.
  await expect(page.getByRole('toolbar', { name: 'Present' })).toContainText('Running')
  await page.keyboard.press('PageDown')
  await expect(page.getByRole('toolbar', { name: 'Present' })).toContainText('Paused')

  await rested(page)
  const { screen } = await node(page, 'G')
  if (!screen) throw new Error('G is not on the screen')
  await page.mouse.move(screen.x, screen.y)
  await expect(lightOf(page)).toBeVisible()

  // It lights the same node there, though the picture has another size.
  const light = lightOf(watcher)
  await expect(light).toBeVisible()
  await expect
    .poll(async () => {
      const [box, there] = [await light.boundingBox(), (await node(watcher, 'G')).screen]
      if (!box || !there) return Infinity
      return Math.hypot(box.x + box.width / 2 - there.x, box.y + box.height / 2 - there.y)
    })
    .toBeLessThan(12)

  // The ring has that node too, but it has no place for the empty space of the map.
  const onRing = page.getByRole('region', { name: 'Virtual ring' }).getByTestId('spotlight')
  await expect(onRing).toBeVisible()
  const map = (await page.locator('[data-picture=network]').boundingBox())!
  await page.mouse.move(map.x + 4, map.y + 4)
  await expect(onRing).toBeHidden()
  await expect(lightOf(page)).toBeVisible()

  await page.keyboard.press('t')
  await expect(page.getByRole('combobox', { name: 'Speed' })).toBeVisible()
  await expect(light).toBeHidden()
})

test('watchers see the same part of the map, until they move it @long', async ({ page }) => {
  await openMesh(page)
  const watcher = await watcherOf(page)
  const apart = async (of: Page): Promise<number> => {
    const [a, b] = [(await node(of, 'G')).screen, (await node(of, 'K')).screen]
    return a && b ? Math.hypot(a.x - b.x, a.y - b.y) : 0
  }
  await rested(watcher)
  const all = await apart(watcher)
  await expect(page.getByText('1 following your map')).toBeVisible()
  for (let i = 0; i < 3; i++) await runCommand(page, 'Zoom in')
  await expect.poll(() => apart(watcher)).toBeGreaterThan(1.8 * all)

  await runCommand(watcher, 'Show everything')
  await expect.poll(() => apart(watcher)).toBeLessThan(1.1 * all)
  await expect(page.getByText('following your map')).toBeHidden()
  await watcher.getByRole('button', { name: 'Follow the presenter' }).click()
  await expect.poll(() => apart(watcher)).toBeGreaterThan(1.8 * all)
  await expect(page.getByText('1 following your map')).toBeVisible()
})
