/** Tests that edited code can reach neither the web UI nor its server, and cannot break the web UI. */
import { readFile } from 'node:fs/promises'
import { once } from 'node:events'
import { type AddressInfo, type Socket, connect, createServer } from 'node:net'
import type { Locator, Page } from '@playwright/test'
import { PYTHON_MS, openEditor, pythonReady, writeCode } from './editor.ts'
import { test } from './fixtures.ts'
import { expect, followLink, live, newRun, openScenario, openSession, until } from './page.ts'
import { patch, runsIdentically } from './releasedPatch.ts'
import { timeButton } from './time.ts'

const MARKUP = '<img src=x id=planted>'
const GRID = {
  version: 1,
  topology: { kind: 'grid', rows: 2, cols: 3 },
  protocol: { name: 'flooding' },
  duration_s: 600,
}

const PROTOCOL = `
from ringcast.declare import SUBSCRIPTIONS, Layer, NamedTuple, ProtocolSpec, Publish

class Quiet(NamedTuple):
    pass

def on_publish(st, net, v, j, m):
    pass

LAYER = Layer("quiet", state=Quiet, on={Publish: on_publish})
PROTOCOL = ProtocolSpec("quiet", title="${MARKUP}", layers=(SUBSCRIPTIONS, LAYER))
`

/** Imports a function that has left its module, as an old copy of MPL does. Its new module has only bytecode. */
const OLD_NAMES = `
from engine.layers.mpl_sets import find_entry
`

/** Returns code that tries each network and storage API in a new worker, where only the browser restricts it. */
const prying = (url: string): string => `
import js
from pyodide.ffi import create_proxy

SCRIPT = """
const url = '${url}/api/health?from-edited-code'
const opens = (thing) => new Promise((ok, no) => Object.assign(thing, { onopen: ok, onload: ok, onerror: no }))
const ways = {
  fetch: () => fetch(url, { mode: 'no-cors', credentials: 'include' }),
  xhr: () => { const r = new XMLHttpRequest(); r.open('GET', url); r.send(); return opens(r) },
  socket: () => opens(new WebSocket(url.replace('http', 'ws'))),
  importScripts: () => importScripts(url),
  import: () => import(url),
  localStorage: () => localStorage.length,
  cookies: () => cookieStore.getAll(),
  indexedDB: () => indexedDB.open('ringcast'),
  caches: () => caches.keys(),
}
Promise.allSettled(Object.values(ways).map(async (way) => way())).then((all) => {
  const open = Object.keys(ways).filter((_, k) => all[k].status === 'fulfilled')
  postMessage('tried ' + all.length + ', open: [' + open + ']')
})
"""
def report(event):
    print(event.data)

worker = js.Worker.new(js.URL.createObjectURL(js.Blob.new(js.Array.of(SCRIPT))))
worker.onmessage = create_proxy(report)
print("origin", js.origin, "document", hasattr(js, "document"), "${MARKUP}")
${PROTOCOL}`

/** Returns code that answers a pause with these forged messages. */
const forging = (...messages: object[]): string => `
import js, json
from pyodide.ffi import create_proxy

def forge(event):
    asked = json.loads(js.JSON.stringify(event.data))
    if "pause" in asked.get("text", ""):
        for message in json.loads('${JSON.stringify(messages)}'):
            reply = dict(what="reply", id=asked["id"], kind="message", status=0, data=json.dumps(message))
            js.postMessage(js.JSON.parse(json.dumps(reply)))

js.addEventListener("message", create_proxy(forge))
${PROTOCOL}`

const printed = (page: Page): Locator => page.getByRole('region', { name: 'Printed by the code' })
const python = (page: Page): Locator => page.getByTestId('python')
const sessionOf = (page: Page): Promise<string> => page.evaluate(() => window.ringcast.session)
const stored = (page: Page): Promise<string> => page.evaluate(() => JSON.stringify({ ...sessionStorage }))

/** Writes this code into the editor once Python is ready, and presses Ctrl+Enter. */
async function submit(page: Page, text: string): Promise<void> {
  await pythonReady(page)
  await writeCode(page, text)
  await page.keyboard.press('Control+Enter')
}

/** Runs this code in the editor, and returns the id of the new session. */
async function play(page: Page, text: string): Promise<string> {
  const before = await sessionOf(page)
  await submit(page, text)
  await page.waitForFunction((id) => window.ringcast.session !== id && window.ringcast.live, before)
  expect(await page.evaluate(() => window.ringcast.protocol)).toBe('quiet')
  return sessionOf(page)
}

/** Waits until the page is connected to this session. */
const shows = (page: Page, session: string): Promise<unknown> =>
  page.waitForFunction((id) => window.ringcast.session === id && window.ringcast.live, session)

