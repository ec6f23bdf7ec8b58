/** Tests the explanations of why a subscriber missed a publication, and of which message set a variable. */
import type { Page } from '@playwright/test'
import { checkInBothThemes } from './axe.ts'
import { test } from './fixtures.ts'
import { clickNode, expect, openSession, rested, showDetails, speed, until, watcherOf } from './page.ts'
import { explanation, missedMarks, stepCard, whyDetails, whyLink } from './story.ts'
import { clickMark, clock, pause, play, stepTo } from './time.ts'

const LINE = {
  version: 1,
  topology: { kind: 'line', n: 5 },
  radio: { kind: 'ideal', delay_s: 0.05 },
  protocol: { name: 'psvr', params: { root: '0', lease_s: 10, forget_s: 25 } },
  events: [
    { t: 1, do: 'subscribe', node: '4', channel: 'c' },
    { t: 1, do: 'subscribe', node: '1', channel: 'c' },
    { t: 22, do: 'publish', node: '0', channel: 'c' },
    { t: 22.12, do: 'fail-link', link: ['2', '3'] },
  ],
  duration_s: 60,
}

/** Fig. 5 of the PSVR paper. After the cut, d has an old position of b, and sends b no copy at 32.8 s. */
const FIGURE = {
  version: 1,
  topology: { kind: 'builtin', name: 'psvr-fig5' },
  seed: 1,
  radio: { kind: 'ideal', delay_s: 0.4 },
  protocol: { name: 'psvr', params: { root: 'r', shortcuts: 'non-tree', lease_s: 4, forget_s: 12 } },
  events: [
    { t: 1, do: 'subscribe', node: 'a', channel: 'news' },
    { t: 1, do: 'subscribe', node: 'b', channel: 'news' },
    { t: 23.8, do: 'fail-link', link: ['e', 'c'] },
    { t: 24, do: 'publish', node: 'd', channel: 'news' },
    { t: 32, do: 'publish', node: 'r', channel: 'news' },
  ],
  duration_s: 120,
}

const currentStep = (page: Page) => explanation(page).locator('[aria-current=step]')

