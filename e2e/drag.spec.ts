/** Tests dragging a node. Without shadowing, LoRa reaches about 1,340 m, so only a relay in the middle joins west and east. */
import { violations } from './axe.ts'
import { test } from './fixtures.ts'
import { expect, node, openSession, rested, until, watcherOf } from './page.ts'

const VALLEY = {
  version: 1,
  topology: {
    kind: 'explicit',
    unit: 'm',
    links: [],
    nodes: [
      { id: 'west', x: 0, y: 0 },
      { id: 'farm', x: -700, y: 500 },
      { id: 'relay', x: 0, y: 900 },
      { id: 'east', x: 2400, y: 0 },
    ],
  },
  radio: { kind: 'lora', shadowing_db: 0 },
  protocol: { name: 'managed-flooding' },
  events: [{ t: 0, do: 'subscribe', node: 'east', channel: 'news' }],
  duration_s: 600,
}

test('a dragged node shows its links, and joins two partitions where it was previewed @slow', async ({
  page,
}) => {
  const sent: { move?: object; event?: object }[] = []
  page.on('websocket', (socket) =>
    socket.on('framesent', ({ payload }) => sent.push(JSON.parse(String(payload)))),
  )
  await openSession(page, VALLEY)
  await expect(page.getByText('Drag a node to move it.').first()).toBeVisible()
  await rested(page)
  const card = page.getByTestId('move')
  const at = async (id: string, on = page) => (await node(on, id)).screen!
  const [west, east, start] = [await at('west'), await at('east'), await at('relay')]
  const middle = { x: Math.round((west.x + east.x) / 2), y: Math.round(west.y) + 20 }
  async function drag(on = page): Promise<void> {
    const { x, y } = await at('relay', on)
    await on.mouse.move(x, y)
    await on.mouse.down()
    await on.mouse.move(middle.x, middle.y, { steps: 3 })
  }

  await test.step('the card gives the links and the preview, and Esc cancels', async () => {
    await drag()
    await expect(card).toContainText('Here, relay would still link 2 nodes, and join the two partitions')
    await expect(card).toContainText('If west then publishes, it reaches east.')
    await expect(page.getByTestId('move-aloud')).toContainText('It would no longer link farm.')
    await expect(page.getByTestId('symbols')).toContainText('would be a weak link')
    expect(await violations(page)).toEqual([])
    await page.keyboard.press('Escape')
    await page.mouse.up()
    await expect(card).toHaveCount(0)
    expect(await at('relay')).toEqual(start)
  })

  await test.step('letting go sends the previewed position despite a tremor, and the map stays', async () => {
    await drag()
    await expect(card).toContainText('it reaches east')
    const [held, { move }] = [await at('relay'), sent.findLast((one) => one.move)!]
    await page.mouse.move(middle.x + 2, middle.y)
    await page.mouse.up()
    await expect(card).toHaveCount(0)
    expect(sent.flatMap(({ event }) => event ?? [])).toEqual([{ do: 'move-node', ...move }])
    await rested(page)
    expect([await at('relay'), await at('east')]).toEqual([held, east])
  })

  await test.step('undo puts the node back', async () => {
    await page.keyboard.press('u')
    await expect.poll(async () => Math.abs((await at('relay')).x - start.x)).toBeLessThan(1)
    await until(page, () => !window.ringcast.commands.includes('move-node'))
    await rested(page)
  })

  await test.step('a long press lifts the node', async () => {
    const device = await page.context().newCDPSession(page)
    await device.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [start] })
    await expect(card).toBeVisible()
    await device.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [middle] })
    await expect(card).toContainText('join the two partitions')
    await device.send('Input.dispatchTouchEvent', { type: 'touchCancel', touchPoints: [] })
    await expect(card).toHaveCount(0)
  })

  await test.step('a watcher pans', async () => {
    const watcher = await watcherOf(page)
    await rested(watcher)
    const before = await at('west', watcher)
    await drag(watcher)
    await expect.poll(async () => (await at('west', watcher)).x).toBeGreaterThan(before.x + 100)
    await expect(watcher.getByTestId('move')).toHaveCount(0)
  })
})
