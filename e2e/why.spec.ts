/** Tests the explanations of why a subscriber missed a publication, and of which message set a variable. */
import type { Locator } from '@playwright/test'
import { test } from './fixtures.ts'
import { clickNode, expect, openSession, rested, showDetails, speed, until } from './page.ts'
import { whyLink } from './story.ts'
import { clickMark, pause, play, stepTo } from './time.ts'

const LINE = {
  version: 1,
  topology: { kind: 'line', n: 5 },
  radio: { kind: 'ideal', delay_s: 0.05 },
  protocol: { name: 'psvr', params: { root: '0' } },
  events: [
    { t: 1, do: 'subscribe', node: '4', channel: 'c' },
    { t: 1, do: 'subscribe', node: '1', channel: 'c' },
    { t: 22, do: 'publish', node: '0', channel: 'c' },
    { t: 22.12, do: 'fail-link', link: ['2', '3'] },
  ],
  duration_s: 60,
}

/** Counts the opaque pixels in one column of the map. `share` is the column's position, 0 … 1. */
const lineWidthAt = (answer: Locator, share: number): Promise<number> =>
  answer.locator('.map canvas').evaluate((canvas: HTMLCanvasElement, at) => {
    const { data } = canvas.getContext('2d')!.getImageData(at * canvas.width, 0, 1, canvas.height)
    return data.filter((value, k) => k % 4 === 3 && value === 255).length
  }, share)

test('Why? explains a missed delivery, and shows the route to another subscriber', async ({ page }) => {
  await openSession(page, LINE)
  // A run that goes on would heal, and the story line would then tell the healing instead of the miss.
  await stepTo(page, 24)
  await expect(whyLink(page)).toHaveText('Why?')
  await whyLink(page).click()

  const answer = page.getByTestId('why')
  await expect(answer.getByRole('heading')).toHaveText('Why did 1 of 2 miss it?')
  await expect(answer).toBeFocused()
  await expect(answer.getByLabel('Subscribers that missed it')).toContainText(
    'Node 2 sent it to node 3. The link had failed.',
  )
  // The lost hop from 2 to 3 is highlighted, so it is wider than the route before it.
  await expect.poll(() => lineWidthAt(answer, 0.56)).toBeGreaterThanOrEqual(5)
  expect(await lineWidthAt(answer, 0.44)).toBeLessThanOrEqual(3)

  const rows = page.getByTestId('waterfall').getByRole('listitem')
  await expect(rows).toHaveCount(2)
  await rows.nth(1).getByRole('button', { name: '0 to 1' }).click()
  await expect(page.getByTestId('why-hop')).toContainText('0 → 1')
  await expect(page.getByTestId('why-hop')).toContainText('this was set by SUB from node 1')

  await page.getByRole('button', { name: 'Messages', exact: true }).click()
  const diagram = page.getByTestId('diagram')
  await expect(diagram.getByRole('listitem')).toHaveText(['0', '1', '2', '3'])
  await diagram.focus()
  for (const key of ['ArrowRight', 'ArrowRight']) await page.keyboard.press(key)
  await expect(page.getByTestId('message')).toContainText(
    'PUB 2 → 3, after 0.10 s, lost. 2 messages led to it.',
  )
  await page.getByLabel('Messages of').selectOption({ label: 'Neighbourhood, in the second after it' })
  await expect(diagram.getByRole('listitem')).toHaveCount(5)

  await page.keyboard.press('Escape')
  await expect(answer).toHaveCount(0)
  await expect(page.locator('main [data-picture]').first()).toBeFocused()
  await until(page, () => window.ringcast.live)
  await rested(page)

  // Its mark on the timeline asks the same.
  await clickMark(page, 22)
  await expect(answer.getByRole('heading')).toHaveText('Why did 1 of 2 miss it?')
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
    /^At 00:0\d\.\d node 2 set this itself, because of BEACON from node 1, sent on a timer/,
  )
  await page.getByRole('button', { name: '1, distance 2: who set this?' }).click()
  await page.getByRole('row').getByRole('button', { name: '4' }).first().click()
  await expect(origin).toHaveText(
    /^At 00:\d\d\.\d this was set by SUB from node 3\. Node 4 had begun it, on a timer/,
  )
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('Why? explains a missed delivery, and a tap selects a message in its diagram @slow', async ({
    page,
  }) => {
    await openSession(page, LINE)
    await stepTo(page, 24)
    await expect(whyLink(page)).toHaveText('Why?')
    await whyLink(page).tap()
    await expect(page.getByLabel('Subscribers that missed it')).toContainText(
      'Node 2 sent it to node 3. The link had failed.',
    )
    await page.getByRole('button', { name: 'Messages', exact: true }).tap()
    const diagram = page.getByTestId('diagram')
    await diagram.getByRole('img').tap({ position: { x: 14, y: 20 } })
    await expect(page.getByTestId('message')).toContainText('PUB 0 → 1')
    const wide = await page.evaluate(() => document.documentElement.scrollWidth)
    expect(wide).toBeLessThanOrEqual(390)
  })
})
