/** Tests a run that is embedded in another web page. */
import { writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { expect, grown, openMesh, until } from './page.ts'

/** Opens a page of another origin with this content. */
async function openSlide(page: Page, html: string): Promise<void> {
  const file = test.info().outputPath('slide.html')
  writeFileSync(file, `<!doctype html>${html}`)
  await page.goto(pathToFileURL(file).href)
}

test('the embed code shows the same moment in a slide, with the chosen panels @slow', async ({ page }) => {
  await openMesh(page)
  await grown(page)
  await page.keyboard.press('Space')
  await until(page, () => !window.ringcast.playing)
  await page.getByRole('button', { name: 'Share' }).click()
  await page.getByRole('button', { name: 'Embed' }).click()
  await page.getByLabel('Start automatically').uncheck()
  await page.getByRole('combobox', { name: 'Theme' }).selectOption('Dark')
  const pinned = await page.getByTestId('embed-code').inputValue()
  const version = /page\/[\d.]+html/
  expect(pinned).toMatch(version)
  await page.getByRole('checkbox', { name: 'Timeline' }).check()
  await page.getByRole('checkbox', { name: /events/i }).check()
  const onServer = (await page.getByTestId('embed-code').inputValue()).replace(version, '')
  const digest = await page.evaluate(() => window.ringcast.digest)

  await openSlide(page, pinned + onServer)
  await expect.poll(() => page.mainFrame().childFrames().length).toBe(2)
  for (const [i, frame] of page.mainFrame().childFrames().entries()) {
    await frame.waitForFunction((wanted) => window.ringcast?.digest === wanted, digest)
    await expect(frame.locator('html')).toHaveAttribute('data-theme', 'dark')
    await expect(frame.getByRole('slider', { name: 'Moment shown' })).toHaveCount(i)
    await frame.getByRole('button', { name: 'Play' }).click()
    await frame.waitForFunction((before) => window.ringcast.digest !== before, digest)
    await frame.getByRole('button', { name: 'Start again' }).click()
    await frame.waitForFunction((wanted) => window.ringcast.digest === wanted, digest)
    const events = frame.getByRole('button', { name: 'Events and totals' })
    await expect(events).toHaveCount(i)
    if (!i) continue
    await events.click()
    await expect(frame.getByRole('tab', { name: 'Events', selected: true })).toBeVisible()
  }
})
