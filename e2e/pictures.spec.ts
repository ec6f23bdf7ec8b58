/** Tests the labels and marks in the pictures of the map and the structure, and clicks on messages. */
import { test } from './fixtures.ts'
import { card, expect, rested, speed, until } from './page.ts'
import { runCommand } from './palette.ts'
import { caughtUp, drawn, drawnHealed, openExampleFile, textsOf, written } from './pictures.ts'
import { pause, play } from './time.ts'

test('nodes keep their names, and messages carry their type and can be clicked @slow', async ({ page }) => {
  const subscriptions = ['a', 'b'].map((node) => ({ t: 1, do: 'subscribe', node, channel: 'news' }))
  await openExampleFile(page, 'psvr-fig5', {
    events: [...subscriptions, { t: 24, do: 'publish', node: 'd', channel: 'news' }],
  })
  await speed(page, 20)
  await play(page)
  await until(page, () => window.ringcast.t > 26)
  await pause(page)
  await runCommand(page, 'Previous publication')
  await until(page, () => window.ringcast.t < 24.2)
  await caughtUp(page)
  await rested(page)
  const toC = async (picture: string) =>
    (await page.evaluate(() => window.ringcast.drawnMessages())).find(
      (one) => one.picture === picture && one.type === 'PUB' && one.to === 'c',
    )
  const close = async (): Promise<void> => {
    await page.keyboard.press('Escape')
    await expect(card(page)).toHaveCount(0)
  }

  await test.step('each name is inside its node, which a message that was just sent does not cover', async () => {
    for (const picture of ['network', 'overlay']) {
      await expect.poll(() => toC(picture)).toBeDefined()
      const [texts, message] = [await written(page, picture), (await toC(picture))!]
      for (const { id, x, y, r } of await drawn(page, picture)) {
        expect(texts.filter((at) => Math.hypot(at.x - x, at.y - y) < r).map(({ text }) => text)).toEqual([id])
        expect(Math.hypot(message.x - x, message.y - y)).toBeGreaterThan(r + 5)
      }
    }
    expect(await textsOf(page, 'network')).toEqual(
      expect.arrayContaining(['root', 'subscriber', 'publishes', 'shortcut', 'PUB']),
    )
  })

  await test.step('a click on a message or on its pill opens its card', async () => {
    for (const picture of ['network', 'overlay']) {
      const { x, y } = (await toC(picture))!
      await page.mouse.click(x, y)
      await expect(card(page)).toHaveAccessibleName('PUB from d to c')
      await close()
    }
    const pill = (await written(page, 'network')).find(({ text }) => text === 'PUB')!
    await page.mouse.click(pill.x, pill.y)
    await expect(card(page)).toHaveAccessibleName(/^PUB from d to [bc]$/)
    await close()
  })

  await test.step('in an unpaused run, the same click selects the link', async () => {
    const { x, y } = (await toC('network'))!
    await speed(page, 0.1)
    await play(page)
    await until(page, () => window.ringcast.playing)
    await page.mouse.click(x, y)
    await expect(card(page)).toHaveAccessibleName(/^Link (c–d|d–c)$/)
  })
})

test('each partition has its own ring @slow', async ({ page }) => {
  const events = ['e', 'd'].map((end) => ({ t: 0, do: 'fail-link', link: [end, 'c'] }))
  await openExampleFile(page, 'psvr-fig5', { events })
  await speed(page, 20)
  await play(page)
  await drawnHealed(page)
  await expect
    .poll(async () => (await drawn(page, 'overlay')).map(({ id }) => id).join(''))
    .toMatch(/^redbde(ca|ac)$/)
  const xs = (await drawn(page, 'overlay')).map(({ x }) => x)
  expect(Math.max(...xs.slice(0, 6))).toBeLessThan(Math.min(...xs.slice(6)))
  expect(await textsOf(page, 'overlay')).toEqual(expect.arrayContaining(['4 nodes', '2 nodes']))
})

test('the rendezvous node is marked in both pictures @long', async ({ page }) => {
  await openExampleFile(page, 'hash-ring', {
    events: [{ t: 0, do: 'subscribe', node: 'r2-3', channel: 'news' }],
  })
  await play(page)
  for (const picture of ['network', 'overlay'])
    await expect(async () => {
      const caption = (await written(page, picture)).find(({ text }) => text === 'rendezvous for news')
      // The example's summary names this node.
      const node = (await drawn(page, picture)).find(({ id }) => id === 'r0-0')
      expect(Math.abs(caption!.y - node!.y)).toBeLessThan(60)
      expect(Math.abs(caption!.x - node!.x)).toBeLessThan(180)
    }).toPass({ timeout: 60_000 })
})
