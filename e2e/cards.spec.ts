/** Tests the cards of nodes, links and messages, and the drawer. */
import type { Locator, Page } from '@playwright/test'
import { checkInBothThemes } from './axe.ts'
import { test } from './fixtures.ts'
import {
  card,
  clickBetween,
  clickNode,
  closeDrawer,
  drawer,
  expect,
  menuItem,
  openSession,
  rested,
  showDetails,
  until,
  watcherOf,
} from './page.ts'
import { pause, play, timeButton } from './time.ts'

/** Node 0 publishes to node 2, and a hop takes half a second. */
const LINE = {
  version: 1,
  topology: { kind: 'line', n: 3 },
  radio: { kind: 'ideal', delay_s: 0.5 },
  protocol: { name: 'flooding' },
  events: [
    { t: 1, do: 'subscribe', node: '2', channel: 'c' },
    { t: 5, do: 'publish', node: '0', channel: 'c' },
  ],
  duration_s: 3600,
}
const RING = {
  ...LINE,
  topology: { kind: 'grid', rows: 2, cols: 3 },
  protocol: { name: 'psvr' },
  radio: { kind: 'ideal' },
}

const items = (page: Page): Locator => card(page).getByRole('menuitem')

/** Expects the card above the map, and no wider than the map. */
async function expectInHeading(page: Page): Promise<void> {
  const [box, map] = [
    await card(page).boundingBox(),
    await page.locator('[data-picture=network]').boundingBox(),
  ]
  expect(box!.y + box!.height).toBeLessThanOrEqual(map!.y)
  expect(box!.x + box!.width).toBeLessThanOrEqual(map!.x + map!.width)
}

/** Steps the paused run forward by this many seconds, and waits until each second is drawn. */
async function runTo(page: Page, seconds: number): Promise<void> {
  const from = await page.evaluate(() => window.ringcast.t)
  for (let second = 1; second <= seconds; second++) {
    await page.keyboard.press('Shift+L')
    await page.waitForFunction((t) => window.ringcast.drawn >= t - 1e-6, from + second)
  }
}

/**
 * Unless the run is paused, the link's line takes the click, so a message is clicked so many pixels beside that line. The
 * link reaches 8 px, and the message 10 px.
 */
const BESIDE_LINE = 9

async function clickMessage(page: Page, from: string, to: string, above = 0): Promise<void> {
  await rested(page)
  const found = await page.waitForFunction(
    (ends) => window.ringcast.drawnMessages().find((one) => one.from === ends[0] && one.to === ends[1]),
    [from, to],
  )
  const { x, y } = (await found.jsonValue())!
  await page.mouse.click(x, y - above)
}

test('a card opens in the heading of the map, and Details opens the drawer @slow', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.setViewportSize({ width: 1440, height: 900 })
  await openSession(page, RING)
  await runTo(page, 14)

  await test.step('the card has the same place after a click in either picture', async () => {
    await rested(page)
    const seat = await page.evaluate(() =>
      window.ringcast.drawnNodes().find(({ picture, id }) => picture === 'overlay' && id === '2'),
    )
    await page.mouse.click(seat!.x, seat!.y)
    await expect(card(page)).toContainText(
      /Node 2\s+positions? \d.*It subscribes to c, and has 2 neighbours\./s,
    )
    await expectInHeading(page)
    await clickNode(page, '1')
    await expect(items(page)).toHaveText(['Switch off', 'Details', 'Publish', 'Subscribe'])
    await expectInHeading(page)
    await checkInBothThemes(page, 'the card of a node')
  })

  await test.step('an error without a value names no value', async () => {
    await page.keyboard.press('Control+z')
    await expect(page.getByRole('alert').getByText('There is nothing to undo.')).toBeVisible()
  })

  await test.step('a double click cuts the link once, although the story of the fault moves the card', async () => {
    await clickBetween(page, ['0', '1'])
    await expect(items(page)).toHaveText(['Cut', 'Details', 'Lose some messages…'])
    await items(page).first().dblclick({ delay: 150 })
    await runTo(page, 1)
    const commands = await page.evaluate(() => window.ringcast.commands)
    expect(commands.filter((name) => name.endsWith('-link'))).toEqual(['fail-link'])
    await expect(card(page)).toContainText('cut 1.0 s ago')
    await page.mouse.move(0, 0)
    await expect(items(page)).toHaveText(['Restore', 'Details'])
    await items(page).first().click()
    await expect(items(page).first()).toHaveText('Cut')
    await items(page).first().dblclick({ delay: 150 })
    await expect(card(page).locator(':hover').last()).toHaveText('Restore')
  })

  await test.step('the drawer tells what the node wrongly believes', async () => {
    await clickNode(page, '0')
    await showDetails(page)
    await expect(card(page)).toHaveCount(0)
    await expect(drawer(page).getByRole('tab')).toHaveText([
      'Node 0',
      'In flight',
      'Events',
      'Totals',
      'Metrics',
    ])
    await expect(drawer(page)).toContainText('It still counts node 1 as a neighbour.')
    await drawer(page)
      .getByRole('button', { name: /^Neighbours .*who set this/ })
      .click()
    await expect(drawer(page).getByTestId('origin')).toContainText(/^At /)
    await checkInBothThemes(page, 'the drawer')
    await menuItem(page, 'Corrupt')
    await until(page, () => window.ringcast.commands.includes('corrupt'))
  })

  await test.step('a held key and a double click in the palette each give one command', async () => {
    const given = (): Promise<string[]> => page.evaluate(() => window.ringcast.commands)
    const before = (await given()).length
    await page.keyboard.down('f')
    await until(page, () => window.ringcast.node('0')?.alive === false)
    await page.keyboard.down('f')
    await page.keyboard.up('f')
    await page.keyboard.press('Control+k')
    await page.keyboard.type('partition')
    await page.getByRole('option', { name: /^Partition the network/ }).dblclick({ delay: 150 })
    await runTo(page, 1)
    expect((await given()).slice(before)).toEqual(['fail-node', 'partition'])
  })
})

