/** Looking at the past, going on from there, and coming back. */
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import {
  clickNode,
  clickable,
  expect,
  grown,
  menuItem,
  openMesh,
  speed,
  switchOff,
  until,
  watcherOf,
} from './page.ts'

interface Moment {
  t: number
  digest: string | null
}

const moment = (page: Page): Promise<Moment> =>
  page.evaluate(() => ({ t: window.ringcast.t, digest: window.ringcast.digest }))

/** Holds the run, and waits until the page shows its last frame. */
async function hold(page: Page): Promise<Moment> {
  await page.keyboard.press('Space')
  await until(page, () => !window.ringcast.playing)
  return moment(page)
}

/** Waits until the page shows a moment of the past in the given stretch. */
const looksBack = (page: Page, from: number, to: number): Promise<unknown> =>
  page.waitForFunction(
    ([least, most]) => {
      const { present, t } = window.ringcast
      return present !== null && t >= least && t <= most
    },
    [from, to] as const,
  )

const isNow = (page: Page): Promise<void> => until(page, () => window.ringcast.present === null)

const alive = (page: Page, id: string, wanted: boolean): Promise<unknown> =>
  page.waitForFunction(([node, is]) => window.ringcast.node(node)?.alive === is, [id, wanted] as const)

test('drag back, continue from there, and return', { tag: '@firefox' }, async ({ page }) => {
  await openMesh(page)
  await grown(page)
  const victim = await clickable(page)
  const before = await page.evaluate(() => window.ringcast.t)
  await switchOff(page, victim)
  await speed(page, 5)
  await page.waitForFunction((t) => window.ringcast.t > t + 10, before)
  const now = await hold(page)

  const watcher = await watcherOf(page)

  // The playhead stands at the present, the right end of what was played.
  const timeline = await page.getByRole('slider', { name: 'Moment shown' }).boundingBox()
  if (!timeline) throw new Error('there is no timeline')
  const pointAt = async (t: number): Promise<void> => {
    const x = await page.evaluate((time) => window.ringcast.timeX(time) ?? 0, t)
    await page.mouse.move(x, timeline.y + 60, { steps: 4 })
  }
  await pointAt(now.t)
  await page.mouse.down()
  await pointAt(now.t - 5)
  await pointAt(before - 1)
  await page.mouse.up()
  await looksBack(page, before - 1.5, before - 0.5)
  await alive(page, victim, true)
  await expect(page.getByTestId('moment')).toContainText('You are at')

  // Everybody sees that moment.
  const shown = await moment(page)
  await watcher.waitForFunction((digest) => window.ringcast.digest === digest, shown.digest)
  await alive(watcher, victim, true)
  await watcher.close()

  await page.getByRole('button', { name: 'Continue from here' }).click()
  await isNow(page)
  expect(await moment(page)).toEqual(shown)
  const branches = page.getByRole('list', { name: 'Branches' })
  await expect(branches.getByRole('listitem')).toHaveCount(1)

  await branches.getByRole('button').click()
  await page.getByLabel('Name', { exact: true }).fill('One fails')
  await page.getByLabel('Name', { exact: true }).press('Enter')
  await page.getByRole('button', { name: 'Switch to this branch' }).click()
  await page.waitForFunction((digest) => window.ringcast.digest === digest, now.digest)
  await alive(page, victim, false)
  await expect(branches.getByRole('listitem')).toHaveCount(0)
})

test('with the keyboard alone: back, on, undo and redo @slow', async ({ page }) => {
  await openMesh(page)
  await grown(page)
  await page.locator('[data-picture=network]').focus()
  await page.keyboard.press('ArrowRight')
  await until(page, () => window.ringcast.selected !== null)
  const victim = await page.evaluate(() => window.ringcast.selected ?? '')
  await page.keyboard.press('f')
  await alive(page, victim, false)
  const fault = await page.evaluate(() => window.ringcast.t)
  await page.waitForFunction((t) => window.ringcast.t > t + 2, fault)
  const now = await hold(page)

  await page.keyboard.press('j')
  await looksBack(page, now.t - 10.1, now.t - 9.9)
  await alive(page, victim, true)
  await page.keyboard.press('1')
  await looksBack(page, fault - 1, fault + 0.1)
  await page.keyboard.press('Shift+J')
  await looksBack(page, fault - 2, fault - 0.9)
  const { t } = await moment(page)
  await page.keyboard.press('.')
  await page.waitForFunction((least) => window.ringcast.t > least, t)
  await page.keyboard.press('n')
  await isNow(page)
  await page.waitForFunction((digest) => window.ringcast.digest === digest, now.digest)

  await page.keyboard.press('u')
  await alive(page, victim, true)
  await isNow(page)
  await page.keyboard.press('Shift+U')
  await alive(page, victim, false)
  await page.waitForFunction((digest) => window.ringcast.digest === digest, now.digest)
})

test('play until a layer breaks @slow', async ({ page }) => {
  await openMesh(page)
  await grown(page)
  const victim = await clickable(page)
  await page.getByRole('button', { name: 'Jump to' }).click()
  await page.getByRole('button', { name: 'Tree breaks' }).click()
  await expect(page.getByRole('status').filter({ hasText: 'Runs until Tree breaks' })).toBeVisible()
  await clickNode(page, victim)
  await menuItem(page, 'Switch off')
  await until(page, () => !window.ringcast.playing)
  await expect(page.getByRole('status').filter({ hasText: 'Paused: Tree breaks' })).toBeVisible()
  await until(page, () => window.ringcast.layers.some(({ name, wrong }) => name === 'tree' && wrong > 0))
})

test('"10 s back" stays under the pointer, and each press counts @slow', async ({ page }) => {
  await openMesh(page)
  await speed(page, 20)
  await until(page, () => window.ringcast.t > 45)
  await speed(page, 1)
  const back = page.getByRole('button', { name: '10 s back' })
  const shows = (t: number): Promise<unknown> => looksBack(page, t - 1e-6, t + 1e-6)

  await back.click() // while it plays
  await until(page, () => window.ringcast.present !== null && !window.ringcast.replaying)
  await expect(back).toBeFocused()
  await page.keyboard.press('n')
  await isNow(page)
  await until(page, () => window.ringcast.playing)
  const { t } = await hold(page)
  const { x = 0, y = 0, width = 0, height = 0 } = (await back.boundingBox()) ?? {}
  const click = (clickCount: number): Promise<void> =>
    page.mouse.click(x + width / 2, y + height / 2, { clickCount })
  await click(3)
  await shows(t - 30)
  await click(1)
  await shows(t - 40)
  await click(Math.ceil(t / 10))
  await shows(0)
  await page.keyboard.press('l')
  await shows(10)
})
