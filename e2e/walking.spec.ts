import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { conditions, expect, live, newRun, node, openCondition, openMesh, speed, until } from './page.ts'
import { runCommand } from './palette.ts'
import { openExample as openInLearn } from './setup.ts'
import { status, story } from './story.ts'

const MOVING = 'The layers are not checked while nodes move.'

async function openExample(page: Page, title: string): Promise<void> {
  await page.goto('/')
  await live(page)
  await openInLearn(page, title)
  await speed(page, 10)
}

test('a subscriber walks out of reach and gets what it missed @slow', async ({ page }) => {
  await openExample(page, 'A walk out of reach')
  await expect(page.getByRole('region', { name: 'Brokers over time' })).toBeVisible()
  await until(page, () => window.ringcast.node('s')?.broker === 'b2')
  const before = await node(page, 's')
  await until(page, () => (window.ringcast.node('b2')?.kept ?? 0) >= 5)
  const away = await node(page, 's')
  expect(away.broker).toBeNull()
  expect(away.screen?.x).toBeGreaterThan((before.screen?.x ?? 0) + 50)
  await expect(status(page)).toContainText(MOVING)
  await until(page, () => window.ringcast.node('s')?.broker === 'b5')
  await until(page, () => window.ringcast.nodes().every((id) => window.ringcast.node(id)?.kept === 0))
  await until(page, () => window.ringcast.publications.slice(0, 10).every(({ delivered }) => delivered === 2))
})

test('everybody who walks can be stopped, to watch the protocol settle @slow', async ({ page }) => {
  await openExample(page, 'PSVR on mobile nodes')
  await until(page, () => window.ringcast.t > 5)
  await expect(status(page)).toContainText(MOVING)
  await runCommand(page, 'Stop all mobile nodes')
  await until(page, () => window.ringcast.phase === 'legitimate', 60_000)
  await speed(page, 1)
  await expect(story(page)).toContainText(/stopped all mobile nodes|All \d+ nodes are correct/)
  const where = (await node(page, '3')).screen
  const t = await page.evaluate(() => window.ringcast.t)
  await page.waitForFunction((since) => window.ringcast.t > since + 2, t)
  expect((await node(page, '3')).screen).toEqual(where)

  await runCommand(page, 'Let mobile nodes move')
  await until(page, () => window.ringcast.phase === 'unjudged')
  await page.waitForFunction((x) => window.ringcast.node('3')?.screen?.x !== x, where?.x)
})

test.describe('the form', () => {
  test.use({ expectedErrors: [/api\/mobility/] })

  test('a form lets nodes walk, and one takes recorded movements @slow', async ({ page }) => {
    await openMesh(page)
    const panel = await openCondition(page, 'Movement')
    await panel.getByRole('button', { name: /Random waypoint/ }).click()
    await expect(panel.getByText('its nodes cannot move')).toBeVisible()
    await panel.getByLabel(/^Speed/).first().fill('-1') // prettier-ignore
    await expect(panel.getByRole('button', { name: 'Start a new run' })).toBeDisabled()
    await panel.getByLabel(/^Speed/).first().fill('4') // prettier-ignore
    await newRun(page, () => panel.getByRole('button', { name: 'Start a new run' }).click())
    const before = await node(page, '0')
    await page.waitForFunction((x) => window.ringcast.node('0')?.screen?.x !== x, before.screen?.x)
    await expect(status(page)).toContainText(MOVING)

    await expect(conditions(page)).toContainText('nodes move')
    await openCondition(page, 'Movement')
    await panel.getByRole('button', { name: /Recorded paths/ }).click()
    const send = (text: string): Promise<void> =>
      page.getByTestId('movements').setInputFiles({
        name: 'walk.movements',
        mimeType: 'text/plain',
        buffer: Buffer.from(text),
      })
    await send('0 10 10 5 20 20\n0 30 10 2')
    await expect(panel.getByRole('alert')).toContainText('line 2')
    await send('0 10 10 50 20 80\n0 30 10\n0 50 10')
    await expect(panel.getByText('3 nodes for 50 seconds')).toBeVisible()
    await panel.getByLabel(/^Radio range/).fill('25')
    await newRun(page, () => panel.getByRole('button', { name: 'Start a new run' }).click())
    expect(await page.evaluate(() => window.ringcast.nodes())).toHaveLength(3)
  })
})
