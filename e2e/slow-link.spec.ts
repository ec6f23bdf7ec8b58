/** Tests copies and the download of Python on a slow link that fails, and the sizes of a phone's downloads. */
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { PYTHON_MS, openEditor } from './editor.ts'
import { test as base } from './fixtures.ts'
import { LATER, laterScriptArrived, watchOrder } from './laterScript.ts'
import { MEASURING } from './measuring.ts'
import { expect, live, until } from './page.ts'
import { FailingProxy, SLOW_WIFI } from './proxy.ts'

const test = base.extend<{ wifi: FailingProxy }>({
  wifi: async ({ context, ownServer }, use) => {
    // Two slots stay free for the presenter, so there is room for the presenter's run and one copy.
    ownServer.moreSettings = { RINGCAST_MAX_SESSIONS: '4' }
    await ownServer.up()
    const wifi = await FailingProxy.start(ownServer.port)
    wifi.limit = SLOW_WIFI
    await use(wifi)
    await Promise.all(context.pages().map((page) => page.close()))
    await wifi.dispose()
  },
})
test.use({ python: true, reducedMotion: 'reduce' })

const GUIDE = readFileSync(new URL('../docs/in-class.md', import.meta.url), 'utf8')
const DOCUMENTED_PYTHON_MB = Number(/download Python \((\d+) MB\)/.exec(GUIDE)?.[1])

/** The budgets of a phone: for a lesson's first picture, for the cards and menus after it, and for a copy on the server. */
const MOST_BYTES = { firstPicture: 275_000, laterScript: 253_000, serverCopy: 700_000 }

const session = (page: Page): Promise<string> => page.evaluate(() => window.ringcast.session)
const copy = (page: Page): Promise<void> => page.getByRole('button', { name: 'Make my own copy' }).click()

/** Returns the megabytes that the page says it has downloaded, and their total. */
const shownMegabytes = async (page: Page): Promise<number[]> =>
  (await page.getByTestId('downloaded').innerText()).match(/[\d.]+/g)?.map(Number) ?? []

/** Interrupts the download, and expects the page to say so and to get further by itself. */
async function expectRecovery(page: Page, wifi: FailingProxy, mode: 'refuse' | 'silent'): Promise<void> {
  const arrived = async (): Promise<number> => (await shownMegabytes(page))[0] ?? 0
  await expect.poll(arrived, { timeout: PYTHON_MS }).toBeGreaterThan(0)
  wifi.set(mode)
  const notice = page.getByText('Download interrupted')
  await expect(notice).toBeVisible()
  const before = await arrived()
  wifi.set('pass')
  await expect.poll(arrived, { timeout: PYTHON_MS }).toBeGreaterThan(before)
}

test('on a slow link, a copy opens on the server, or else in the browser despite interruptions @slow', async ({
  page,
  context,
  ownServer,
  wifi,
}) => {
  test.setTimeout(400_000)
  await page.goto(`${ownServer.url}/#lesson.why-a-ring`)
  await live(page)
  const lecture = await session(page)
  const errors: Error[] = []
  async function student(phone: Page): Promise<Page> {
    phone.on('pageerror', (error) => errors.push(error))
    await phone.setViewportSize({ width: 390, height: 844 })
    await phone.goto(`${wifi.lanUrl}/#watch.${lecture}`)
    await live(phone)
    return phone
  }

  const first = await context.newPage()
  const wasPaintedFirst = await watchOrder(first)
  // The later script follows the picture at once, so the bytes are counted at its request.
  const untilPicture = first.waitForRequest(LATER, { timeout: 0 }).then(() => wifi.bytes.down)
  await student(first)
  await test.step('the first picture is small', async () => {
    expect(await wasPaintedFirst()).toBe(true)
    const bytes = await untilPicture
    process.stdout.write(`first picture after ${bytes} bytes\n`)
    expect(bytes).toBeLessThanOrEqual(MOST_BYTES.firstPicture)
    await laterScriptArrived(first)
    expect(wifi.bytes.down - bytes).toBeLessThanOrEqual(MOST_BYTES.laterScript)
  })

  await test.step('a copy opens on the server', async () => {
    const [began, before] = [performance.now(), wifi.bytes.down]
    await copy(first)
    // The copy's process has the lowest priority, so it waits while other tests are busy.
    await until(first, () => window.ringcast.verified === true, PYTHON_MS)
    const [ms, bytes] = [performance.now() - began, wifi.bytes.down - before]
    process.stdout.write(`copy on the server after ${ms.toFixed(0)} ms and ${bytes} bytes\n`)
    if (MEASURING) expect(ms).toBeLessThan(10_000)
    expect(bytes).toBeLessThanOrEqual(MOST_BYTES.serverCopy)
    expect(await ownServer.sessions()).toEqual([lecture, await session(first)])
    await expect(first.getByRole('button', { name: 'Back to watching' })).toBeVisible()
  })

  await test.step("the editor's download of Python continues after a refused connection", async () => {
    await openEditor(first)
    await expectRecovery(first, wifi, 'refuse')
    // The tab keeps its slot, but does not download or start Python again.
    await first.route('**/page/', () => undefined)
    await first.reload()
    await live(first)
  })

  const second = await student(await context.newPage())
  await test.step('without a free slot, the copy goes to the browser, and says why and how large it is', async () => {
    await copy(second)
    await second.waitForURL(`${wifi.lanUrl}/page/#s*`)
    await expect(second.getByText('The server has no free slot')).toBeVisible()
    const [, files = 0] = await shownMegabytes(second)
    // The total lacks the page and the worker's script, which have arrived before.
    const before = await second.evaluate(() =>
      (performance.getEntries() as PerformanceResourceTiming[])
        .filter(({ name }) => /\/page\/(#|$|.*worker\.js)/.test(name))
        .reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0),
    )
    process.stdout.write(`Python has ${files} MB, and its page and script have ${before} bytes\n`)
    expect(Math.round(files + before / 1e6)).toBe(DOCUMENTED_PYTHON_MB)
  })

  await test.step('the download continues after a silent stall, and the copy is identical', async () => {
    await expectRecovery(second, wifi, 'silent')
    wifi.limit = null
    await until(second, () => window.ringcast.verified === true, PYTHON_MS)
  })
  expect(await page.evaluate(() => window.ringcast.live && window.ringcast.session)).toBe(lecture)
  expect(errors).toEqual([])
})
