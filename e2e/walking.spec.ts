/** Tests runs with mobile nodes. */
import { test } from './fixtures.ts'
import { conditions, expect, newRun, node, openCondition, openMesh, rested, speed, until } from './page.ts'
import { runCommand } from './palette.ts'
import { caughtUp, openExampleFile } from './pictures.ts'
import { story, verdict } from './story.ts'
import { play, stepTo } from './time.ts'

test('a mobile subscriber leaves radio range, and later gets the publications that it missed @slow', async ({
  page,
}) => {
  await openExampleFile(page, 'out-of-reach', { duration_s: 90 })
  await expect(page.getByRole('region', { name: 'Brokers over time' })).toBeVisible()
  await stepTo(page, 20)
  await caughtUp(page)
  await rested(page)
  const before = await node(page, 's')
  expect(before.broker).toBe('b2')
  await stepTo(page, 50)
  await caughtUp(page)
  await rested(page)
  const away = await node(page, 's')
  expect(away.broker).toBeNull()
  expect((await node(page, 'b2')).kept).toBeGreaterThanOrEqual(5)
  expect(away.screen?.x).toBeGreaterThan((before.screen?.x ?? 0) + 50)
  await expect(story(page)).toHaveAttribute('data-topic', 'moving')
  await speed(page, 10)
  await play(page)
  await until(page, () => window.ringcast.node('s')?.broker === 'b5')
  await until(page, () => window.ringcast.nodes().every((id) => window.ringcast.node(id)?.kept === 0))
  await until(page, () => window.ringcast.publications.slice(0, 10).every(({ delivered }) => delivered === 2))
})

test('stopping all mobile nodes lets the protocol become legitimate, and they can move again @long', async ({
  page,
}) => {
  // Without the example's own commands, which would stop and release the nodes at times of their own.
  await openExampleFile(page, 'psvr-walk', { events: [] })
  await stepTo(page, 6)
  await expect(story(page)).toHaveAttribute('data-topic', 'moving')
  await runCommand(page, 'Stop all mobile nodes')
  await expect(story(page)).toHaveAttribute('data-command', 'halt')
  await speed(page, 10)
  await play(page)
  await until(page, () => window.ringcast.phase === 'legitimate', 60_000)
  await expect(verdict(page, 'correct')).toContainText(/[\d.]+ s/)
  await speed(page, 1)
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

  test('the Movement section starts runs with random waypoints and with recorded paths @long', async ({
    page,
  }) => {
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
    await expect(story(page)).toHaveAttribute('data-topic', 'moving')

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
