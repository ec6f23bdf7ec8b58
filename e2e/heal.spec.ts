/** Tests that the web UI shows faults and the healing that follows. */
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
import { runCommand } from './palette.ts'
import { expectHealed, status, step, story, undo, verdict } from './story.ts'
import { pause, play } from './time.ts'

test(
  'switching a node off on the map makes layers incorrect, and they heal @long',
  { tag: '@static' },
  async ({ page }) => {
    await page.goto('/')
    await grown(page)
    await pause(page)
    const victim = await clickable(page)
    await switchOff(page, victim)
    await until(page, () => window.ringcast.layers.some((layer) => layer.wrong > 0))
    await expect(step(page)).toContainText('1 of 4')
    await expect(story(page)).toHaveAttribute('data-command', 'fail-node')
    await expect(verdict(page, 'wrong')).toBeVisible()
    await speed(page, 10)
    await play(page)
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
    await undo(page)
    await page.waitForFunction((id) => window.ringcast.node(id)?.alive === true, victim)
  })

  await test.step('corrupting everything is survived', async () => {
    await legitimate(page)
    await pause(page)
    await runCommand(page, 'Corrupt every variable')
    await until(page, () => window.ringcast.layers.every((layer) => layer.wrong > 0))
    await expect(story(page)).toHaveAttribute('data-command', 'corrupt')
    await speed(page, 20)
    await play(page)
    await legitimate(page)
  })

  await test.step('each partition of a split network is judged separately', async () => {
    await pause(page)
    await runCommand(page, 'Partition the network')
    await expect(status(page)).toContainText(/\d+ partitions/)
    await step(page).getByRole('button', { name: 'More' }).click()
    const more = page.getByRole('dialog', { name: 'More about the run' })
    await expect(more).toContainText(/\d+ nodes .* \d+ wrong/)
    await page.keyboard.press('Escape')
    await expect(more).toBeHidden()
    await runCommand(page, 'Restore everything that failed')
    await expect(story(page)).toHaveAttribute('data-command', 'restore-all')
    await expect(status(page)).not.toContainText('partitions')
  })
})
