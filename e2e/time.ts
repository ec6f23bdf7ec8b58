/** Operates the row of time controls, and the timeline that it opens into. */
import type { Locator, Page } from '@playwright/test'
import { expect, repainted } from './page.ts'

export const timeButton = (
  page: Page,
  name: 'Play' | 'Pause' | `One ${'message' | 'rule'} ${'back' | 'forward'}`,
): Locator => page.getByRole('toolbar', { name: 'Time' }).getByRole('button', { name, exact: true })

/** Presses Play. It does not wait until the run advances, because the run may pause again at once. */
export const play = (page: Page): Promise<void> => timeButton(page, 'Play').click()

/** Presses Pause, and waits until the run is paused. */
export async function pause(page: Page): Promise<void> {
  await timeButton(page, 'Pause').click()
  await page.waitForFunction(() => !window.ringcast.playing)
}

/** The clock, whose text is like "33.5 s". */
export const clock = (page: Page): Locator => page.getByTestId('clock')

export const slider = (page: Page): Locator => page.getByRole('slider', { name: 'Moment shown' })

/** The button that opens the timeline. */
export const layersButton = (page: Page): Locator => page.getByTestId('layers')

/** Opens the full timeline, which has the layers' labels, the deliveries and the branches, and returns it. */
export async function openTimeline(page: Page): Promise<Locator> {
  if ((await layersButton(page).getAttribute('aria-expanded')) === 'false') await layersButton(page).click()
  await expect(page.getByRole('list', { name: 'Layers' })).toBeAttached()
  return page.getByRole('contentinfo', { name: 'Timeline' })
}

/** Opens the timeline, and clicks the mark at this virtual time. The run must be paused, or the mark would move. */
export async function clickMark(page: Page, t: number): Promise<void> {
  await openTimeline(page)
  await slider(page).hover()
  await repainted(page) // the closed timeline may lack the mark
  const { x, y } = (await slider(page).boundingBox())!
  const left = await page.evaluate((time) => window.ringcast.timeX(time), t)
  await page.mouse.click(left ?? x, y + 14)
}

/** Steps a paused run forward, second by second. */
export async function stepTo(page: Page, end: number): Promise<void> {
  for (let t = Math.round(await page.evaluate(() => window.ringcast.t)); t < end; t++) {
    await page.keyboard.press('Shift+L')
    await page.waitForFunction((before) => window.ringcast.t >= before + 0.5, t)
  }
}
