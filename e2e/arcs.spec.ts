/** Tests the arcs that show a publication's copies outside the ring. */
import type { Page } from '@playwright/test'
import { checkInBothThemes } from './axe.ts'
import { test } from './fixtures.ts'
import { clickNode, expect, openSession, speed, until, watcherOf } from './page.ts'
import { lettersOf, savedSvg } from './saved.ts'
import { caughtUp, drawn } from './pictures.ts'
import { pause, play, stepTo } from './time.ts'

/** Fig. 4 of the PSVR paper with the printed rule, under which n2 gets the publication twice. */
const TWICE = {
  version: 1,
  topology: { kind: 'builtin', name: 'psvr-fig4' },
  radio: { kind: 'ideal', delay_s: 0.4 },
  protocol: { name: 'psvr', params: { root: 'X', lease_s: 10, forget_s: 30, rule: 'as-printed' } },
  events: [
    ...['n2', 'n5', 'n16'].map((node) => ({ t: 24, do: 'subscribe', node, channel: 'news' })),
    { t: 30, do: 'publish', node: 'b', channel: 'news' },
  ],
  duration_s: 3000,
}

/** Returns a point just outside the ring's position 10, which is in the innermost lane of arcs. */
async function belowRing(page: Page): Promise<[number, number]> {
  const { x, y, r } = (await drawn(page, 'overlay'))[10]!
  return [x, y + r + 14]
}

test('arcs explain the copies of a publication, and the cause of a duplicate @long', async ({ page }) => {
  await openSession(page, TWICE)
  await stepTo(page, 33)
  await caughtUp(page)
  const [said, arcs] = [page.getByTestId('arc-said'), page.getByTestId('arcs')]
  const ring = page.locator('[data-picture=overlay]')

  await test.step('the story line names the copy that left its interval', async () => {
    await expect(page.getByTestId('sentence')).toContainText(
      /because the copy from node\s*a to n2 left its interval/,
    )
    await expect(said).toContainText('Node a had to serve only the interval from p3 to p15')
    await expect(arcs).toContainText('The ring shows 6 copies')
    await expect(page.getByTestId('symbols')).toContainText('faint up to its end point')
  })

  await test.step('the pointer and the keyboard choose a copy', async () => {
    await page.mouse.move(...(await belowRing(page)))
    await expect(said).toContainText('to n2 must serve the interval from p19 to its end point p15')
    await expect(page.getByTestId('arc-aloud')).toContainText('Node X at p8, p12 or p14 lies beyond')
    await expect(page.getByText('The shaded nodes hold the interval from p19 to p15.')).toBeVisible()
    await ring.press('e')
    await expect(said).toContainText('to n16 must serve the interval from p15 to its end point p19')
    await checkInBothThemes(page, 'an explained arc')
  })

  await test.step('a saved picture has the arcs', async () => {
    const svg = await savedSvg(page)
    expect(lettersOf(svg)).toContain('nosubscriber,sonodeasendsnocopy')
    expect(svg).toContain('>Virtual ring:</text>')
    expect(svg).not.toMatch(/NaN|undefined/)
  })

  await test.step('a viewer who comes later gets them too', async () => {
    await expect((await watcherOf(page)).getByTestId('arcs')).toContainText('The ring shows 6 copies')
  })
})

test('a click on an arc of a preview keeps the preview @slow', async ({ page }) => {
  await openSession(page, { ...TWICE, events: TWICE.events.slice(0, 3) })
  await speed(page, 20)
  await play(page)
  await until(page, () => window.ringcast.t > 30)
  await pause(page)
  await clickNode(page, 'b')
  await expect(page.getByTestId('arcs')).toContainText('The ring shows 6 copies')
  await page.mouse.click(...(await belowRing(page)))
  await page.mouse.move(0, 0)
  await expect(page.getByTestId('arc-said')).toContainText('from p19 to its end point p15')
  expect(await page.evaluate(() => window.ringcast.selected)).toBe('b')
})
