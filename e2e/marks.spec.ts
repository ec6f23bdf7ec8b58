/** Tests the marks, the legend and the arcs of the pictures after a fault. */
import type { Page } from '@playwright/test'
import { violations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { openSession } from './page.ts'
import { caughtUp, drawn } from './pictures.ts'
import { lettersOf, savedSvg } from './saved.ts'
import { missedMarks, sentence } from './story.ts'
import { stepTo } from './time.ts'

/** Node 4 sends the publication at 31 s over the failed link, so only subscriber 9 gets it. */
const CUT = {
  version: 1,
  seed: 7,
  topology: { kind: 'geometric', n: 18, mean_degree: 4 },
  protocol: { name: 'psvr', params: { lease_s: 3, forget_s: 8 } },
  duration_s: 120,
  events: [
    ...['8', '9', '10'].map((node) => ({ t: 0, do: 'subscribe', node, channel: 'news' })),
    { t: 30, do: 'fail-link', link: ['3', '4'] },
    ...[31, 59].map((t) => ({ t, do: 'publish', node: '15', channel: 'news' })),
  ],
}

async function advance(page: Page, to: number): Promise<void> {
  await stepTo(page, to)
  await caughtUp(page)
}

test('after a fault, the legend is short, and the arcs wait until they are asked for @long', async ({
  page,
}) => {
  const [legend, arcs] = [page.getByTestId('symbols'), page.getByTestId('arcs')]
  await openSession(page, CUT)
  await advance(page, 32)

  await test.step('the row explains the repair, and the keyboard opens the other entries', async () => {
    await expect(legend.locator('span')).toHaveText([
      'wrong in the current step',
      'subscriber, got the publication',
      'subscriber, missed it',
      'route',
      'failed link',
      'tree link',
      'link',
    ])
    await expect(missedMarks(page)).toHaveCount(2)
    await legend.getByRole('button', { name: /^\+\d+ more$/ }).press('Enter')
    await expect(page.getByRole('dialog', { name: 'Legend' })).toContainText('does not subscribe')
    expect(await violations(page)).toEqual([])
    await page.keyboard.press('Escape')
  })

  await test.step('a saved picture has the headline, the labels and the legend', async () => {
    const saved = lettersOf(await savedSvg(page))
    const shown = [await sentence(page).innerText(), ...(await legend.locator('span').allTextContents())]
    for (const words of [...shown, '3 and 4 still use it', 'p33']) expect(saved).toContain(lettersOf(words))
  })

  await test.step('the arcs appear on pointing, with the key E, and after the healing', async () => {
    await expect(arcs).toHaveCount(0)
    // A point near a node would start a preview, which has its own arcs.
    const { x, y } = (await drawn(page, 'overlay'))[0]!
    await page.mouse.move(x, y + 120)
    await expect(arcs).toHaveCount(1)
    await page.mouse.move(0, 0)
    await expect(arcs).toHaveCount(0)
    await page.locator('[data-picture=overlay]').press('e')
    await expect(arcs).toHaveCount(1)
    await page.keyboard.press('Escape')
    await expect(arcs).toHaveCount(0)
    await advance(page, 60)
    await expect(arcs).toHaveCount(1)
    await expect(missedMarks(page)).toHaveCount(0)
    await expect(legend).not.toContainText('wrong in the current step')
  })
})
