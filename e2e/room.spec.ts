/** Tests that the network keeps its room, and that nothing covers it, with each panel and on each small screen. */
import type { Locator, Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { ifLong } from './long.ts'
import {
  MESH,
  card,
  clickBetween,
  clickNode,
  closeDrawer,
  drawer,
  expect,
  openSession,
  showDetails,
  showView,
  menuItem,
  switchOff,
  until,
} from './page.ts'
import { stepCard, story, whyDetails, whyLink } from './story.ts'
import { openTimeline, layersButton, stepTo } from './time.ts'
import { coveredOrCut, drawnNetwork, missing, settled, type Size } from './uncovered.ts'

const PHONE: Size = [390, 844]
const LAPTOP: Size = [1366, 650]
const screens = (): Size[] => [...ifLong<Size>([1280, 720], [1024, 768]), PHONE, LAPTOP]
/** Nodes of this radius have their names inside, px. */
const NAMED = 9
/** The story may shorten the title of a place or of a step of Why?. */
const SHORTENED_TITLE = /^text .* is cut off by <(b \S+|span ellipsis)>/

/** After the cut, E misses what F publishes at 28 s. */
const CUT = {
  ...MESH,
  events: [
    ...MESH.events,
    { t: 3, do: 'subscribe', node: 'E', channel: 'weather' },
    { t: 22, do: 'fail-link', link: ['F', 'K'] },
  ],
}

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true })

async function resize(page: Page, [width, height]: Size): Promise<void> {
  await page.setViewportSize({ width, height })
  await settled(page)
}

type Check = (panel: string, ...needs: Locator[]) => Promise<void>

/**
 * Measures the network as it is shown, and returns two checks of a panel on each screen. Every panel must cover nothing,
 * and show what it `needs`. A panel that explains the network leaves it half of its height, and its names. A panel that
 * has a subject of its own, such as the code, leaves it 40 %, and its names except on a phone.
 */
async function roomChecks(page: Page): Promise<{ expectRoom: Check; expectSomeRoom: Check }> {
  const usual = new Map<Size, number>()
  for (const screen of screens()) {
    await resize(page, screen)
    usual.set(screen, (await drawnNetwork(page)).height)
  }
  const check =
    (share: number, namesOnPhone: boolean): Check =>
    async (panel, ...needs) => {
      await page.mouse.move(0, 0)
      await expect(needs[0]!).toBeVisible()
      for (const [screen, full] of usual) {
        await resize(page, screen)
        const problems = async (): Promise<string[]> => {
          const { height, radius, coveredBy } = await drawnNetwork(page)
          return [
            ...(height < share * full ? [`the network is ${height} px high instead of ${full} px`] : []),
            ...(radius < NAMED && (namesOnPhone || screen !== PHONE)
              ? [`the nodes have a radius of ${radius} px`]
              : []),
            ...coveredBy.map((text) => `the network is covered by "${text}"`),
            ...(await coveredOrCut(page)).filter((problem) => !SHORTENED_TITLE.test(problem)),
            ...(await missing(needs)),
          ]
        }
        await expect
          .configure({ soft: true })
          .poll(problems, `${panel} at ${screen.join(' x ')}`)
          .toEqual([])
      }
    }
  return { expectRoom: check(0.5, true), expectSomeRoom: check(0.4, false) }
}

/** Returns the width and the height of the area around a button's middle in which a tap hits it, px. */
const targetOf = (one: Locator): Promise<number[]> =>
  one.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect()
    const offsets = Array.from({ length: 101 }, (_, k) => k - 50)
    const hits = (dx: number, dy: number): boolean =>
      document.elementFromPoint(x + width / 2 + dx, y + height / 2 + dy) === element
    return [offsets.filter((dx) => hits(dx, 0)).length, offsets.filter((dy) => hits(0, dy)).length]
  })

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  // A window in full screen cannot be resized, so the browser refuses, and Present fills the window instead.
  await page.addInitScript(() => {
    Element.prototype.requestFullscreen = () => Promise.reject(new Error('refused'))
  })
})

test('each panel of a run leaves the network its room @slow', async ({ page }) => {
  await openSession(page, CUT)
  await stepTo(page, 19)
  const { expectRoom, expectSomeRoom } = await roomChecks(page)
  const preview = page.getByTestId('preview')

  await stepTo(page, 28)
  await expect(preview).toContainText('From G')
  await expectRoom('the chart and the preview after a fault', preview, page.locator('[data-saved=repair]'))
  await clickNode(page, 'F')
  await page.keyboard.press('p')
  await page.keyboard.press('Escape')
  await stepTo(page, 30)
  await clickNode(page, 'K')
  await expectRoom('the card of a node', preview, card(page))
  await expectSomeRoom('the details', (await showDetails(page)).getByRole('tab').first())
  await showView(page, 'Events')
  await expectSomeRoom('the events', drawer(page))
  await closeDrawer(page)
  await clickBetween(page, ['G', 'J'])
  await expect(preview).toContainText('If you cut')
  await expectRoom('the card of a link', preview, card(page))
  await menuItem(page, 'Lose some messages…')
  await expect(card(page).getByRole('button', { name: 'Set' })).toBeVisible()
  expect((await drawnNetwork(page)).coveredBy).toEqual([])
  await card(page).getByRole('menuitem').first().focus()
  await page.keyboard.press('Escape')

  await whyLink(page).click()
  const belief = page.getByTestId('belief')
  await expectRoom('Why?', belief, stepCard(page).getByRole('button', { name: 'Next' }))
  await whyDetails(page)
  await expectSomeRoom('the details of Why?', drawer(page))
  await page.keyboard.press('Escape')
  await until(page, () => window.ringcast.present === null)

  await openTimeline(page)
  await expectSomeRoom('the timeline', page.locator('[data-layer=tree]'))
  await layersButton(page).click()
  await page.keyboard.press('v')
  await expectSomeRoom('the code', page.locator('.cm-editor'))
  await page.keyboard.press('v')

  await test.step('on a phone, the buttons of the story are targets of 44 px', async () => {
    await resize(page, PHONE)
    for (const name of ['More', 'Undo', 'Why?'])
      await expect(story(page).getByRole('button', { name, exact: true }).first()).toBeVisible()
    for (const one of await story(page).getByRole('button').all())
      expect.soft(Math.min(...(await targetOf(one))), await one.innerText()).toBeGreaterThanOrEqual(44)
    await resize(page, LAPTOP)
  })

  await page.keyboard.press('t')
  await button(page, 'Ask').click()
  await button(page, 'A choice').click()
  await page.getByRole('dialog').getByRole('button', { name: 'Ask', exact: true }).click()
  await expectRoom('a poll', button(page, 'Show the answers'), page.getByText('No', { exact: true }))
})

test('a lesson leaves the network its room, also with a card and Why? @slow', async ({ page }) => {
  await page.goto('/#lesson.leases.8')
  await expect(button(page, 'Run it')).toBeEnabled({ timeout: 60_000 })
  const { expectRoom, expectSomeRoom } = await roomChecks(page)
  await switchOff(page, 'K')
  await clickNode(page, 'G')
  await expectSomeRoom('a lesson with the chart and a card', card(page))
  await menuItem(page, 'Publish')
  await page.keyboard.press('Escape')
  await button(page, 'Run it').click()
  await expect(page.getByText('Solved with 1 fault')).toBeVisible()
  await whyLink(page).click()
  await expectRoom('Why? in a lesson', stepCard(page).getByRole('group'), stepCard(page))
})
