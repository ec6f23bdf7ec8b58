/** Tests servers below root paths of one host. A proxy records every request that belongs to none of the servers. */
import { once } from 'node:events'
import { type IncomingMessage, createServer, request } from 'node:http'
import { type AddressInfo, connect } from 'node:net'
import type { Page } from '@playwright/test'
import { LAN_HOST } from './browser.ts'
import { test as base } from './fixtures.ts'
import { expect, live, onFastLink, openMesh, until } from './page.ts'
import { openForm } from './palette.ts'
import { RELEASED_SWEEP as SWEEP, type Server } from './server.ts'
import { goToStep } from './setup.ts'

const PATH = '/teaching/ringcast'

interface Host {
  /** As another computer would see it. */
  origin: string
  /** Serves `server` below `path`. The first path that matches counts. */
  mount(path: string, server: Server, how: 'remove the path' | 'pass it on'): void
}

const test = base.extend<{ host: Host }>({
  host: async ({ context, ownServer }, use) => {
    ownServer.flags = ['--root-path', PATH]
    await ownServer.addReleasedSweep()
    await ownServer.up()
    const mounts: Parameters<Host['mount']>[] = []
    const strays: string[] = []
    const target = ({ url = '' }: IncomingMessage) => {
      const found = mounts.find(([path]) => url.startsWith(`${path}/`))
      if (!found) return void strays.push(url)
      const [path, { port }, how] = found
      return { host: '127.0.0.1', port, path: how === 'pass it on' ? url : url.slice(path.length) }
    }
    const proxy = createServer((asked, answer) => {
      const to = target(asked)
      if (!to) return void answer.writeHead(404).end()
      const passed = request({ ...to, method: asked.method, headers: asked.headers, agent: false }, (got) =>
        got.pipe(answer.writeHead(got.statusCode ?? 502, got.headers)),
      )
      asked.pipe(passed).on('error', () => answer.destroy())
    })
    proxy.on('upgrade', (asked, socket) => {
      const to = target(asked)
      if (!to) return void socket.destroy()
      const server = connect(to.port, to.host).on('error', () => socket.destroy())
      const headers = Object.entries(asked.headers).map(([name, value]) => `${name}: ${String(value)}\r\n`)
      server.write(`GET ${to.path} HTTP/1.1\r\n${headers.join('')}\r\n`)
      socket.on('error', () => server.destroy())
      socket.pipe(server).pipe(socket)
    })
    await once(proxy.listen(0, '127.0.0.1'), 'listening')
    const { port } = proxy.address() as AddressInfo
    await use({ origin: `http://${LAN_HOST}:${port}`, mount: (...mount) => void mounts.push(mount) })
    await Promise.all(context.pages().map((page) => page.close())) // before the proxy stops
    proxy.close().closeAllConnections()
    expect(strays, 'no request leaves the root path').toEqual([])
  },
})

// Browsers say that they ignore this header without https.
test.use({ expectedErrors: [/Cross-Origin-Opener-Policy header has been ignored/] })

const session = (page: Page): Promise<string> => page.evaluate(() => window.ringcast.session)
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

test.use({ reducedMotion: 'reduce' })

