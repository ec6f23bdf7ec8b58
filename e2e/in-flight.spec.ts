/** Tests the list of messages in flight, and the lesson in which a student reorders two messages. */
import type { Locator, Page } from '@playwright/test'
import { codeField } from './editor.ts'
import { test } from './fixtures.ts'
import { MESH, clickNode, expect, newRun, openSession, rested, showView, until, watcherOf } from './page.ts'
import { runCommand } from './palette.ts'
import { goTo, seePsvr } from './setup.ts'
import { sentence } from './story.ts'
import { timeButton } from './time.ts'
import { expectUncovered } from './uncovered.ts'

/** Node 1 broadcasts two publications to the nodes 0 and 2. */
const LINE = {
  version: 1,
  topology: { kind: 'line', n: 3 },
  radio: { kind: 'ideal', delay_s: 0.5 },
  protocol: { name: 'flooding' },
  events: [
    { t: 1, do: 'subscribe', node: '2', channel: 'c' },
    { t: 5, do: 'publish', node: '1', channel: 'c' },
    { t: 5.25, do: 'publish', node: '1', channel: 'c' },
  ],
  duration_s: 600,
}

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true })
const list = (page: Page): Locator => page.getByRole('region', { name: 'Messages in flight' })
const rows = (page: Page): Locator => list(page).getByRole('listitem')

/** Opens the scenario and the list, and steps forward until both publications are in flight. */
async function pauseAtBoth(page: Page, scenario: object = LINE): Promise<void> {
  await openSession(page, scenario)
  await showView(page, 'In flight')
  await expect(list(page)).toContainText('message is in flight')
  for (const count of [2, 4]) {
    await timeButton(page, 'One message forward').click()
    await expect(rows(page)).toHaveCount(count)
  }
}

test('a student holds, drops and delivers single copies, and undoes that @slow', async ({ page }) => {
  await pauseAtBoth(page)
  await rested(page)
  const first = rows(page).filter({ has: button(page, 'Hold PUB from node 1 to node 2') })
  await first.hover()
  await expect
    .poll(async () => {
      const ring = (await page.getByTestId('flight-marker').locator('.ring').boundingBox())!
      return page.evaluate(
        ([x, y]) => {
          const [from, to] = ['1', '2'].map((id) => window.ringcast.node(id)!.screen!)
          return Math.hypot(x - (from!.x + to!.x) / 2, y - (from!.y + to!.y) / 2)
        },
        [ring.x + ring.width / 2, ring.y + ring.height / 2] as const,
      )
    })
    .toBeLessThan(2)

  await button(page, 'Hold PUB from node 1 to node 2').click()
  await expect(rows(page).last()).toContainText('held, in 1.25 s')
  await button(page, 'Drop PUB from node 1 to node 0').dblclick()
  await expect(rows(page)).toHaveCount(3)
  await button(page, 'Deliver 2nd PUB from node 1 to node 2').click()
  await expect(list(page).getByRole('status')).toHaveText(
    '2nd PUB from node 1 to node 2 was delivered at once.',
  )
  await until(page, () => window.ringcast.publications.map((p) => p.delivered).join() === '0,1')

  await page.keyboard.press('u')
  await expect(button(page, 'Deliver 2nd PUB from node 1 to node 2')).toBeVisible()
  await expect(list(page).getByRole('status')).not.toContainText('delivered at once')
  await clickNode(page, '0')
  await list(page).getByLabel('Only from and to node 0').check()
  await expect(rows(page)).toHaveCount(1)
})

test('the list of messages in flight is read-only for a viewer and for a compared run @long', async ({
  page,
}) => {
  await pauseAtBoth(page, { ...LINE, compare: [{ radio: { kind: 'ideal', delay_s: 2 } }] })
  const watcher = await watcherOf(page)
  await showView(watcher, 'In flight')
  await expect(rows(watcher)).toHaveCount(4)
  await expect(rows(watcher).getByRole('button')).toHaveCount(0)
  await button(page, 'Drop PUB from node 1 to node 0').click()
  await expect(rows(watcher)).toHaveCount(3)
  await watcher.close()

  await page.getByRole('group', { name: 'In which run' }).getByRole('button').last().click()
  await expect(rows(page).first()).toContainText('in 1.75 s')
  await expect(rows(page).getByRole('button')).toHaveCount(0)
})

test('a radio with a shared medium shows the air view instead of the messages in flight @long', async ({
  page,
}) => {
  await openSession(page, { ...LINE, radio: { kind: 'unit-disk' } })
  await page.keyboard.press('h')
  await expect(list(page)).toContainText('this view shows who sent when')
  await expect(list(page)).not.toContainText('shared channel')
})

test('the list of messages in flight covers nothing, alone and beside the code @long', async ({ page }) => {
  await openSession(page, MESH)
  await seePsvr(page)
  await runCommand(page, 'Deliver, hold or drop a message')
  await list(page).getByLabel('Which messages').selectOption('only PUB')
  await timeButton(page, 'One message forward').click()
  await expect(rows(page).first()).toContainText('PUB')
  await expectUncovered(page, 'messages in flight')
  await goTo(page, 'Code')
  await expect(codeField(page)).toBeVisible()
  await expect(rows(page).first()).toContainText('PUB')
  await expectUncovered(page, 'messages in flight beside the code', [[1440, 900]])
})

test('a student reorders two messages, and the checker finds the same schedule @long', async ({ page }) => {
  await page.goto('/#lesson.out-of-order.3')
  const challenge = page.getByTestId('challenge')
  await expect(rows(page)).toHaveCount(2)
  await expectUncovered(page, 'the lesson on reordering')
  await button(page, 'Hold UNSUB from B to A').click()
  await expect(challenge).toContainText('So far: 1 change.')
  await challenge.getByRole('button', { name: 'Run it' }).click()
  await expect(challenge).toHaveAttribute('data-state', 'solved')
  await expect(sentence(page)).toContainText(/UNSUB from (node )?B to (node )?A/)
  await button(page, 'Let the checker search').click()
  await expect(challenge).toContainText('the SUB from B to A arrives first')
  await expect(button(page, 'Open the checker’s run')).toBeInViewport({ ratio: 1 })
  await newRun(page, () => button(page, 'Open the checker’s run').click())
  await expect(page.getByTestId('failing-node').first()).toBeVisible()
})

test('Undo removes the warning about reordering, and a drop repaints the paused map @long', async ({
  page,
}) => {
  await page.goto('/#lesson.out-of-order.3')
  const warning = page.getByText('a command has reordered them')
  await button(page, 'Deliver SUB from B to A').click()
  await expect(warning.first()).toBeVisible()
  await page.keyboard.press('u')
  await expect(rows(page)).toHaveCount(2)
  await expect(warning).toHaveCount(0, { timeout: 5000 }) // sooner than the notice would expire

  await rested(page)
  const layer = page.locator('canvas[data-layer="messages"]').first()
  const drawn = (): Promise<string> => layer.evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL())
  const before = await drawn()
  await button(page, 'Drop SUB from B to A').dispatchEvent('click') // pointing at the row would repaint, too
  await expect.poll(async () => (await drawn()) !== before).toBe(true)
})
