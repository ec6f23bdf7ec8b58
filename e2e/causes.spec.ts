/** Tests the optimum in the story line, and the way from a miss to its cause and its explanation. */
import { checkInBothThemes } from './axe.ts'
import { test } from './fixtures.ts'
import { expect, openSession, until } from './page.ts'
import { lettersOf, savedSvg } from './saved.ts'
import { explanation, latestPublication, story } from './story.ts'
import { stepTo } from './time.ts'

/** Three links join the subscribers to node 4. At 13 s, node 4 keeps only its link to node 7, and does not notice. */
const GRID = {
  version: 1,
  topology: { kind: 'grid', rows: 3, cols: 3 },
  radio: { kind: 'ideal' },
  protocol: { name: 'psvr', params: { root: '0', hello_timeout_s: 20 } },
  events: [
    ...['1', '2', '3'].map((node) => ({ t: 8, do: 'subscribe', node, channel: 'c' })),
    { t: 11.5, do: 'publish', node: '4', channel: 'c' },
    ...['1', '3', '5'].map((other) => ({ t: 13, do: 'fail-link', link: ['4', other] })),
    ...[13.1, 13.2].map((t) => ({ t, do: 'publish', node: '4', channel: 'c' })),
  ],
  duration_s: 60,
}

test('a publication shows its optimum, and a cause leads to one of its misses @slow @static', async ({
  page,
}) => {
  await openSession(page, GRID)
  await stepTo(page, 12)

  await test.step('the optimum draws a band, also in a saved picture, until Escape', async () => {
    const [optimum, legend] = [page.getByTestId('optimum'), page.getByTestId('symbols')]
    await expect(optimum).toHaveText('The optimum is 3.')
    await optimum.press('Enter')
    await expect(legend).toContainText('an optimal route')
    const saved = lettersOf(await savedSvg(page))
    for (const text of ['The optimum is 3.', 'an optimal route']) expect(saved).toContain(lettersOf(text))
    await page.keyboard.press('Escape')
    await expect(optimum).toHaveAttribute('aria-pressed', 'false')
    await expect(legend).not.toContainText('an optimal route')
  })

  const accounts = page.getByTestId('accounts')
  const missed = accounts.getByRole('row', { name: /^Failed link/ }).getByRole('cell')
  await test.step('the story leads to the causes', async () => {
    await stepTo(page, 15)
    await story(page).getByRole('button', { name: 'Causes' }).click()
    await expect(missed).toHaveText('6')
    await expect(accounts.getByTestId('layers')).toContainText('Neighbours (HELLO)')
    await checkInBothThemes(page, 'the accounts')
    expect(lettersOf(await savedSvg(page))).toContain(lettersOf('Failed link, not yet noticed 6'))
  })

  await test.step('the numbers stay while Why? goes back to a miss', async () => {
    await accounts.getByRole('button', { name: 'Show one' }).click()
    await expect(explanation(page)).toContainText('missed')
    await until(page, () => window.ringcast.t < 14)
    await expect(missed).toHaveText('6')
    await page.keyboard.press('Escape')
    await until(page, () => window.ringcast.t >= 15)
    await expect(accounts.getByRole('button', { name: 'Show one' })).toBeFocused()
  })
})

test('after a repair, the story has the optimum and still leads to old causes @long', async ({ page }) => {
  const events = [
    ...GRID.events,
    { t: 14, do: 'restore-link', link: ['4', '1'] },
    { t: 14.01, do: 'publish', node: '4', channel: 'c' },
    { t: 75, do: 'publish', node: '4', channel: 'c' },
  ]
  await openSession(page, { ...GRID, events, duration_s: 120 })
  await stepTo(page, 76)
  await expect(latestPublication(page)).toContainText(
    /the change\. This publication took \d+ transmissions\.\s+The optimum is 4\./,
  )
  await expect(latestPublication(page).getByRole('button', { name: 'Causes' })).toBeVisible()
})

test('a saved picture of a comparison has the misses of the screen @long', async ({ page }) => {
  // The misses are older than a minute, so no count of recent misses can stand in for them.
  const compare = [{ protocol: { name: 'single-tree', params: GRID.protocol.params } }]
  await openSession(page, { ...GRID, compare, duration_s: 120 })
  await expect(page.getByTestId('compared')).toHaveCount(2)
  await stepTo(page, 76)
  await expect(page.getByTestId('compared')).toContainText([/6 deliveries were missed/, /6 deliveries were/])
  expect(lettersOf(await savedSvg(page)).match(/\ddeliveriesweremissed/g)).toEqual(
    Array(2).fill('6deliveriesweremissed'),
  )
})