test('Why? explains a missed delivery, and shows the route to another subscriber @slow', async ({ page }) => {
  await openSession(page, LINE)
  // A run that goes on would heal, and the story line would then tell the healing instead of the miss.
  await stepTo(page, 24)
  await expect(whyLink(page)).toHaveText('Why?')
  await whyLink(page).click()

  await test.step('a simple loss shows its moment and no belief', async () => {
    await expect(explanation(page).getByRole('heading')).toHaveText(/4 missed the publication because/)
    await expect(page.getByTestId('why-stopped')).toHaveText('Stopped at a failed link.')
    await expect(explanation(page)).toBeFocused()
    await until(page, () => window.ringcast.present === 24 && window.ringcast.t < 22.2)
    await expect(stepCard(page)).toContainText(/node 2.*node 3/i)
    await expect(page.getByTestId('belief')).toHaveCount(0)
  })

  await test.step('a double click opens Share, whose link leads to the question and the explanation', async () => {
    await page.getByRole('button', { name: 'Share' }).dblclick({ delay: 50 })
    const address = page.getByTestId('share-url')
    const before = await address.inputValue()
    await page.getByLabel('Question about this moment').fill('Where did it stop?')
    await expect(address).not.toHaveValue(before)
    const friend = await page.context().newPage()
    await friend.goto(await address.inputValue())
    await expect(explanation(friend).getByRole('heading')).toHaveText(/4 missed the publication because/)
    await expect(friend.getByTestId('shared-moment')).toHaveText(/^\s*Where did it stop\?\s*$/)
    await friend.keyboard.press('Escape')
    await until(friend, () => window.ringcast.t === 24)
    await expect(friend.getByTestId('status'), 'the question leaves the story visible').toBeVisible()
    await friend.close()
    await page.getByRole('button', { name: 'Share' }).click()
  })

  await test.step('the drawer has the routes and the messages', async () => {
    await expect(await whyDetails(page)).toContainText(
      /Why did 1 of 2 subscribers miss it\?\s*PSVR: node 0 published at\s+22\.00 s\./,
    )
    const rows = page.getByTestId('waterfall').getByRole('listitem')
    await expect(rows).toHaveCount(2)
    await rows.nth(1).getByRole('button', { name: 'node 0 to node 1' }).click()
    await expect(explanation(page)).toContainText(/reached node\s*1 after 0.050 s and 1 hop\./)
    await expect(page.getByTestId('why-stopped')).toBeEmpty()
    await expect(page.getByTestId('why-hop')).toContainText('node 0 → node 1')
    await expect(page.getByTestId('why-hop')).toContainText('this was set by SUB from node 1')

    await page.getByRole('button', { name: 'Messages', exact: true }).click()
    const diagram = page.getByTestId('diagram')
    await expect(diagram.getByRole('listitem')).toHaveText(['node 0', 'node 1', 'node 2', 'node 3'])
    await diagram.focus()
    for (const key of ['ArrowRight', 'ArrowRight']) await page.keyboard.press(key)
    await expect(page.getByTestId('message')).toContainText(
      'PUB node 2 → node 3, after 0.10 s, lost. 2 messages led to it.',
    )
    await page.getByLabel('Messages of').selectOption({ label: 'Neighbourhood, in the second after it' })
    await expect(diagram.getByRole('listitem')).toHaveCount(5)
  })

  await test.step('a question has the token of the owner, and is withdrawn when it is replaced', async () => {
    const choice = page.getByLabel('Messages of')
    await choice.selectOption({ index: 0 })
    await page.route('**/layers/*/messages?*', () => undefined)
    const asked = page.waitForRequest('**/layers/*/messages?*')
    await choice.selectOption({ index: 1 })
    const question = await asked
    expect(question.headers()['ringcast-token']).toBeTruthy()
    const withdrawn = page.waitForEvent('requestfailed', (request) => request === question)
    await choice.selectOption({ index: 0 })
    await withdrawn
  })

  await test.step('Esc returns to the paused present', async () => {
    await page.keyboard.press('Escape')
    await expect(explanation(page)).toHaveCount(0)
    await expect(page.locator('main [data-picture]').first()).toBeFocused()
    await until(page, () => window.ringcast.t === 24 && window.ringcast.present === null)
    expect(await page.evaluate(() => window.ringcast.playing)).toBe(false)
    await rested(page)
  })

  // Its mark on the timeline asks the same.
  await clickMark(page, 22)
  await expect(explanation(page).getByRole('heading')).toHaveText(/4 missed/)
})