test('links, lessons, documentation and sweeps stay below the root path @long', async ({
  page,
  host,
  ownServer,
}) => {
  test.setTimeout(120_000)
  host.mount(PATH, ownServer, 'remove the path')
  const home = `${host.origin}${PATH}/`
  // Without a proxy, and without the last slash.
  await openMesh(page, ownServer.url + PATH)
  // In the owner's tab, the address would turn into a link to the run.
  const watcher = await page.context().newPage()
  await watcher.goto(`${ownServer.url}${PATH}#watch.${await session(page)}`)
  await live(watcher)
  await expect(watcher).toHaveURL(`${ownServer.url}${PATH}/#watch.${await session(page)}`)
  await watcher.close()

  await page.goto(`${home}#lesson.publish-subscribe`)
  await live(page)
  await goToStep(page, 4)
  await expect(page).toHaveURL(`${home}#lesson.publish-subscribe.4`)

  await button(page, 'Share').click()
  await expect(page.getByTestId('share-url')).toHaveValue(new RegExp(`^${home}#s`))
  await button(page, 'Watch live').click()
  await expect(page.getByTestId('watch-url')).toHaveValue(`${home}#watch.${await session(page)}`)
  await button(page, 'Embed').click()
  await expect(page.getByTestId('embed-code')).toHaveValue(new RegExp(`src="${home}page/[\\d.]+html\\?embed`))
  const file = page.waitForEvent('download')
  await page.getByText('Take it with you').click()
  expect(await (await file).failure()).toBeNull()
  await button(page, 'QR code').click()
  await expect(page.getByTestId('qr')).toHaveAccessibleName(new RegExp(`^QR code of ${home}s/`))
  await page.goto(((await page.getByTestId('qr').getAttribute('aria-label')) ?? '').split(' ').pop() ?? '')
  await until(page, () => window.ringcast?.verified === true)

  await button(page, 'Sweep on Spark').click()
  await expect(page).toHaveURL(`${home}sweep`)
  await page.goto(`${home}sweep/${SWEEP}#run=0`)
  await expect(page.getByTestId('sweep-chart')).toHaveAttribute('data-dots', '6')
  await button(page, 'Export').click()
  await expect(page.getByRole('textbox', { name: 'Link to this sweep' })).toHaveValue(
    new RegExp(`^${home}sweep/${SWEEP}`),
  )
  const rows = page.waitForEvent('download')
  await page.getByRole('link', { name: /CSV/ }).first().click()
  expect(await (await rows).failure()).toBeNull()
  await button(page, 'Open in Play').click()
  await expect(page).toHaveURL(new RegExp(`^${home}#s1\\.`))
  await page.goBack()
  await button(page, 'Run again').click()
  await expect(page).toHaveURL(new RegExp(`^${home}sweep/${SWEEP}-`))
  // This server has no Spark, so the sweep fails. Only the cookie tells its owner after a reload.
  await page.reload()
  const resumed = page.waitForResponse(/\/resume$/)
  await button(page, 'Resume').click()
  expect((await resumed).status()).toBe(200)
  for (const cookie of await page.context().cookies()) expect(cookie.path).toMatch(new RegExp(`^${PATH}/`))

  await page.goto(home)
  await live(page)
  await openForm(page, 'Help')
  const docs = page.getByRole('link', { name: 'Documentation' })
  await page.goto(await docs.evaluate((link: HTMLAnchorElement) => link.href))
  await page.locator('a.program').click()
  await live(page)
  expect(page.url()).toContain(home)
})

test('below a root path, a student watches, runs a copy in the browser, and returns @long', async ({
  page,
  host,
  ownServer,
}) => {
  test.setTimeout(300_000) // the copy starts Python
  host.mount(PATH, ownServer, 'pass it on')
  await openMesh(page, ownServer.url + PATH)
  const watched = `${host.origin}${PATH}/#watch.${await session(page)}`
  await page.goto(watched)
  await onFastLink(page)
  await button(page, 'Make my own copy').click()
  await page.waitForURL(`${host.origin}${PATH}/page/#s*`)
  await live(page)
  await openForm(page, 'Help')
  await expect(page.getByRole('link', { name: 'Documentation' })).toHaveAttribute('href', `${PATH}/docs/`)
  await page.keyboard.press('Escape')
  await button(page, 'Back to watching').click()
  await expect(page.getByText('You are watching')).toBeVisible()
  expect(page.url()).toBe(watched)
})

test('two servers of one host keep their runs apart in one tab @slow', async ({
  page,
  host,
  ownServer,
  server,
}) => {
  host.mount(PATH, ownServer, 'pass it on')
  host.mount('', server, 'pass it on')
  const visit = async (path: string): Promise<string> => {
    await page.goto(`${host.origin}${path}/`)
    await live(page)
    return session(page)
  }
  const first = [await visit(''), await visit(PATH)]
  expect([await visit(''), await visit(PATH)]).toEqual(first)
  expect(await page.evaluate(() => sessionStorage.getItem('ringcast.session'))).toContain(first[0])
  const names = (await page.context().cookies()).map(({ name }) => name)
  expect(new Set(names).size, 'each has a cookie of its own').toBe(2)
})
