/** Tests the web UI on a phone with a touch screen. */
import { readFileSync } from 'node:fs'
import { test } from './fixtures.ts'
import { card, clickable, expect, grown, live, node, openSession, rested, setupPanel, until } from './page.ts'
import { fromMenu } from './setup.ts'
import { expectPane, paneSwitch, showPane } from './stage.ts'
import { story } from './story.ts'
import { swipe } from './touch.ts'

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

test('on a phone a tap opens a card with the actions @slow', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto('/')
  await live(page)
  await grown(page)
  await expectPane(page, 'both')
  await showPane(page, 'network')
  const victim = await clickable(page)
  const { screen } = await node(page, victim)
  await page.touchscreen.tap(screen?.x ?? 0, screen?.y ?? 0)
  const fail = page.getByRole('menuitem', { name: 'Switch off', exact: true })
  await expect(fail).toBeVisible()
  await expect(card(page).getByRole('menuitem', { name: 'Details' })).toBeVisible()
  await expect(card(page).getByRole('menuitem', { name: 'Publish' })).toBeInViewport({ ratio: 1 })
  expect((await fail.boundingBox())?.height).toBeGreaterThanOrEqual(44)
  await fail.tap()
  await page.waitForFunction(() => window.ringcast.nodes().some((id) => !window.ringcast.node(id)?.alive))

  await expect(page.getByRole('contentinfo').getByTestId('pane-switch')).toBeVisible()
  await paneSwitch(page).selectOption('overlay')
  await expect(page.getByRole('region', { name: 'Virtual ring' })).toBeVisible()
  await paneSwitch(page).selectOption('network')
  await expect(page.getByRole('region', { name: 'Network' })).toBeVisible()
  await fromMenu(page, 'Events')
  await expect(page.getByTestId('log').getByText(/fail/i).first()).toBeVisible()
  await fromMenu(page, 'Set up a run')
  await expect(setupPanel(page)).toBeVisible()
})

test('nothing on the phone page sticks out to the side @long', async ({ page }) => {
  await page.goto('/')
  await live(page)
  const wide = await page.evaluate(() =>
    [...document.querySelectorAll('*')]
      .filter((el) => !el.closest('[data-picture], .plot') && el.getBoundingClientRect().right > 390.5)
      .map((el) => `${el.tagName} ${el.className.toString()}`),
  )
  expect(wide).toEqual([])
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
})

test('a finger drags a client to another router, and nothing covers the corner of a lattice @long', async ({
  page,
}) => {
  const file = new URL('../backend/examples/hash-brokers.json', import.meta.url)
  await openSession(page, (JSON.parse(readFileSync(file, 'utf8')) as { scenario: object }).scenario)
  await rested(page)
  const clock = await story(page).boundingBox()
  const corner = (await node(page, 'r0-0')).screen
  expect(corner?.y).toBeGreaterThan((clock?.y ?? 0) + (clock?.height ?? 0))

  const [client, router] = [(await node(page, 'c0')).screen, (await node(page, 'r3-1')).screen]
  if (!client || !router) throw new Error('nodes are not on the screen')
  await swipe(page, client, router)
  await until(page, () => window.ringcast.commands.filter((name) => name === 'attach').length === 2)
  await until(page, () => {
    const [a, b] = [window.ringcast.node('c0')?.screen, window.ringcast.node('r3-1')?.screen]
    return !!a && !!b && Math.hypot(a.x - b.x, a.y - b.y) < 40
  })
})
