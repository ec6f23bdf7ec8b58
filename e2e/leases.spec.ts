/** Tests the pictures of leases after an unsubscription, and while the routes are updated after a fault. */
import type { Page } from '@playwright/test'
import { checkInBothThemes } from './axe.ts'
import { test } from './fixtures.ts'
import { leaving } from './leaving.ts'
import { expect, openSession, watcherOf } from './page.ts'
import { caughtUp, drawn, textsOf } from './pictures.ts'
import { lettersOf, savedSvg } from './saved.ts'
import { choosePane } from './stage.ts'
import { stepTo } from './time.ts'

const LEAVE = leaving([40.5, 43, 45.5, 48, 50.5, 53, 55.5, 58], {
  t: 59.5,
  do: 'fail-link',
  link: ['F', 'K'],
})

/** Returns what a picture writes, without spaces, because the band's labels are written letter by letter. */
const letters = async (page: Page, picture: string): Promise<string> =>
  lettersOf((await textsOf(page, picture)).join(''))

/** Points at the candidates' lane beside a position. */
async function pointAtLane(page: Page, position: number): Promise<void> {
  const seats = await drawn(page, 'overlay')
  const [at, opposite] = [seats[position]!, seats[(position + seats.length / 2) % seats.length]!]
  const beyond = (at.r + 18) / Math.hypot(at.x - opposite.x, at.y - opposite.y)
  await page.mouse.move(at.x + beyond * (at.x - opposite.x), at.y + beyond * (at.y - opposite.y))
}

test('the pictures show the life of a lease @slow', async ({ page }) => {
  const [band, lease] = [page.getByTestId('stretches'), page.getByTestId('lease')]
  await page.setViewportSize({ width: 1366, height: 650 })
  await openSession(page, LEAVE)

  await test.step('fresh entries send a publication towards the node that has left', async () => {
    await stepTo(page, 47)
    await expect(band).toContainText('At 15 to 28, the next subscriber is P at p29, which has left (fresh).')
    await expect(lease).toContainText(/^G’s entry at p24 .* Renewed 3\.1 s ago: fresh\./)
    await caughtUp(page)
    expect(await letters(page, 'network')).toMatch(/3(transmissions)?servedno.*unsubscribed/)
    expect(await letters(page, 'overlay')).toMatch(/fresh:Patp29.*staleat4s/)
    await expect(page.getByTestId('symbols')).toContainText('still points at P')
  })

  await test.step('stale entries collect candidates, also for an audience and on a phone', async () => {
    await stepTo(page, 50)
    await expect(band).toContainText('At 15 to 28, the candidate is A at p2.')
    await checkInBothThemes(page, 'stale entries')
    expect(lettersOf(await savedSvg(page))).toMatch(
      /servednosubscriber.*candidate:Aatp2.*ItscandidateisAatp2/,
    )
    const watcher = await watcherOf(page)
    await watcher.setViewportSize({ width: 390, height: 844 })
    await choosePane(watcher, 'overlay')
    await expect
      .poll(() => letters(watcher, 'overlay'))
      .toMatch(/G’sentryatp24.*ItscandidateisAatp2.*staleat4s/)
    await watcher.close()
  })

  await test.step('the pointer and the keyboard choose another entry, which then stays', async () => {
    await pointAtLane(page, 21)
    await expect(page.getByTestId('entry')).toContainText('O’s entry at p21')
    await page.mouse.move(0, 0)
    await page.locator('[data-picture=overlay]').focus()
    for (const key of ['e', 'e', 'e', 'e', 'Shift+E']) await page.keyboard.press(key)
    await expect(page.getByTestId('entry')).toContainText('G’s entry at p24')
    await stepTo(page, 59)
    await expect(lease).toContainText('A check replaced it at the age of 12.1 s with its candidate, A at p2.')
    await expect(band).toContainText('At 15 to 28, the next subscriber is A at p2, instead of P at p29.')
  })

  await test.step('a saved picture has the chart, although a flat window keeps it in a panel', async () => {
    await page.setViewportSize({ width: 1366, height: 400 })
    await expect(page.getByTestId('repair')).toBeHidden()
    expect(lettersOf(await savedSvg(page))).toMatch(/Pleft.*Updatetheroutes/)
    await page.setViewportSize({ width: 1366, height: 650 })
  })

  await test.step('a repair shows its wrong entries, and its saved picture has the chart', async () => {
    await stepTo(page, 61)
    await expect(lease).toBeHidden()
    await stepTo(page, 70)
    await expect(lease).toContainText('which is wrong')
    await expect(lease).not.toContainText('A check')
    await expect(page.getByTestId('symbols')).toContainText('wrong entry, ')
    expect(lettersOf(await savedSvg(page))).toMatch(/Renumberthering.*Publications.*whichiswrong/)
  })
})