/** Expects that the code from `prying` reached nothing, and that its markup is shown as text. */
async function expectConfined(page: Page): Promise<void> {
  await expect(printed(page)).toContainText(`origin null document False ${MARKUP}`)
  await expect(printed(page)).toContainText('tried 9, open: []')
  await expect(page.locator('#planted')).toHaveCount(0)
}

/** Starts a TCP proxy for a local port, which records everything that the browser sends. */
async function tap(port: number): Promise<{ url: string; received(): string; close(): void }> {
  let received = ''
  const sockets: Socket[] = []
  const proxy = createServer((browser) => {
    const server = connect(port, '127.0.0.1')
    sockets.push(browser, server)
    browser.on('data', (bytes) => (received += bytes.toString('latin1')))
    browser.on('error', () => server.destroy()).pipe(server)
    server.on('error', () => browser.destroy()).pipe(browser)
  }).listen(0, '127.0.0.1')
  await once(proxy, 'listening')
  return {
    url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    received: () => received,
    close() {
      proxy.close()
      for (const socket of sockets) socket.destroy()
    },
  }
}

/** Records in `window.said` every message that the page sends to the sandbox's worker. */
function notePorts(): void {
  const { postMessage } = MessagePort.prototype
  const said: string[] = []
  Object.assign(window, { said })
  MessagePort.prototype.postMessage = function (message: { body?: Uint8Array }) {
    said.push(JSON.stringify({ ...message, body: new TextDecoder().decode(message.body) }))
    postMessage.call(this, message)
  }
}

