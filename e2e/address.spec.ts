/** Tests that the URL in the address bar reproduces the run and the view. */
import type { Page } from '@playwright/test'
import { isRecorded } from './address.ts'
import { test } from './fixtures.ts'
import { MESH, card, clickNode, cutLink, drawer, expect, live, newRun, openScenario } from './page.ts'
import { openSession, showView, switchOff, until, watcherOf } from './page.ts'
import { choosePane, expectPane } from './stage.ts'
import { layersButton, openTimeline, pause, play } from './time.ts'

/** Returns the time, digest, commands, playback state and selection that the page shows. */
const momentOf = (page: Page) =>
  page.evaluate(() => {
    const { t, digest, commands, playing, selected } = window.ringcast
    return { t: t.toFixed(2), digest, commands, playing, selected }
  })
type Moment = Awaited<ReturnType<typeof momentOf>>

/** Waits until the page is connected and shows this moment. */
async function shows(page: Page, moment: Moment): Promise<void> {
  await live(page)
  await expect.poll(() => momentOf(page)).toEqual(moment)
}

const sessionOf = (page: Page): Promise<string> => page.evaluate(() => window.ringcast.session)

test('the address reproduces the run and the view @slow', async ({ page, context, server }) => {
  await openSession(page, MESH)
  const [opened, own] = [page.url(), await sessionOf(page)]
  const entries = await page.evaluate(() => history.length)
  const friend = await context.newPage()
  await page.bringToFront()

  await test.step('the URL keeps its link while the run advances, and gets a new link after a command', async () => {
    await play(page)
    await expect(page).toHaveURL(`${opened}&then=play`)
    await switchOff(page, 'K')
    await expect(page).toHaveURL((url) => !url.href.startsWith(opened))
    await expect(page).toHaveURL(/#s1\.[\w-]+&node=K&then=play$/)
    await friend.goto(page.url())
    await until(friend, () => window.ringcast?.playing && window.ringcast.node('K')?.alive === false)
    await friend.goto('about:blank')
  })

  await pause(page)
  await isRecorded(page)
  await openTimeline(page)
  await showView(page, 'Events')
  await choosePane(page, 'overlay')
  await expect(page).toHaveURL(/#s1\.[\w-]+&view=ring&node=K&drawer=events&timeline=open$/)
  const [address, moment] = [page.url(), await momentOf(page)]
  expect(await page.evaluate(() => history.length)).toBe(entries)

  async function hasView(tab: Page): Promise<void> {
    await shows(tab, moment)
    await expectPane(tab, 'overlay')
    await expect(drawer(tab).getByRole('tab', { name: 'Events', selected: true })).toBeVisible()
    await expect(layersButton(tab)).toHaveAttribute('aria-expanded', 'true')
    await expect(tab).toHaveURL(address)
  }

  await test.step('another tab gets a copy, paused at the same moment', async () => {
    await friend.goto(address)
    await hasView(friend)
    expect(await sessionOf(friend)).not.toBe(own)
    await friend.goto('about:blank')
  })

  await test.step('a reload resumes the session, whose token is not in the address', async () => {
    await page.reload()
    await hasView(page)
    expect(await sessionOf(page)).toBe(own)
    const saved = await page.evaluate(() => sessionStorage.getItem('ringcast.session') ?? '')
    expect(address).not.toContain((JSON.parse(saved) as { token: string }).token)
  })

  await test.step('a link from Share plays up to the moment and stops there', async () => {
    await page.getByRole('button', { name: 'Share', exact: true }).click()
    const shared = await page.getByTestId('share-url').inputValue()
    await page.keyboard.press('Escape')
    await friend.goto(shared)
    await shows(friend, moment)
    await expectPane(friend, 'overlay')
    await expect(friend).toHaveURL(shared)
    await friend.close()
  })

  await test.step("a watcher follows the presenter's pictures", async () => {
    const watcher = await watcherOf(page)
    await expectPane(watcher, 'overlay')
    await choosePane(page, 'network')
    await expectPane(watcher, 'network')
    await expect(watcher).toHaveURL(`${server.url}/#watch.${own}`)
    await watcher.close()
  })
})

test('Back returns to the selected link, and an entry of version 2.2.0 still opens @slow', async ({
  page,
}) => {
  await openSession(page, { ...MESH, topology: { kind: 'line', n: 3 }, events: [] })
  await cutLink(page, ['0', '1'])
  await choosePane(page, 'network')
  await expect(page).toHaveURL(/&view=map&link=0&link=1$/)
  const own = await sessionOf(page)
  await newRun(page, () => openSession(page, MESH))
  await expectPane(page, 'both')
  await page.goBack()
  await expect(card(page)).toHaveAccessibleName('Link 0–1')
  await expectPane(page, 'network')

  await page.evaluate(() => {
    const { link: _link, view: _view, ...old } = history.state as Record<string, unknown>
    history.replaceState(old, '', '/')
  })
  await page.reload()
  await live(page)
  expect(await sessionOf(page)).toBe(own)
})

test('a run that is too large for the address survives a reload and Back @long', async ({ page, server }) => {
  const events = Array.from({ length: 4000 }, (_, k) => ({
    t: 1000 + Math.sqrt(k),
    do: 'publish',
    node: String(k % 5),
    channel: 'c',
  }))
  const large = { ...MESH, topology: { kind: 'line', n: 5 }, events, duration_s: 2000 }
  await openSession(page, MESH)
  await Promise.all([
    page.getByText('To send the run to somebody, use Share.').waitFor({ timeout: 60_000 }),
    openScenario(page, large),
  ])
  await pause(page)
  await isRecorded(page)
  await clickNode(page, '2')
  await expect(card(page)).toBeVisible()
  const moment = await momentOf(page)
  await expect(page).toHaveURL('/')

  // The tab's storage keeps so long a link only for the latest run, so only the history entry has it afterwards.
  await newRun(page, () => openSession(page, MESH))
  await page.reload()
  await live(page)
  await newRun(page, () => server.endSessions())
  await page.goBack()
  await shows(page, moment)
  await page.reload()
  await shows(page, moment)
  await expect(page).toHaveURL('/')
})
