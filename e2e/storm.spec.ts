/** Tests fault storms, bursts of loss and automatic traffic. */
import { test } from './fixtures.ts'
import {
  conditions,
  expect,
  legitimate,
  live,
  MESH,
  newRun,
  openCondition,
  openLeipzig,
  openMesh,
  openScenario,
  openSession,
  showView,
  speed,
  until,
} from './page.ts'
import { openForm, runCommand } from './palette.ts'
import { entry } from './setup.ts'
import { story, undo } from './story.ts'
import { openTimeline, play } from './time.ts'

test('a seeded fault storm logs each fault, heals, and is undone in one step @slow', async ({ page }) => {
  await openLeipzig(page)
  await speed(page, 10)
  await legitimate(page)
  await runCommand(page, 'Play until Neighbourhood breaks') // so that the damage is seen before it has healed
  await showView(page, 'Events')
  const menu = await openForm(page, 'Start a fault storm')
  await menu.getByRole('button', { name: 'Gentle' }).click()
  await expect(menu).toContainText('link flaps')
  await menu.getByLabel('Seconds', { exact: true }).fill('4')
  const seed = menu.getByLabel('Seed', { exact: true })
  const drawn = await seed.inputValue()
  await menu.getByRole('button', { name: 'Another seed' }).click()
  await expect(seed).not.toHaveValue(drawn)
  await seed.fill('42')
  await menu.getByRole('button', { name: 'Start the storm' }).click()
  await until(page, () => window.ringcast.commands.includes('storm') && !window.ringcast.playing)
  const log = page.getByTestId('log')
  await until(page, () => window.ringcast.layers.some((layer) => layer.wrong > 0))
  await expect(story(page)).toHaveAttribute('data-phase', 'healing')
  await speed(page, 1)
  await play(page)
  await expect(log.getByText(/ – .* fails$/).first()).toBeVisible()
  await expect(log.getByText(/ – .* works again$/).first()).toBeVisible()

  await speed(page, 20)
  await legitimate(page)
  await until(page, () => window.ringcast.recovery?.seconds.every((s) => s !== null) === true)
  await openTimeline(page)
  await expect(page.getByTestId('stabilised').first()).toBeVisible()

  await undo(page)
  await until(page, () => !window.ringcast.commands.includes('storm'))
})

test('a burst of loss drops messages, and its end is logged @long', async ({ page }) => {
  await page.goto('/')
  await live(page)
  const menu = await openForm(page, 'Lose messages for a while')
  await menu.getByLabel('Share of messages lost, in per cent').fill('60')
  await menu.getByLabel(/^Duration in seconds/).fill('2')
  await menu.getByRole('button', { name: 'Set' }).click()
  await until(page, () => (window.ringcast.dropped['loss'] ?? 0) > 0)
  await showView(page, 'Events')
  await expect(page.getByTestId('log').getByText('a loss burst is over')).toBeVisible()
})

test('automatic traffic shows its delivery ratio, which falls when all messages are lost @long', async ({
  page,
}) => {
  await openMesh(page)
  const panel = await openCondition(page, 'Traffic')
  await entry(page, 'Automatic').click()
  await panel.getByLabel('Publishers', { exact: true }).fill('3')
  await panel.getByLabel('Subscribers: number, share or ids').selectOption('nodes')
  await panel.getByLabel('Subscribers', { exact: true }).fill('12')
  await panel.getByLabel(/^Rate/).fill('0.5')
  await expect(panel).toContainText('3 of 17 nodes publish and 12 subscribe: about 90 publications a minute')
  const before = await newRun(page, () => panel.getByRole('button', { name: 'Start a new run' }).click())
  await expect(conditions(page)).toContainText('traffic')
  await speed(page, 20)
  await until(page, () => (window.ringcast.delivery?.publications ?? 0) > 5, 60_000)
  await openTimeline(page)
  await expect(page.getByTestId('delivery')).toContainText(/\d (%|of \d)/)

  const menu = await openForm(page, 'Lose messages for a while')
  await menu.getByLabel('Share of messages lost, in per cent').fill('100')
  await menu.getByLabel(/^Duration in seconds/).fill('')
  await menu.getByRole('button', { name: 'Set' }).click()
  await until(page, () => window.ringcast.commands.includes('set-loss'))
  const share = (): Promise<number> =>
    page.evaluate(() => {
      const now = window.ringcast.delivery
      return now ? now.reached / now.expected : 1
    })
  await expect.poll(share, { timeout: 40_000 }).toBeLessThan(0.6)

  // The command first, then the traffic.
  await runCommand(page, 'Undo')
  await until(page, () => !window.ringcast.commands.includes('set-loss'))
  await runCommand(page, 'Undo')
  await page.waitForFunction((id) => window.ringcast.live && window.ringcast.session === id, before)
  await expect(conditions(page)).not.toContainText('traffic')
})

test('a small network lists its first events once, and all its nodes can subscribe @long', async ({
  page,
}) => {
  await openSession(page, MESH)
  await openScenario(page, {
    version: 1,
    topology: { kind: 'line', n: 2 },
    protocol: { name: 'flooding' },
    events: [0, 2].map((t) => ({ t, do: 'subscribe', node: '0', channel: t ? 'later' : 'first' })),
    duration_s: 60,
  })
  await showView(page, 'Events')
  const lines = page.getByTestId('log').getByRole('listitem')
  await expect(lines.filter({ hasText: /subscribes.*later/ })).toHaveCount(1)
  await expect(lines.filter({ hasText: /subscribes.*first/ })).toHaveCount(1)
  const form = await openForm(page, 'Subscribe nodes at random')
  await expect(form.getByLabel('How many nodes')).toHaveValue('2')
  await form.getByRole('button', { name: 'Subscribe', exact: true }).click()
  await until(page, () => window.ringcast.node('1')?.subscriber === true)
})
