/** Tests sharing a run as a link, a live view, a picture, a citation and a file. */
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { test } from './fixtures.ts'
import {
  clickNode,
  clickable,
  expect,
  grown,
  live,
  menuItem,
  openMesh,
  openCondition,
  openNetworks,
  openSession,
  serveClass,
  setupPanel,
  switchOff,
  until,
} from './page.ts'
import { startButton, startRun } from './setup.ts'
import { pause, timeButton } from './time.ts'

test('a shared link replays up to its moment, shows its question, and is identical until a command @firefox @slow', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openMesh(page)
  await grown(page)
  const victim = await clickable(page)
  await switchOff(page, victim)
  await pause(page)

  const moment = await page.evaluate(() => window.ringcast.t)
  await page.getByRole('button', { name: 'Share' }).click()
  const address = page.getByTestId('share-url')
  const before = await address.inputValue()
  await page.getByLabel('Question about this moment').fill('Who notices first?')
  await expect(address).not.toHaveValue(before)
  const url = await address.inputValue()
  expect(new URL(url).hash).toMatch(/^#s1\./)
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(url)

  const friend = await context.newPage()
  // The page listens to its own WebSocket, because Playwright reports no WebSocket events in Firefox.
  await friend.addInitScript((end) => {
    window.WebSocket = class extends WebSocket {
      constructor(...options: ConstructorParameters<typeof WebSocket>) {
        super(...options)
        this.addEventListener('message', ({ data }) => {
          const state = typeof data === 'string' && (JSON.parse(data) as { t: number; playing?: boolean })
          if (state && state.playing && state.t < end) Object.assign(window, { ranBeforeTheMoment: true })
        })
      }
    }
  }, moment)
  await friend.goto(url)
  await live(friend)
  await until(friend, () => 'ranBeforeTheMoment' in window)
  await expect(friend.getByTestId('shared-moment')).toContainText('Who notices first?')
  await until(friend, () => window.ringcast.verified !== null && !window.ringcast.playing)
  expect(await friend.evaluate(() => window.ringcast.t)).toBeCloseTo(moment, 2)
  await expect(friend.getByTestId('identical')).toBeVisible()
  await expect(friend).toHaveURL(url)
  expect(await friend.evaluate((id) => window.ringcast.node(id)?.alive, victim)).toBe(false)

  await friend.getByRole('button', { name: 'Again' }).click()
  await friend.waitForFunction((t) => window.ringcast.present !== null && window.ringcast.t < t, moment)
  await until(friend, () => window.ringcast.present === null)

  await clickNode(friend, victim)
  await menuItem(friend, 'Switch on')
  await friend.waitForFunction((id) => window.ringcast.node(id)?.alive === true, victim)
  await expect(friend.getByTestId('identical')).toBeHidden()
  await expect(friend).toHaveURL(({ hash }) => hash.startsWith('#s1.') && !url.includes(hash.split('&')[0]!))
})

test('a shared moment opens on a phone @long', async ({ page, browser, baseURL }) => {
  await openMesh(page)
  await until(page, () => window.ringcast.t > 4)
  await page.getByRole('button', { name: 'Share' }).click()
  const address = page.getByTestId('share-url')
  const before = await address.inputValue()
  await page.getByLabel('Question about this moment').fill('Who is the root?')
  await expect(address).not.toHaveValue(before)
  const url = await address.inputValue()

  const context = await browser.newContext({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
    ...(baseURL === undefined ? {} : { baseURL }),
  })
  const phone = await context.newPage()
  await phone.goto(url)
  await live(phone)
  await until(phone, () => window.ringcast.verified === true)
  const moment = phone.getByTestId('shared-moment')
  await expect(moment).toContainText('Who is the root?')
  await expect(moment).toBeInViewport({ ratio: 1 })
  expect(await phone.evaluate(() => window.ringcast.playing), 'a run that played plays on').toBe(true)
  await moment.getByRole('button', { name: 'Dismiss' }).tap()
  await expect(moment).toBeHidden()
  await phone.getByRole('button', { name: 'Share' }).tap()
  await expect(phone.getByTestId('share-url')).toBeInViewport({ ratio: 1 })
  await context.close()
})

