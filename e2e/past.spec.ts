/** Tests seeking to a past moment, continuing from there, and returning to the present. */
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import {
  clickable,
  clickNode,
  expect,
  grown,
  menuItem,
  openMesh,
  repainted,
  speed,
  switchOff,
  until,
  watcherOf,
} from './page.ts'
import { runCommand } from './palette.ts'
import { backToNow } from './story.ts'
import { clock, layersButton, openTimeline, pause, slider, timeButton } from './time.ts'

interface Moment {
  t: number
  digest: string | null
}

const moment = (page: Page): Promise<Moment> =>
  page.evaluate(() => ({ t: window.ringcast.t, digest: window.ringcast.digest }))

/** Pauses the run, and returns the time and digest at which it paused. */
async function hold(page: Page): Promise<Moment> {
  await page.keyboard.press('Space')
  await until(page, () => !window.ringcast.playing)
  return moment(page)
}

/** Waits until the page shows a past moment between these two times. */
const looksBack = (page: Page, from: number, to: number): Promise<unknown> =>
  page.waitForFunction(
    ([least, most]) => {
      const { present, t } = window.ringcast
      return present !== null && t >= least && t <= most
    },
    [from, to] as const,
  )

/** Waits until the page shows the present. */
const isNow = (page: Page): Promise<void> => until(page, () => window.ringcast.present === null)

/** Waits until the node is switched on, or off if `wanted` is false. */
const alive = (page: Page, id: string, wanted: boolean): Promise<unknown> =>
  page.waitForFunction(([node, is]) => window.ringcast.node(node)?.alive === is, [id, wanted] as const)

test(
  'dragging the playhead shows the past, and continuing there creates a branch to switch from @slow',
  { tag: '@firefox' },
  async ({ page }) => {
    await openMesh(page)
    await grown(page)
    const victim = await clickable(page)
    const before = await page.evaluate(() => window.ringcast.t)
    await switchOff(page, victim)
    await speed(page, 5)
    await page.waitForFunction((t) => window.ringcast.t > t + 10, before)
    const now = await hold(page)

    const watcher = await watcherOf(page)

    // The playhead is at the present, the right end of the simulated time.
    await slider(page).hover()
    const timeline = await slider(page).boundingBox()
    if (!timeline) throw new Error('there is no timeline')
    const pointAt = async (t: number): Promise<void> => {
      const x = await page.evaluate((time) => window.ringcast.timeX(time) ?? 0, t)
      await page.mouse.move(x, timeline.y + 42, { steps: 4 })
    }
    await pointAt(now.t)
    await page.mouse.down()
    await pointAt(now.t - 5)
    // The scale grows with the drawn time, which may lag. It is final once a moment of the past has been painted.
    await until(page, () => window.ringcast.present !== null)
    await repainted(page)
    await pointAt(before - 1)
    await page.mouse.up()
    await looksBack(page, before - 1.5, before - 0.5)
    await alive(page, victim, true)
    await expect(page.getByTestId('moment')).toContainText('in the past')

    // Everybody sees that moment.
    const shown = await moment(page)
    await watcher.waitForFunction((digest) => window.ringcast.digest === digest, shown.digest)
    await alive(watcher, victim, true)
    await watcher.close()

    await runCommand(page, 'Continue from here')
    await isNow(page)
    expect(await moment(page)).toEqual(shown)
    await expect(page.getByText('1 other branch')).toBeVisible()
    await openTimeline(page)
    const branches = page.getByRole('list', { name: 'Branches' })
    await expect(branches.getByRole('listitem')).toHaveCount(1)

    await branches.getByRole('button').click()
    await page.getByLabel('Name', { exact: true }).fill('One fails')
    await page.getByLabel('Name', { exact: true }).press('Enter')
    await page.getByRole('button', { name: 'Switch to this branch' }).click()
    await page.waitForFunction((digest) => window.ringcast.digest === digest, now.digest)
    await alive(page, victim, false)
    await expect(branches.getByRole('listitem')).toHaveCount(0)
  },
)

test('the list of all branches reaches the oldest branch, and deletes the unnamed ones @slow', async ({
  page,
}) => {
  await openMesh(page)
  await grown(page)
  let { t } = await hold(page)
  for (let k = 0; k < 5; k++) {
    await page.keyboard.press('Shift+L')
    await page.waitForFunction((time) => window.ringcast.digestAt > time + 0.99, t)
    await runCommand(page, 'Corrupt every variable')
    await runCommand(page, 'Undo')
    await expect(page.getByText(`${k + 1} other branch`)).toBeVisible()
    ;({ t } = await moment(page))
  }
  await openTimeline(page)
  await page.getByRole('button', { name: 'All 5 other branches' }).click()
  const all = page.getByRole('list', { name: 'All branches' }).getByRole('listitem')
  await expect(all).toHaveCount(5)
  await all.last().getByRole('button', { name: 'Switch' }).click()
  await page.waitForFunction((time) => Math.abs(window.ringcast.t - time) < 0.01, t - 4)
  await page.getByRole('button', { name: 'Delete 4 unnamed branches' }).click()
  await expect(page.getByRole('list', { name: 'Branches' })).toHaveCount(0)
})

