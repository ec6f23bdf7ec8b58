import { expectHealed } from './story.ts'
import { test } from './fixtures.ts'
import {
  clickNode,
  clickable,
  expect,
  grown,
  legitimate,
  menuItem,
  node,
  openMesh,
  speed,
  switchOff,
  until,
} from './page.ts'

test(
  'a router killed on the canvas turns layers wrong, and they heal @slow',
  { tag: '@static' },
  async ({ page }) => {
    await page.goto('/')
    await grown(page)
    const victim = await clickable(page)
    await switchOff(page, victim)
    await until(page, () => window.ringcast.layers.some((layer) => layer.wrong > 0))
    await expect(page.getByTestId('stopwatch')).toContainText('Healing')
    await expect(page.getByTestId('stopwatch')).toContainText('failed')
    await speed(page, 10)
    await legitimate(page)
    await expectHealed(page)
    expect((await node(page, victim)).alive).toBe(false)

    await clickNode(page, victim)
    await menuItem(page, 'Switch on')
    await page.waitForFunction((id) => window.ringcast.node(id)?.alive === true, victim)
    await legitimate(page)
  },
)

test('a fault is undone, corruption is survived, and partitions are judged separately @slow', async ({
  page,
}) => {
  await openMesh(page)
  await grown(page)

  await test.step('undo takes the fault back', async () => {
    const victim = await clickable(page)
    await switchOff(page, victim)
    await page.getByRole('button', { name: 'Undo' }).click()
    await page.waitForFunction((id) => window.ringcast.node(id)?.alive === true, victim)
    await page.keyboard.press('Escape') // the inspector lists partitions only while nothing is selected
  })

  await test.step('corrupting everything is survived', async () => {
    await legitimate(page)
    await page.getByRole('button', { name: 'Act', exact: true }).click()
    await page.getByRole('button', { name: 'Corrupt every variable' }).click()
    await until(page, () => window.ringcast.layers.every((layer) => layer.wrong > 0))
    await expect(page.getByTestId('stopwatch')).toContainText('every node was corrupted')
    await speed(page, 20)
    await legitimate(page)
  })

  await test.step('a cut network is judged part by part', async () => {
    await speed(page, 1)
    await page.getByRole('button', { name: 'Act', exact: true }).click()
    await page.getByRole('button', { name: 'Partition the network' }).click()
    const parts = page.getByRole('list', { name: 'Partitions of the network' })
    await expect(parts.getByRole('listitem').first()).toBeVisible()
    await page.getByRole('button', { name: 'Act', exact: true }).click()
    await page.getByRole('button', { name: 'Restore everything that failed' }).click()
    await expect(parts).toBeHidden()
  })
})