test.describe('a link that cannot be opened', () => {
  test.use({ expectedErrors: [/422|404/] })

  for (const [what, path] of [
    ['truncated', '/#s1.eJyrVkrLz1eyUkpKLFKq'],
    ['altered', '/#s1.!!!!'],
    ['from a newer version', '/#s9.eJyrVkrLz1eyUkpKLFKq'],
    ['unknown', '/s/0123456789abcdef'],
  ] as const) {
    test(
      `${what}: shows the reason and offers an example instead`,
      { tag: what === 'truncated' ? '@slow' : '@long' },
      async ({ page }) => {
        await page.goto(path)
        const obstacle = page.getByTestId('obstacle')
        await expect(obstacle).toContainText('This link cannot be opened')
        await expect(obstacle.getByRole('alert')).not.toBeEmpty()
        await obstacle.getByRole('button', { name: 'Start with an example' }).click()
        await live(page)
        await expect(obstacle).toBeHidden()
      },
    )
  }
})

test('panels that open before the run wait for it, and Share warns about a loopback address @long', async ({
  page,
  context,
}) => {
  let answer = (): void => undefined
  const asked = new Promise<void>((resume) => (answer = resume))
  await context.route('**/api/sessions', async (route) => {
    await asked
    await route.continue({ postData: { example: 'psvr-fig5' } })
  })
  await page.goto('/')
  await openCondition(page, 'Radio')
  await expect(setupPanel(page)).toContainText('Choose a network')
  await expect(startButton(page)).toBeDisabled()
  await page.getByRole('button', { name: 'Share' }).click()
  const panel = page.getByRole('dialog', { name: 'Share this moment' })
  await expect(panel).toContainText('Waiting for the run')
  const other = await context.newPage()
  await other.goto('/')
  await other.getByRole('button', { name: 'Share' }).press('q')
  const code = other.getByRole('dialog', { name: 'QR code' })
  await expect(code).toContainText('Waiting for the run')
  answer()
  await live(page)
  await expect(code).toContainText(/Only this computer can open 127.0.0.1.*--class/)
  await expect(other.getByTestId('qr')).toBeHidden()
  await expect(page.getByTestId('share-url')).toHaveValue(/#s1\./)
  await expect(panel.getByTestId('caution')).toContainText('Only this computer')
  await expect(panel.getByRole('button', { name: 'QR code' })).toBeHidden()
})

test('others on the network can open the links, and copy them without a clipboard @long', async ({
  page,
  context,
  server,
}) => {
  const lan = server.lanUrl
  await serveClass(page, lan)
  await openMesh(page, server.url)
  await page.getByRole('button', { name: 'Share' }).click()
  await page.getByRole('button', { name: 'Watch live' }).click()
  const watch = await page.getByTestId('watch-url').inputValue()
  expect(new URL(watch).origin).toBe(lan)
  expect(new URL(await page.getByTestId('share-url').inputValue()).origin).toBe(lan)

  await expect(page.getByTestId('caution')).toBeHidden()
  await page.getByRole('button', { name: 'Show a QR code' }).click()
  await expect(page.getByTestId('qr')).toHaveAccessibleName(`QR code of ${watch}`)

  const student = await context.newPage()
  await student.goto(watch)
  await live(student)
  expect(await student.evaluate(() => 'clipboard' in navigator)).toBe(false)
  await student.getByRole('button', { name: 'Share' }).click()
  await student.getByRole('button', { name: 'Watch live' }).click()
  await student.getByRole('button', { name: 'Copy: Link to watch live' }).click()
  await expect(student.getByTestId('watch-url')).toHaveValue(watch)
  expect(await student.evaluate(() => getSelection()?.toString())).toBe(watch)
})

test('a watcher sees the run, cannot act on it, can fork it, and comes back @slow', async ({
  page,
  browser,
  baseURL,
}) => {
  await openMesh(page)
  const session = await page.evaluate(() => window.ringcast.session)
  const context = await browser.newContext({ ...(baseURL === undefined ? {} : { baseURL }) })
  const watcher = await context.newPage()
  await watcher.goto(`/#watch.${session}`)
  await live(watcher)
  expect(await watcher.evaluate(() => window.ringcast.session)).toBe(session)
  await expect(watcher.getByText('You are watching')).toBeVisible()
  const playButton = timeButton(watcher, 'Pause').or(timeButton(watcher, 'Play'))
  await expect(playButton).toBeDisabled()
  await watcher.getByRole('button', { name: 'Make my own copy' }).click()
  await watcher.waitForFunction((id) => window.ringcast.session !== id && window.ringcast.live, session)
  await expect(playButton).toBeEnabled()
  await watcher.reload()
  await watcher.getByRole('button', { name: 'Back to watching' }).click()
  await watcher.waitForFunction((id) => window.ringcast.session === id && window.ringcast.live, session)
  await expect(watcher.getByText('You are watching')).toBeVisible()
  await context.close()
})

test('a long link can be shortened, and opens the same run @long', async ({ page, context, server }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await serveClass(page, server.lanUrl)
  await openMesh(page)
  // A network of its own makes a long link: a circle of 400 with unguessable names.
  const names = Array.from({ length: 400 }, (_, i) => `${(i * 7919) % 104_729}-${(i * 6101) % 15_485_863}`)
  const list = names.map((name, i) => `${name} ${names[(i + 1) % names.length] ?? ''}`).join('\n')
  await openNetworks(page)
  await page.getByRole('button', { name: 'Open a file' }).click()
  await page
    .getByTestId('file')
    .setInputFiles({ name: 'circle.edges', mimeType: 'text/plain', buffer: Buffer.from(list) })
  await startRun(page)
  await pause(page)

  await page.getByRole('button', { name: 'Share' }).click()
  const panel = page.getByRole('dialog', { name: 'Share this moment' })
  await panel.getByRole('button', { name: 'Make a short link' }).click()
  await expect(panel).toContainText('keeps it until')
  const url = await page.getByTestId('share-url').inputValue()
  expect(new URL(url).pathname).toMatch(/^\/s\/[\w-]+$/)
  await panel.getByRole('button', { name: 'QR code' }).click()
  await expect(page.getByTestId('qr')).toHaveAccessibleName(`QR code of ${url}`)
  await page.keyboard.press('Escape')
  await expect(page.getByTestId('qr')).toBeHidden()

  const friend = await context.newPage()
  await friend.goto(url)
  await live(friend)
  await until(friend, () => window.ringcast.verified !== null)
  await expect(friend.getByTestId('identical')).toBeVisible()
  await expect(friend).toHaveURL(url)
})

test('a link that is too long for a browser is shortened at once', async ({ page }) => {
  await page.route('**/api/moments', async (route) => {
    const made = (await (await route.fetch()).json()) as object
    await route.fulfill({ json: { ...made, length: 2 ** 21 } })
  })
  await openMesh(page)
  await page.getByRole('button', { name: 'Share' }).click()
  await expect(page.getByTestId('share-url')).toHaveValue(/\/s\/[\w-]+/)
})

test('a run is exported as SVG, PNG, a video and a citation that reproduces its digest @slow', async ({
  page,
}) => {
  await openMesh(page)
  await page.getByRole('button', { name: 'Share' }).click()
  await page.getByLabel('Question about this moment').fill('Where is the <root>?')
  // The typed question outlasts the panel.
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'Share' }).click()
  await page.getByRole('button', { name: 'Picture' }).click()
  const saved = async (button: string): Promise<Buffer> => {
    const download = page.waitForEvent('download', { timeout: 60_000 })
    await page.getByRole('button', { name: button }).click()
    return readFileSync(await (await download).path())
  }
  const svg = (await saved('SVG')).toString()
  expect(svg).toContain('<title>Where is the &lt;root&gt;?</title>')
  expect(svg).toContain('>Where is the &lt;root&gt;?</text>')
  expect(svg.match(/<path /g)?.length).toBeGreaterThan(17)
  expect(svg).not.toMatch(/NaN|undefined/)
  expect((await saved('PNG')).subarray(1, 4).toString()).toBe('PNG')
  expect((await saved('Record 8 s')).subarray(0, 4).toString('hex')).toBe('1a45dfa3') // WebM
  await page.getByRole('button', { name: 'Cite' }).click()
  // Whoever follows the citation gets the same run.
  const cited = await page.getByTestId('bibtex').inputValue()
  const [, digest, until_s] = /Digest (\w{16}) at .*-\{\}-until ([\d.]+)/.exec(cited) ?? []
  const { stdout } = spawnSync('.venv/bin/python', ['-m', 'ringcast', 'run', '-', '--until', until_s ?? ''], {
    cwd: resolve(import.meta.dirname, '..'),
    input: await saved('Scenario'),
    encoding: 'utf8',
  })
  expect((JSON.parse(stdout) as { digest: string }).digest).toBe(digest)
})

