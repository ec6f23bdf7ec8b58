/** Tests clients that attach to routers and subscribe by attributes. */
import { readFileSync } from 'node:fs'
import { test } from './fixtures.ts'
import {
  MESH,
  clickNode,
  expect,
  menuItem,
  node,
  openScenario,
  openSession,
  rested,
  showDetails,
  showView,
  speed,
  until,
} from './page.ts'

const { scenario } = JSON.parse(
  readFileSync(new URL('../backend/examples/hash-brokers.json', import.meta.url), 'utf8'),
) as { scenario: Record<string, unknown> }

test('a client subscribes by attributes and changes its router @slow', async ({ page }) => {
  await openSession(page, MESH)
  await openScenario(page, scenario)
  await clickNode(page, 'c0')
  const details = await showDetails(page)
  await details.getByLabel('Content').selectOption('Other attributes…')
  await details.getByLabel(/^Attributes/).fill('room 3, temp 10–16')
  await details.getByLabel(/^Attributes/).press('Enter')
  await menuItem(page, 'Subscribe')
  await until(page, () => window.ringcast.node('c0')?.subscriber === true)

  await rested(page)
  const [client, router] = [await node(page, 'c0'), await node(page, 'r2-2')]
  if (!client.screen || !router.screen) throw new Error('nodes are not on the screen')
  await page.mouse.move(client.screen.x, client.screen.y)
  await page.mouse.down()
  await page.mouse.move(router.screen.x + 3, router.screen.y, { steps: 4 })
  await page.mouse.up()
  await until(page, () => window.ringcast.commands.filter((name) => name === 'attach').length === 2)
  await rested(page)
  expect((await node(page, 'c0')).screen).not.toEqual(client.screen)

  await speed(page, 20)
  await until(page, () => window.ringcast.publications.length === 3, 60_000)
  await showView(page, 'Totals')
  await expect(page.getByTestId('sent').filter({ hasText: 'PUB' })).toHaveText(/PUB\s*\d+\s*\d+\s*\d+/)
})