test('a click on a message offers Drop, Hold and Deliver now @long', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' }) // a message then waits in the middle of its link
  await openSession(page, LINE)
  await timeButton(page, 'One message forward').click()
  await until(page, () => window.ringcast.drawn === 5)

  await test.step('a watcher gets the fields, but no actions', async () => {
    const watcher = await watcherOf(page)
    await watcher.emulateMedia({ reducedMotion: 'reduce' })
    await clickMessage(watcher, '0', '1')
    await expect(card(watcher)).toContainText(/hops\s1/)
    await expect(items(watcher)).toHaveText(['Details'])
    await watcher.close()
  })

  await test.step('Hold delays the message, and Details finds it in the list', async () => {
    await clickMessage(page, '0', '1')
    await expect(card(page)).toHaveAccessibleName('PUB from node 0 to node 1')
    await expect(card(page)).toContainText(/due in 0\.5 s.*hops\s1/s)
    await expect(items(page)).toHaveText(['Drop', 'Details', 'Hold', 'Deliver now'])
    await menuItem(page, 'Hold')
    await expect(card(page)).toHaveCount(0)
    await clickMessage(page, '0', '1')
    await expect(card(page)).toContainText('held for 1.5 s')
    await menuItem(page, 'Details')
    await expect(drawer(page).getByRole('listitem')).toContainText('held, in 1.5 s')
    await drawer(page).getByLabel('How long Hold delays a message').selectOption('Hold for 60 s')
    await drawer(page).getByRole('button', { name: 'Hold PUB from node 0 to node 1' }).click()
    await expect(drawer(page).getByRole('listitem')).toContainText('held, in 61.5 s')
    await closeDrawer(page)
  })

  await test.step('a click pauses the run, and closing the card resumes it', async () => {
    await play(page)
    await until(page, () => window.ringcast.playing)
    await clickMessage(page, '0', '1', BESIDE_LINE)
    await expect(card(page)).toContainText('held for')
    expect(await page.evaluate(() => window.ringcast.playing)).toBe(false)
    await page.keyboard.press('Escape')
    await until(page, () => window.ringcast.playing)
  })

  await test.step('a message that arrives before the pause is fetched back, and can be dropped', async () => {
    // As on a slow connection, the server gets the pause only after the message has arrived.
    await page.evaluate(() => {
      const { send } = WebSocket.prototype
      WebSocket.prototype.send = function (this: WebSocket, data) {
        if (data !== '{"type":"pause"}' || window.ringcast.t > 67) return send.call(this, data)
        send.call(this, '{"type":"speed","value":50}')
        setTimeout(() => this.send(data), 200)
      }
    })
    await clickMessage(page, '0', '1', BESIDE_LINE)
    await expect(card(page)).toContainText('held for')
    expect(await page.evaluate(() => window.ringcast.present)).toBeGreaterThan(67)
    await menuItem(page, 'Drop')
    await until(page, () => window.ringcast.present === null && window.ringcast.t > 68)
    await pause(page)
    expect(await page.evaluate(() => window.ringcast.publications)).toMatchObject([{ delivered: 0 }])
  })
})
