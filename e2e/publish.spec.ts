/** Tests subscribing and publishing through the web UI. */
import { test } from './fixtures.ts'
import {
  clickNode,
  clickable,
  expect,
  grown,
  legitimate,
  menuItem,
  openMesh,
  showView,
  speed,
  until,
} from './page.ts'
import { sentence, story } from './story.ts'

test(
  'a publication reaches every subscriber once, including a node that has just subscribed',
  { tag: ['@static', '@firefox'] },
  async ({ page }) => {
    await openMesh(page)
    await grown(page)
    await speed(page, 10)

    const subscriber = await clickable(page)
    await clickNode(page, subscriber)
    await menuItem(page, 'Subscribe')
    await page.waitForFunction((id) => window.ringcast.node(id)?.subscriber === true, subscriber)
    // The subscription is told only until the scenario's publications replace it.
    await expect(story(page)).toHaveAttribute('data-command', 'subscribe', { timeout: 60_000 })
    await legitimate(page)

    // The scenario's own publication comes first, so that no later publication replaces the sentence.
    await until(page, () => window.ringcast.publications.length > 0)
    await speed(page, 1)
    const publisher = await clickable(page, [subscriber])
    await clickNode(page, publisher)
    await menuItem(page, 'Publish')
    // Not the latest one: the scenario publishes too.
    await page.waitForFunction((who) => {
      const own = window.ringcast.publications.findLast((p) => p.node === who)
      return own !== undefined && own.delivered === own.expected
    }, publisher)
    const latest = await page.evaluate(
      (who) => window.ringcast.publications.findLast((p) => p.node === who),
      publisher,
    )
    expect(latest?.expected).toBeGreaterThan(1)
    expect(latest?.duplicates).toBe(0)
    await expect(sentence(page)).toContainText(
      new RegExp(`^Your .* node ${publisher} .* all ${latest?.expected} `),
    )

    await test.step('the totals list the five latest publications, the newest first', async () => {
      await clickNode(page, publisher)
      for (let k = 0; k < 6; k++) await page.keyboard.press('p')
      await until(page, () => window.ringcast.publications.length > 6)
      await page.keyboard.press('Escape')
      await showView(page, 'Totals')
      const listed = page.getByTitle('Show its route').locator('b')
      await expect(async () => {
        const all = await page.evaluate(() => window.ringcast.publications.map(({ id }) => id))
        expect(await listed.allInnerTexts()).toEqual(all.slice(-5).toReversed())
      }).toPass({ timeout: 30_000 })
    })
  },
)
