/** Tests the chart of a repair: its steps, its publications and its timers. */
import type { Locator, Page } from '@playwright/test'
import { checkInBothThemes } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { newRun, openSession, setupPanel, speed, until } from './page.ts'
import { explanation, step } from './story.ts'
import { pause, play, slider } from './time.ts'

/** After this cut, PSVR heals in 30.4 s, and PSVR 2 in 4.3 s. */
const CUT = {
  version: 1,
  seed: 7,
  topology: { kind: 'geometric', n: 18, mean_degree: 4 },
  protocol: { name: 'psvr', params: { lease_s: 10, forget_s: 25 } },
  duration_s: 600,
  events: [
    ...['8', '9', '12', '16', '10'].map((node) => ({ t: 0, do: 'subscribe', node, channel: 'news' })),
    { t: 60, do: 'fail-link', link: ['3', '4'] },
    ...[61, 65, 81].map((t) => ({ t, do: 'publish', node: '15', channel: 'news' })),
  ],
}

const chart = (page: Page): Locator => page.getByTestId('repair')

/** Simulates the run beyond its repair, and pauses it. */
async function simulate(page: Page): Promise<void> {
  await speed(page, 50)
  await play(page)
  await until(page, () => window.ringcast.t > 100)
  await pause(page)
}

/** Goes back to a multiple of ten seconds. */
async function rewindTo(page: Page, t: number): Promise<void> {
  await slider(page).press('Home')
  for (let k = 0; k < t / 10; k++) await page.keyboard.press('l')
  await page.waitForFunction((at) => window.ringcast.t === at && !window.ringcast.replaying, t)
}

test('the chart shows where the healing time goes, and leads to Why? and to the timers @slow', async ({
  page,
}) => {
  const tip = page.getByRole('tooltip')
  const totals = chart(page).getByTestId('total')
  const leases = chart(page).getByRole('button', { name: 'leases every 10 s, entries expire after 25 s' })
  await openSession(page, CUT)
  await simulate(page)

  await test.step('the steps add up to the healing time, and follow the time shown', async () => {
    await expect(totals).toHaveText(['3.6 s', '0.9 s', '3.1 s', '22.8 s'])
    await rewindTo(page, 50)
    await expect(chart(page)).toHaveCount(0)
    await rewindTo(page, 70)
    await expect(totals).toHaveText(['3.6 s', '0.9 s', '3.1 s', '2.4 s so far'])
    await expect(chart(page).getByRole('row', { name: /current step/ })).toContainText('Update the routes')
    await expect(chart(page).getByTestId('misses')).toHaveText('9 deliveries missed')
  })

  await test.step('a publication explains itself, and the keyboard opens Why?', async () => {
    await chart(page)
      .getByRole('button', { name: /^Publication 1.0 s/ })
      .focus()
    await expect(tip).toContainText('4 of 5 reachable subscribers missed it')
    await checkInBothThemes(page, 'the chart of a repair')
    await page.keyboard.press('ArrowRight')
    await expect(tip).toContainText('5.0 s after the fault')
    await page.keyboard.press('Enter')
    await expect(explanation(page).getByRole('heading')).toContainText('missed')
    await page.keyboard.press('Escape')
  })

  await test.step('on a phone, the name of the current step shows its timers on request', async () => {
    await page.setViewportSize({ width: 390, height: 844 })
    await expect(chart(page).getByTestId('timers')).toHaveText(['Pub/sub'])
    await chart(page).getByTestId('timers').focus()
    await expect(tip).toContainText('Leases every 10 s')
    await page.setViewportSize({ width: 1440, height: 900 })
    await expect(chart(page).getByTestId('timers')).toHaveCount(4)
  })

  await test.step('a low screen has the chart in a panel, which closes when its timers are opened', async () => {
    await page.setViewportSize({ width: 844, height: 390 })
    await expect(chart(page)).toHaveCount(0)
    await step(page).getByRole('button', { name: 'More' }).click()
    await expect(totals).toHaveCount(4)
    await chart(page).getByTestId('timers').click()
    await expect(chart(page)).toHaveCount(0)
    await expect(setupPanel(page)).toBeVisible()
    await page.keyboard.press('Escape')
    await page.setViewportSize({ width: 1440, height: 900 })
  })

  await test.step('the timers open together, and a new run has their new values', async () => {
    await leases.hover()
    await expect(tip).toContainText(/Leases every 10 s: .+Entries expire after 25 s: ./)
    await leases.click()
    const fields = setupPanel(page)
      .getByRole('group', { name: /Update the routes/ })
      .getByRole('spinbutton')
    await expect(fields).toHaveCount(2)
    await expect(fields.first()).toBeFocused()
    await expect(fields.last()).toBeInViewport()
    await fields.first().fill('5')
    await fields.last().fill('12.5')
    await newRun(page, () => setupPanel(page).getByRole('button', { name: 'Start a new run' }).click())
    await speed(page, 50)
    await expect(chart(page)).toContainText('leases every 5 s, entries expire after 12.5 s')
  })

  await test.step('compared runs share one time scale', async () => {
    await newRun(page, () => openSession(page, { ...CUT, compare: [{ protocol: { name: 'psvr2' } }] }))
    await simulate(page)
    await expect(chart(page).last().getByTestId('total').last()).toHaveText('0.0 s')
    await expect(chart(page).locator('[data-span="40"]')).toHaveCount(2)
  })
})