test('Why? rewinds the stage to a wrong belief, and leaves the run as it was @slow', async ({ page }) => {
  await openSession(page, FIGURE)
  await stepTo(page, 35)
  await play(page)
  await missedMarks(page)
    .and(page.getByRole('button', { name: /^Node b/ }))
    .click()
  const commands = await page.evaluate(() => window.ringcast.commands)

  await test.step('the card shows the belief beside the truth', async () => {
    await expect(explanation(page).getByRole('heading')).toHaveText(
      /^b missed the publication .*the link e–c failed/,
    )
    await expect(clock(page)).toHaveText('32.8 s')
    await expect(page.getByTestId('belief')).toHaveText(/d believed\s*b is at p1.*In truth\s*b belongs at p7/)
    await checkInBothThemes(page, 'Why?')
  })

  await test.step('the arrow keys, the story line and the timeline change the step', async () => {
    const deciding = (await currentStep(page).textContent())!
    await page.keyboard.press('ArrowRight')
    await until(page, () => window.ringcast.t > 33)
    await page.keyboard.press('ArrowLeft')
    await expect(currentStep(page)).toHaveText(deciding)
    await page.getByTestId('step-marks').getByText('1').click()
    await expect(clock(page)).toHaveText('23.8 s')
    await explanation(page).getByRole('button', { name: deciding }).click()
    await expect(clock(page)).toHaveText('32.8 s')
  })

  await test.step('a watcher gets the explanation, and does not move the clock', async () => {
    const watcher = await watcherOf(page)
    await clickMark(watcher, 24)
    await expect(stepCard(watcher)).toContainText('Only the owner can rewind this run')
    await expect(clock(watcher)).toHaveText('32.8 s')
    await watcher.close()
  })

  await test.step('no key changes the run, and Back resumes it even after a reload', async () => {
    await clickNode(page, 'c')
    await page.keyboard.press('f')
    await page.keyboard.press('b')
    await expect(page.getByText('Press Esc to return to the present')).toBeVisible()
    await page.reload()
    await expect(page.getByTestId('belief')).toBeVisible()
    await page.goBack()
    await expect(explanation(page)).toHaveCount(0)
    await until(page, () => window.ringcast.present === null && window.ringcast.playing)
    expect(await page.evaluate(() => window.ringcast.t)).toBeGreaterThanOrEqual(35)
    expect(await page.evaluate(() => window.ringcast.commands)).toEqual(commands)
    await expect(page.getByText('other branch')).toHaveCount(0)
  })
})

test('the drawer tells which message set a variable and a routing entry of a node @slow', async ({
  page,
}) => {
  await openSession(page, { ...LINE, events: LINE.events.slice(0, 3) })
  await play(page)
  await speed(page, 10)
  await until(page, () => window.ringcast.t > 22)
  await pause(page)
  await clickNode(page, '2')
  await showDetails(page)
  const origin = page.getByTestId('origin')
  await page.getByRole('button', { name: '1, distance 2: who set this?' }).click()
  await expect(origin).toHaveText(
    /^At \d\.\d s node 2 set this itself, because of BEACON from node 1, sent on a timer/,
  )
  await page.getByRole('button', { name: '1, distance 2: who set this?' }).click()
  await page.getByRole('row').getByRole('button', { name: '4' }).first().click()
  await expect(origin).toHaveText(
    /^At \d\d?\.\d s this was set by SUB from node 3\. Node 4 had begun it, on a timer/,
  )
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('Why? explains a missed delivery, and a tap selects a message in its diagram @long', async ({
    page,
  }) => {
    await openSession(page, LINE)
    await stepTo(page, 24)
    await expect(whyLink(page)).toHaveText('Why?')
    await whyLink(page).tap()
    await expect(stepCard(page)).toContainText(/node 2.*node 3/i)
    const [card, map] = [await stepCard(page).boundingBox(), await page.locator('.pictures').boundingBox()]
    expect(card!.y).toBeGreaterThanOrEqual(map!.y + map!.height)

    await expect(currentStep(page)).toHaveText(/^2/)
    const touch = await page.context().newCDPSession(page)
    for (const [type, x] of [
      ['touchStart', 100],
      ['touchMove', 170],
      ['touchMove', 240],
      ['touchEnd', 0],
    ] as const)
      await touch.send('Input.dispatchTouchEvent', { type, touchPoints: x ? [{ x, y: card!.y + 20 }] : [] })
    await expect(currentStep(page)).toHaveText(/^1/)

    await stepCard(page).getByRole('button', { name: 'Details' }).tap()
    await page.getByRole('button', { name: 'Messages', exact: true }).tap()
    const diagram = page.getByTestId('diagram')
    await diagram.getByRole('img').tap({ position: { x: 14, y: 20 } })
    await expect(page.getByTestId('message')).toContainText('PUB node 0 → node 1')
    const wide = await page.evaluate(() => document.documentElement.scrollWidth)
    expect(wide).toBeLessThanOrEqual(390)
  })
})
