/**
 * Provides the fixtures of every browser test: `import { expect, test } from './fixtures.ts'`.
 *
 * A test gets a page whose relative addresses go to a real server, shared by the tests of one worker. It fails when
 * the page logs an error that it did not announce, or when the server prints a traceback.
 */
import { test as base, expect } from '@playwright/test'
import { adaptToFirefox } from './bidi.ts'
import { MEASURING } from './measuring.ts'
import { SERVER_MS, Server } from './server.ts'
import { startStaticHost } from './staticHost.ts'
import type { StaticHost } from './staticHost.ts'

/** The time between two painted frames. Without a graphics card, 60 frames a second would take most of the CPU. */
const PAINT_MS = 100

const WITHOUT_SPARK = { RINGCAST_MASTER: 'none' }

/** Replaces `requestAnimationFrame` in the page with a timer that fires every `every` milliseconds. */
function paintSeldom(every: number): void {
  // A timer drops the fraction of its delay. If it fired early, the next frame would follow at once.
  window.requestAnimationFrame = (paint) =>
    window.setTimeout(() => paint(performance.now()), every + 1 - (performance.now() % every))
  window.cancelAnimationFrame = (id) => window.clearTimeout(id)
}

function skipIntroduction(): void {
  try {
    localStorage.setItem('ringcast.introduced', '1')
  } catch {
    // Storage is denied, as in a frame of another site. The page shows no introduction there.
  }
}

/** Makes the download of Python hang. Opening the code would otherwise start Python, which takes 10 s of CPU time. */
function withholdPython(): void {
  const { fetch } = window
  window.fetch = (resource, options) =>
    typeof resource === 'string' && resource.endsWith('/page/')
      ? new Promise(() => undefined)
      : fetch(resource, options)
}

interface PerTest {
  /** A server of the test's own, to be started and stopped at will: `await ownServer.up()`. */
  ownServer: Server
  /** Errors in the browser's console that belong to the test: `test.use({ expectedErrors: [/WebSocket/] })`. */
  expectedErrors: RegExp[]
  /** Whether this is the browser's first visit, so that the web UI shows its introduction. */
  newcomer: boolean
  /** The test runs edited code, so the Code view may start Python: `test.use({ python: true })`. */
  python: boolean
  quiet: undefined
}

export interface PerWorker {
  server: Server
  /** Only this machine can reach the server, so it lists all its sweeps: `test.use({ privateServer: true })`. */
  privateServer: boolean
  /** The web UI without a server, on a static host and as the standalone HTML file. */
  staticHost: StaticHost
  /** Whether the web UI is loaded from a static host. */
  withoutServer: boolean
  /** The URL from which the web UI is loaded. */
  home: string
}

export const test = base.extend<PerTest, PerWorker>({
  browser: [
    async ({ browser, browserName }, use) => {
      if (browserName === 'firefox') adaptToFirefox(browser)
      await use(browser)
    },
    { scope: 'worker' },
  ],

  privateServer: [false, { option: true, scope: 'worker' }],

  server: [
    async ({ privateServer }, use) => {
      // Opening the sweep form would start Spark. Tests that run sweeps have their own server.
      const server = await Server.create({ ...WITHOUT_SPARK, ...(privateServer && { RINGCAST_HOSTS: '' }) })
      await server.addReleasedSweep() // for the tests of the result page
      await server.up()
      await use(server)
      await server.dispose()
    },
    { scope: 'worker', timeout: SERVER_MS },
  ],

  staticHost: [
    async ({ server }, use) => {
      const host = await startStaticHost(server.url)
      await use(host)
      await host.dispose()
    },
    { scope: 'worker', timeout: SERVER_MS },
  ],

  withoutServer: [false, { option: true, scope: 'worker' }],

  home: [
    async ({ server, withoutServer }, use) => {
      if (!withoutServer) return use(server.url)
      const host = await startStaticHost(server.url)
      await use(host.url)
      await host.dispose()
    },
    { scope: 'worker', timeout: SERVER_MS },
  ],

  baseURL: async ({ home }, use) => use(home),

  newcomer: [false, { option: true }],

  python: [false, { option: true }],

  context: async ({ context, newcomer, python }, use) => {
    if (!python) await context.addInitScript(withholdPython)
    if (!newcomer) await context.addInitScript(skipIntroduction)
    if (!MEASURING) await context.addInitScript(paintSeldom, PAINT_MS)
    await use(context)
  },

  ownServer: async ({ context }, use, info) => {
    info.setTimeout(info.timeout + SERVER_MS) // the test itself starts this server
    const server = await Server.create(WITHOUT_SPARK)
    await use(server)
    // An open page would try to reconnect to the stopped server, and log an error.
    await Promise.all(context.pages().map((page) => page.close()))
    await server.dispose()
    await info.attach('own server', { body: server.log, contentType: 'text/plain' })
    expect(server.died).toBe('')
    expect(server.log, 'the server prints no traceback').not.toContain('Traceback')
  },

  expectedErrors: [[], { option: true }],

  quiet: [
    async ({ page, server, expectedErrors }, use, info) => {
      const errors: string[] = []
      page.on('pageerror', (error) => errors.push(error.stack || error.message))
      page.on('console', (message) => {
        // The story line asks *Why?* on its own, and cannot know that a test is deleting the session at that moment.
        if (message.location().url.endsWith('/why?background=true') && /status of 404/.test(message.text()))
          return
        if (message.type() === 'error') errors.push(`${message.text()} (${message.location().url})`)
      })
      await server.endSessions()
      const before = server.log.length
      await use(undefined)
      const printed = server.log.slice(before)
      await info.attach('server', { body: printed, contentType: 'text/plain' })
      const unexpected = errors.filter((text) => !expectedErrors.some((pattern) => pattern.test(text)))
      expect(unexpected, 'the page logs no unexpected error').toEqual([])
      expect(server.died).toBe('')
      expect(printed, 'the server prints no traceback').not.toContain('Traceback')
    },
    { auto: true },
  ],
})

export { expect }