test('Cite shows the warnings about the results, which a session does not announce', async ({ page }) => {
  await openSession(page, {
    version: 1,
    topology: { kind: 'line', n: 3 },
    protocol: { name: 'flooding' },
    events: [
      { t: 0, do: 'fail-node', node: '0' },
      { t: 0, do: 'publish', node: '0', channel: 'news' },
    ],
    duration_s: 5,
  })
  await page.getByRole('button', { name: 'Share' }).click()
  await page.getByRole('button', { name: 'Cite' }).click()
  await expect(page.getByTestId('caution').filter({ hasText: 'Failed nodes ignored all' })).toBeVisible()
  await expect(page.getByTestId('warning')).toBeHidden()
})

test('a link from another engine version shows a warning, and can be opened anyway @slow', async ({
  page,
}) => {
  const make = [
    'from engine.scenario.share_link import Shared, encode',
    'from engine.scenario.scenario import load_scenario',
    's = {"version": 1, "topology": {"kind": "builtin", "name": "psvr-fig5"}, "protocol": {"name": "psvr"}, "duration_s": 60}',
    'print(encode(Shared(load_scenario(s), engine="0.9.0", digest="0" * 16, end_s=2.0)))',
  ].join('\n')
  const { stdout } = spawnSync('.venv/bin/python', ['-c', make], {
    cwd: resolve(import.meta.dirname, '..'),
    encoding: 'utf8',
  })
  await page.goto(`/#${stdout.trim()}`)
  const obstacle = page.getByTestId('obstacle')
  await expect(obstacle).toContainText('recorded with Ringcast 0.9.0')
  await obstacle.getByRole('button', { name: 'Open it anyway' }).click()
  await live(page)
  await until(page, () => window.ringcast.verified !== null)
  await expect(page.getByTestId('different')).toBeVisible()
})

test('a long run is downloaded as a standalone HTML file without a long request URL @long', async ({
  page,
  server,
}) => {
  const events = Array.from({ length: 1500 }, (_, k) => ({
    t: 1000 + Math.sqrt(k),
    do: 'subscribe',
    node: String(k % 5),
    channel: 'c',
  }))
  await openSession(page, {
    version: 1,
    topology: { kind: 'line', n: 5 },
    protocol: { name: 'psvr' },
    events,
    duration_s: 2000,
  })
  const lengths: number[] = []
  page.on('request', (request) => lengths.push(request.url().length))
  await page.getByRole('button', { name: 'Share' }).click()
  const saved = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Take it with you' }).click()
  await expect(page.locator('a[href*="ringcast.html"]')).toHaveCount(0)
  const fragment = /"run":"([^"]+)"/.exec(readFileSync(await (await saved).path(), 'utf8'))?.[1] ?? ''
  expect(fragment.length).toBeGreaterThan(8192)
  expect(Math.max(...lengths)).toBeLessThan(2100)
  const opened = await page.request.post(`${server.url}/api/unlink`, { data: { fragment } })
  expect(((await opened.json()) as { scenario: { events: unknown[] } }).scenario.events).toHaveLength(1500)
})
