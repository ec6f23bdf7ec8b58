/** Tests the preview on Fig. 5 of the PSVR paper, in which a and b subscribe, and d and r publish. */
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { violations } from './axe.ts'
import { test } from './fixtures.ts'
import { card, clickNode, expect, node, openSession, rested, speed, until } from './page.ts'
import { caughtUp, textsOf } from './pictures.ts'
import { missedMarks, sentence, story } from './story.ts'
import { pause, play, timeButton } from './time.ts'

const { scenario } = JSON.parse(
  readFileSync(new URL('../backend/examples/psvr-fig5.json', import.meta.url), 'utf8'),
) as { scenario: object }
/** The last publication comes from d, at 40 s, but only a publication from r depends on the link e–c. */
const QUIET = { ...scenario, duration_s: 3600 }

async function pointAt(page: Page, a: string, b?: string): Promise<void> {
  const at = b
    ? await page.evaluate(([from, to]) => window.ringcast.linkPoint(from, to), [a, b] as const)
    : (await node(page, a)).screen
  await page.mouse.move(at!.x, at!.y)
}

/** Returns how many pixels the map's canvas of routes has painted. */
const routePixels = (page: Page): Promise<number> =>
  page.locator('[data-picture=network] canvas[data-layer=trails]').evaluate((canvas: HTMLCanvasElement) => {
    if (!canvas.checkVisibility()) return 0
    const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height)
    return data.filter((value, i) => i % 4 === 3 && value > 0).length
  })

test('pointing previews a publication or a failure, and a fault in a quiet run keeps a preview live @slow', async ({
  page,
}) => {
  const [label, legend] = [page.getByTestId('preview'), page.getByTestId('symbols')]
  const onCard = card(page).getByTestId('preview')
  await openSession(page, QUIET)
  await speed(page, 100)
  await play(page)
  await until(page, () => window.ringcast.t > 55)
  await pause(page)
  await caughtUp(page)
  await speed(page, 10)
  await rested(page)
  let digest = await page.evaluate(() => window.ringcast.digest)

  await test.step('the finished route has faded, and the subscribers keep their states', async () => {
    await expect.poll(() => routePixels(page)).toBe(0)
    await expect(legend).not.toContainText('route')
    await expect(legend).toContainText('subscriber, got the publication')
  })

  await test.step('a node shows the three transmissions of the paper', async () => {
    await pointAt(page, 'd')
    await expect(label).toContainText('From d: reaches both subscribers, 3 transmissions')
    await expect(page.getByTestId('preview-aloud')).toContainText('From d: reaches both subscribers')
    await expect(legend).toContainText('the route it would take')
    await expect.poll(() => routePixels(page)).toBeGreaterThan(0)
    expect(await violations(page)).toEqual([])
    await page.mouse.move(5, 5)
    await expect(label).toHaveCount(0)
    await expect.poll(() => routePixels(page)).toBe(0)
  })

  await test.step('a slow preview says that it is on its way, and its first answer counts', async () => {
    expect(await page.evaluate(() => window.ringcast.digest)).toBe(digest)
    await play(page)
    await until(page, () => window.ringcast.playing)
    // The first request is kept back until the page asks again, which it does to hold the run.
    const repeated = await page.evaluateHandle(() => {
      const { send } = WebSocket.prototype
      const kept: { holds: boolean; send: () => void }[] = []
      WebSocket.prototype.send = function (data) {
        const { type, node: from, holds } = JSON.parse(data as string) as Record<string, unknown>
        if (type !== 'preview' || !from) return send.call(this, data)
        kept.push({ holds: holds === true, send: () => send.call(this, data) })
      }
      return { kept, restore: () => void (WebSocket.prototype.send = send) }
    })
    await pointAt(page, 'r')
    await expect(label).toHaveText('The preview is on its way…')
    await expect.poll(() => repeated.evaluate(({ kept }) => kept.at(-1)?.holds)).toBe(true)
    await repeated.evaluate(({ kept }) => kept[0]!.send())
    await expect(label).toContainText('From r: reaches both subscribers')
    await repeated.evaluate(({ restore }) => restore())
    await page.mouse.move(5, 5)
    await pause(page)
    await caughtUp(page)
    await rested(page)
    digest = await page.evaluate(() => window.ringcast.digest)
  })

  await test.step('a card has the sentence, and previews Switch off', async () => {
    await clickNode(page, 'c')
    await expect(onCard).toContainText('From c: reaches both subscribers')
    await page.getByRole('menuitem', { name: 'Switch off' }).hover()
    await expect(onCard).toContainText(/If you switch c off and . publishes now, a is out of reach/)
    await page.mouse.move(5, 5)
  })

  await test.step('the arrow keys preview too', async () => {
    await page.keyboard.press('ArrowDown')
    await expect(page.getByTestId('preview-aloud')).toContainText('From d: reaches both subscribers')
    await page.keyboard.press('Escape')
  })

  await test.step('a link shows the worst outcome of its failure, and nothing has changed the run', async () => {
    await pointAt(page, 'e', 'c')
    await expect(label).toContainText('If you cut e–c and r publishes now, a misses it')
    await expect(label).toContainText('From d, it would reach both. Press F to cut.')
    await expect(legend).toContainText('would miss it')
    expect(await page.evaluate(() => window.ringcast.digest)).toBe(digest)
  })

  await test.step('F cuts the previewed link, and the offered publication is missed as previewed', async () => {
    await page.keyboard.press('f')
    await expect(sentence(page)).toHaveText(/^You cut e–c\b/)
    await page.mouse.move(5, 5)
    await expect(label).toContainText('From r: a misses it')
    await story(page).getByRole('button', { name: 'Publish from r' }).click()
    await expect(label).toHaveCount(0)
    await play(page)
    await expect(missedMarks(page)).toHaveAccessibleName(/Node a missed/)
  })

  await test.step('the preview returns, and heals with the network', async () => {
    await expect(label).toContainText('From r: reaches both subscribers')
    await pause(page)
    await caughtUp(page)
    await rested(page)
    // Node a keeps the mark of its miss, and gets no mark of the preview.
    await expect(missedMarks(page)).toHaveAccessibleName(/Node a missed/)
    await expect
      .poll(async () => (await textsOf(page, 'network')).filter((text) => text.startsWith('after ')))
      .toHaveLength(1)
    await pointAt(page, 'd')
    await expect(label).toContainText('From d:')
    await page.keyboard.press('p')
    await until(page, () => window.ringcast.publications.at(-1)?.node === 'd')
  })

  await test.step('the preview returns under the resting pointer when that publication has finished', async () => {
    await expect(label).toHaveCount(0)
    await timeButton(page, 'Play').press('Enter') // a click would move the pointer
    await expect(label).toContainText(/From d:.*Press P to publish/s)
    await pause(page)
    await caughtUp(page)
  })

  await test.step('a command that is confirmed late does not end the preview of the next node', async () => {
    await pointAt(page, 'd', 'b')
    await expect(label).toContainText('If you cut')
    await page.evaluate(() => {
      const { send } = WebSocket.prototype
      WebSocket.prototype.send = function (data) {
        setTimeout(() => send.call(this, data), 500)
      }
    })
    await page.keyboard.press('f')
    await pointAt(page, 'c')
    await expect(sentence(page)).toContainText(/You cut (d–b|2 links)/)
    await expect(label).toContainText(/From c:.*Press P to publish/s)
  })
})