test('the keyboard alone seeks back and forward, undoes and redoes @slow', async ({ page }) => {
  await openMesh(page)
  await grown(page)
  await page.locator('[data-picture=network]').focus()
  await page.keyboard.press('ArrowRight')
  await until(page, () => window.ringcast.selected !== null)
  const victim = await page.evaluate(() => window.ringcast.selected ?? '')
  // While the run is paused, the times of the fault and of the present do not depend on the speed of the machine.
  const { t: fault } = await hold(page)
  await page.keyboard.press('f')
  await alive(page, victim, false)
  for (const seconds of [1, 2]) {
    await page.keyboard.press('Shift+L')
    await page.waitForFunction((t) => window.ringcast.digestAt > t - 0.01, fault + seconds)
  }
  const now = await moment(page)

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

test('the command Play until pauses the run when the chosen layer breaks @slow', async ({ page }) => {
  await openMesh(page)
  await grown(page)
  const victim = await clickable(page)
  await runCommand(page, 'Play until Tree breaks')
  await expect(page.getByRole('status').filter({ hasText: 'Runs until Tree breaks' })).toBeVisible()
  await clickNode(page, victim)
  await menuItem(page, 'Switch off')
  await until(page, () => !window.ringcast.playing)
  await expect(page.getByRole('status').filter({ hasText: 'Paused: Tree breaks' })).toBeVisible()
  await until(page, () => window.ringcast.layers.some(({ name, wrong }) => name === 'tree' && wrong > 0))
  await expect(page.getByTestId('repair').getByRole('row', { name: /current step/ })).toBeVisible()
})

test('the time controls stay in place, and each press counts @long', async ({ page }) => {
  const controls = page
    .getByRole('contentinfo', { name: 'Timeline' })
    .locator('button, select, [role=slider]')
  const places = (): Promise<string[]> =>
    controls.evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())))
  const shows = (t: number): Promise<unknown> => looksBack(page, t - 1e-6, t + 1e-6)
  const back = timeButton(page, 'One message back')

  await openMesh(page)
  const atStart = await places()
  expect(atStart).toHaveLength(6)
  await speed(page, 20)
  await until(page, () => window.ringcast.t > 45)
  await speed(page, 1)

  await test.step('J also seeks in an unpaused run, which resumes on returning to the present', async () => {
    await slider(page).press('j')
    await until(page, () => window.ringcast.present !== null && !window.ringcast.replaying)
    await backToNow(page)
    await isNow(page)
    await until(page, () => window.ringcast.playing)
  })
  await slider(page).focus()
  const { t } = await hold(page)
  expect(await page.evaluate(() => window.ringcast.layers.map(({ wrong }) => wrong))).toEqual([0, 0, 0, 0])

  await test.step('J and L seek by ten seconds', async () => {
    for (let i = 0; i < 3; i++) await page.keyboard.press('j')
    await shows(t - 30)
    await runCommand(page, '10 s back')
    await shows(t - 40)
    for (let i = 0; i < t / 10; i++) await page.keyboard.press('j')
    await shows(0)
    await page.keyboard.press('l')
    await shows(10)
    await expect(clock(page)).toHaveText('10.0 s')
    expect(await places()).toEqual(atStart)
  })

  await test.step('the buttons step by one message', async () => {
    const digests: (string | null)[] = []
    for (let i = 0; i < 3; i++) {
      const { digest } = await moment(page)
      await back.click()
      await page.waitForFunction(
        (old) => !window.ringcast.replaying && window.ringcast.digest !== old,
        digest,
      )
      digests.push((await moment(page)).digest)
    }
    await expect(back).toBeFocused()
    const isAt = (digest: unknown) => page.waitForFunction((same) => window.ringcast.digest === same, digest)
    await timeButton(page, 'One message forward').click({ clickCount: 2 })
    await isAt(digests[0])
    await back.click({ clickCount: 2 })
    await isAt(digests[2])
  })

  await test.step('stepping back at the start says that there is no earlier message', async () => {
    await runCommand(page, 'The start')
    await shows(0)
    await back.click()
    await expect(page.getByTestId('notice')).toContainText('There is no earlier message')
  })
})

test('the opened timeline names the layers, and has an overview only when it is zoomed @long', async ({
  page,
}) => {
  await openMesh(page)
  await speed(page, 5)
  await until(page, () => window.ringcast.t > 8)
  await pause(page)
  const timeline = await openTimeline(page)
  await expect(timeline.getByRole('listitem')).toContainText(['Neighbourhood', 'Tree', 'Ring', 'Pub/sub'])
  const overview = timeline.getByText('Whole run')
  await expect(overview).toBeHidden()
  for (let i = 0; i < 5; i++) await slider(page).press('+')
  await expect(overview).toBeVisible()
  await timeline.getByRole('button', { name: 'Reset the zoom' }).click()
  await expect(overview).toBeHidden()
  await layersButton(page).click()
  await expect(timeline.getByRole('list', { name: 'Layers' })).toHaveCount(0)
})