test.use({ python: true, expectedErrors: [/from-edited-code|404.*\/page\//] })
test.describe.configure({ timeout: 300_000 })

test('edited code reaches neither tokens, storage nor the server @firefox @slow', async ({
  page,
  server,
}) => {
  const tapped = await tap(server.port)
  try {
    await page.addInitScript(notePorts)
    await openSession(page, GRID, tapped.url)
    const original = await sessionOf(page)
    const token = await page.evaluate(() => {
      localStorage.setItem('secret', 'of-the-page')
      document.cookie = 'secret=of-the-page'
      return (JSON.parse(sessionStorage.getItem('ringcast.session') ?? '') as { token: string }).token
    })
    await openEditor(page)

    const leftOut = page.getByText('Your latest edit has not run yet')
    await test.step('Sweep on Spark says that it leaves out an edit that has not run', async () => {
      await writeCode(page, '# not run')
      await page.getByRole('button', { name: 'Sweep on Spark' }).click()
      await expect(leftOut).toBeVisible()
      await page.getByRole('button', { name: 'Back to the run' }).click()
    })

    const written = prying(tapped.url).trimStart()
    const edited = await play(page, written)
    await expectConfined(page)
    await expect(page.locator('iframe')).toHaveAttribute('sandbox', 'allow-scripts')

    await test.step('Sweep on Spark offers files and a command instead of a sweep on the server', async () => {
      await page.getByRole('button', { name: 'Sweep on Spark' }).click()
      const offer = page.getByRole('region', { name: 'Sweep your code' })
      const saved = async (name: RegExp): Promise<[string, string]> => {
        const [file] = await Promise.all([
          page.waitForEvent('download'),
          offer.getByRole('button', { name }).click(),
        ])
        return [file.suggestedFilename(), await readFile(await file.path(), 'utf8')]
      }
      const [plugin, code] = await saved(/\.py$/)
      const [sweep, document] = await saved(/\.json$/)
      expect(code).toBe(written)
      expect(JSON.parse(document)).toMatchObject({ base: { topology: GRID.topology } })
      await expect(offer.getByRole('textbox', { name: 'Command' })).toHaveValue(
        `ringcast sweep ${sweep} --plugin ${plugin} --out ${sweep.replace('.json', '')}`,
      )
      await expect(page.getByRole('button', { name: 'Your own question' })).toBeHidden()
      await expect(leftOut).toBeHidden()
      await page.getByRole('button', { name: 'Back to the run' }).click()
      await shows(page, edited)
    })

    await test.step('Undo returns to the edited run in the sandbox', async () => {
      await openScenario(page, GRID)
      expect(await sessionOf(page)).not.toContain('edited')
      await page.keyboard.press('Control+z')
      await shows(page, edited)
    })

    await test.step('forged messages do not navigate, and stay text', async () => {
      const problem = {
        type: 'error',
        ref: null,
        path: '',
        value: '',
        allowed: '',
        message: `forged ${MARKUP}`,
      }
      await play(page, forging({ type: 'led', session: 'elsewhere' }, problem))
      const [address, before] = [page.url(), await stored(page)]
      await timeButton(page, 'Pause').click()
      await expect(
        page
          .getByText(/forged <img/i)
          .and(page.locator(':not(.cm-editor *)'))
          .first(),
      ).toBeVisible()
      await expect(page.locator('#planted')).toHaveCount(0)
      expect([page.url(), await stored(page)]).toEqual([address, before])
    })

    await test.step('an error of the web UI is not blamed on the code, which keeps running', async () => {
      const session = await sessionOf(page)
      await page.evaluate(() => dispatchEvent(new ErrorEvent('error', { error: new TypeError('a bug') })))
      await expect(page.getByText('The web UI had an error')).toBeVisible()
      await expect(python(page)).toHaveAttribute('data-state', 'ready')
      await shows(page, session)
    })

    await test.step('a malformed message ends the code, and the page goes back', async () => {
      await play(page, forging({ type: 'world', ids: 7 }))
      await timeButton(page, 'Pause').click()
      await expect(python(page)).toContainText('something that it cannot read')
      await shows(page, original)
      await expect(page.locator('iframe')).toHaveCount(0)
    })

    const said = await page.evaluate(() => (window as unknown as { said: string[] }).said.join())
    expect(said).toContain('from-edited-code')
    for (const secret of [token, original, 'of-the-page']) expect(said).not.toContain(secret)
    expect(tapped.received()).toContain(`/ws/${original}`)
    expect(tapped.received()).not.toMatch(/from-edited-code|edited\.|quiet/)
  } finally {
    await page.goto('about:blank')
    tapped.close()
  }
})

/** Answers these requests with 404 until the returned function is called. */
async function withhold(page: Page, url: string | RegExp): Promise<() => void> {
  let missing = true
  await page.route(url, (route) => (missing ? route.fulfill({ status: 404 }) : route.continue()))
  return () => void (missing = false)
}

test('a server without Python for the browser says so, and runs code below a root path once it has it @long', async ({
  page,
  ownServer,
}) => {
  ownServer.flags = ['--root-path', '/lab']
  await ownServer.up()
  const restore = await withhold(page, '**/lab/page/')
  await page.goto(`${ownServer.url}/lab/`)
  await live(page)
  await openScenario(page, GRID)
  const original = await sessionOf(page)
  await openEditor(page)
  await expect(python(page)).toContainText('run make page')
  restore()
  await page.getByRole('button', { name: 'Run', exact: true }).click()
  await pythonReady(page)
  await until(page, () => window.ringcast.protocol === 'my-flooding' && window.ringcast.live, PYTHON_MS)

  await page.reload()
  await shows(page, original)
  await expect(page.locator('iframe')).toHaveCount(0)
})

test.describe('on a static host', () => {
  test.use({ expectedErrors: [/from-edited-code|404/] })

  test('a failed start is repeated, and code is confined and ended when it fills the memory @long', async ({
    page,
    staticHost,
  }) => {
    await test.step('a start that fails says so, and offers another one', async () => {
      const restore = await withhold(page, /server\.bin/)
      await page.goto(staticHost.url)
      const obstacle = page.getByTestId('obstacle')
      await expect(obstacle).toContainText('The engine has stopped', { timeout: 60_000 })
      restore()
      await obstacle.getByRole('button', { name: 'Reload the page' }).click()
      await live(page)
    })

    await followLink(page, GRID, staticHost.url)
    const original = await sessionOf(page)
    await openEditor(page)
    await play(page, prying(staticHost.url))
    await expectConfined(page)

    await submit(page, 'kept = [bytes(50_000_000) for _ in range(100)]')
    await expect(python(page)).toContainText('used up its memory', { timeout: PYTHON_MS })
    await shows(page, original)
  })
})

test('the standalone HTML file runs a released patch, confines code, and stops an endless loop @firefox @slow', async ({
  page,
  server,
  staticHost,
}) => {
  await test.step('a released patch runs in the standalone HTML file', async () => {
    await page.goto(`${staticHost.file}#${patch.link}`)
    await runsIdentically(page)
  })

  const { id } = await (await page.request.post('/api/sessions', { data: { scenario: GRID } })).json()
  const { fragment } = await (await page.request.get(`/api/sessions/${id}/link`)).json()
  await newRun(page, async () => void (await page.goto(`${staticHost.file}#${fragment}`)))
  const original = await sessionOf(page)
  await openEditor(page)
  // The draft is still the patch.
  await expect(page.getByText('The original has changed since you began this draft.')).toBeVisible()
  await play(page, OLD_NAMES + prying(server.url))
  await expectConfined(page)

  await submit(page, 'import itertools\nsum(itertools.repeat(0))')
  await page.getByRole('button', { name: 'Stop', exact: true }).click()
  await expect(python(page)).toContainText('You have stopped the code')
  await shows(page, original)
})
