/**
 * Times the pictures in a real browser: `npm run bench:page`.
 *
 * Prints one line per result with its limit; exits with 1 when one is missed. After `--`, the names of some parts
 * (pictures, floods, start, editor) choose only these. `--before FILE` also starts an earlier ringcast.html, and prints the ratio.
 * `--beside FOLDER` does the same for the floods, with another checkout that is set up and built.
 */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { chromium, type Browser, type CDPSession, type Page } from '@playwright/test'
import { createServer } from 'vite'
import { ARGUMENTS, findBrowser } from '../../e2e/browser.ts'
import { openLeipzig } from '../../e2e/page.ts'
import { Server } from '../../e2e/server.ts'
import { PAGE_FILE } from '../../e2e/staticHost.ts'
import { watchCpu, type Cpu } from './cpu.ts'
import { timeFloods } from './floods.ts'
import { timeEditor, timeStart, type Timed } from './python.ts'
import { timeSeeks } from './seek.ts'

const root = resolve(import.meta.dirname, '..')
const STARTS = 3
const { values: options, positionals } = parseArgs({
  options: { before: { type: 'string' }, beside: { type: 'string' } },
  allowPositionals: true,
})
let missed = false

/** Prints a result with its limit, and records whether it exceeds the limit. */
function report(what: string, value: number, limit: number, unit: string): void {
  missed ||= value > limit
  const verdict = value > limit ? 'MISSED' : 'ok'
  process.stdout.write(
    `${what.padEnd(52)} ${value.toFixed(1).padStart(7)} ${unit}  (limit ${limit}) ${verdict}\n`,
  )
}

/** Returns the milliseconds between consecutive frames while `act` runs. */
async function frames(page: Page, act: () => Promise<void>): Promise<number[]> {
  await page.evaluate(() => {
    const times: number[] = []
    const tick = (t: number): void => {
      times.push(t)
      window.frameTimes = times
      requestAnimationFrame(tick)
    }
    requestAnimationFrame(tick)
  })
  await act()
  const times = await page.evaluate(() => window.frameTimes)
  return times.slice(1).map((t, i) => t - times[i]!)
}

const median = (values: number[]): number => values.sort((a, b) => a - b)[values.length >> 1] ?? Infinity

/** Reports the median frame while `act` runs, and what a frame costs. */
async function time(
  page: Page,
  session: CDPSession,
  what: string,
  limit: number,
  act: () => Promise<void>,
): Promise<void> {
  const cpu = await watchCpu(session)
  const times = await frames(page, act)
  const used = await cpu()
  report(what, median(times), limit, 'ms')
  const each = (key: keyof Cpu): string => (used[key] / times.length).toFixed(1)
  process.stdout.write(
    `    CPU a frame: ${each('page')} ms of the page, ${each('compositor')} ms of the compositor\n`,
  )
}

/** Drags the network to and fro for about `ms`. */
async function pan(page: Page, ms: number): Promise<void> {
  const until = Date.now() + ms
  await page.mouse.move(340, 300)
  await page.mouse.down()
  for (let i = 0; Date.now() < until; i++)
    await page.mouse.move(340 + 90 * Math.sin(i / 15), 300 + 60 * Math.cos(i / 11))
  await page.mouse.up()
}

/** Waits until `count` frames have been painted. */
const wait = (page: Page, count: number): Promise<void> =>
  page.evaluate(
    (n) =>
      new Promise<void>((done) => {
        let left = n
        const tick = (): void => (left-- > 0 ? void requestAnimationFrame(tick) : done())
        tick()
      }),
    count,
  )

/** Measures the frame time of the run in Leipzig beside flooding, with the real server. */
async function timeComparison(page: Page, session: CDPSession): Promise<void> {
  const real = await Server.start()
  try {
    await openLeipzig(page, real.url)
    await page.getByRole('button', { name: 'Skip introduction' }).click()
    await page.getByRole('banner').locator('.pick').click()
    await page
      .getByRole('group', { name: 'Sections' })
      .getByRole('button', { name: /^Protocol/ })
      .click()
    await page.getByRole('button', { name: 'Compare with Flooding', exact: true }).click()
    await page.getByTestId('comparison').waitFor()
    await time(page, session, 'two runs of 210 nodes side by side', 17, () => wait(page, 600))
  } finally {
    await real.dispose()
  }
}

/** Measures the frame times of several networks, and the time that a seek takes. */
async function pictures(browser: Browser): Promise<void> {
  const server = await createServer({
    root,
    configFile: false,
    logLevel: 'error',
    server: { port: 0, host: '127.0.0.1' },
  })
  await server.listen()
  const address = server.httpServer?.address()
  const base = `http://127.0.0.1:${typeof address === 'object' && address ? address.port : 0}/bench/index.html`
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
    const open = async (query: string): Promise<void> => {
      await page.goto(`${base}?${query}`)
      await page.waitForFunction(() => window.bench !== undefined)
      await wait(page, 30)
    }
    await open('n=1000&messages=1000')
    const session = await browser.newBrowserCDPSession()
    const moving = await page.evaluate(() => window.bench.inFlight())
    await time(page, session, `1,000 nodes, ${moving} messages in flight, panning`, 17, () => pan(page, 5000))
    await time(page, session, `1,000 nodes, ${moving} messages in flight, at rest`, 17, () => wait(page, 200))
    await open('n=66&messages=60&walk')
    await time(page, session, '66 nodes that move', 17, () => wait(page, 200))
    await open('n=10000&messages=0')
    await time(page, session, '10,000 nodes, at rest', 20, () => wait(page, 200))
    await time(page, session, '10,000 nodes, panning', 50, () => pan(page, 4000))
    await timeComparison(page, session)
    await page.close()
    const seeks = await timeSeeks(browser)
    report('another moment of ten minutes of 210 nodes', median(seeks), 200, 'ms')
    note(`${seeks[0]?.toFixed(0)} to ${seeks.at(-1)?.toFixed(0)} ms`)
  } finally {
    await server.close()
  }
}

const seconds = (ms: number): string => `${(ms / 1000).toFixed(2)} s`
const inWords = ({ ms, cpu }: Timed): string =>
  `${seconds(ms)}; CPU: ${seconds(cpu.page)} of the page, ${seconds(cpu.compositor)} of the compositor`
const note = (text: string): void => void process.stdout.write(`    ${text}\n`)
const slowest = (times: Timed[]): number => Math.max(...times.map(({ ms }) => ms))

function medians(times: Timed[]): Timed {
  const of = (key: keyof Cpu): number => median(times.map(({ cpu }) => cpu[key]))
  return { ms: median(times.map(({ ms }) => ms)), cpu: { page: of('page'), compositor: of('compositor') } }
}

/** Measures the start of the standalone HTML file, and compares it with the file that `--before` names. */
async function start(browser: Browser): Promise<void> {
  const [starts, earlier]: [Timed[], Timed[]] = [[], []]
  for (let i = 0; i < STARTS; i++) {
    starts.push(await timeStart(browser, PAGE_FILE))
    if (options.before) earlier.push(await timeStart(browser, options.before))
  }
  const now = medians(starts)
  report('the one file, until it plays', now.ms / 1000, 8, 's')
  note(`median of ${STARTS}: ${inWords(now)}`)
  if (!options.before) return
  const before = medians(earlier)
  note(`before: ${inWords(before)}`)
  const ratios = [before.ms / now.ms, before.cpu.page / now.cpu.page].map((ratio) => ratio.toFixed(2))
  note(`before : now = ${ratios[0]}, in CPU of the page ${ratios[1]}`)
}

/** Measures how long the editor takes to run a change, and to find an error with the checker. */
async function editor(browser: Browser): Promise<void> {
  const { start: python, runs, checks } = await timeEditor(browser)
  report('Ctrl-Enter to the picture of 12 nodes, slowest', slowest(runs), 1000, 'ms')
  for (const [i, run] of runs.entries()) note(`change ${i + 1}: ${inWords(run)}`)
  note(`before that, from Edit until Python is ready: ${inWords(python)}`)
  report('a mistake in PSVR found and shrunk, slowest', slowest([...checks.values()]) / 1000, 20, 's')
  for (const [name, check] of checks) note(`${name}: ${inWords(check)}`)
}

/** Measures what a frame costs during floods, and compares it with the checkout that `--beside` names. */
async function floods(browser: Browser): Promise<void> {
  const checkouts = [resolve(root, '..'), ...(options.beside ? [resolve(options.beside)] : [])]
  for await (const [network, [now = 0, before]] of timeFloods(browser, checkouts)) {
    process.stdout.write(`floods on ${network}: ${now.toFixed(1)} ms of CPU a frame\n`)
    if (before) report(`    beside ${before.toFixed(1)} ms`, (100 * now) / before, 120, '%')
  }
}

const PARTS = new Map(Object.entries({ pictures, floods, start, editor }))

/** Prints a usage error, and exits with status 2. */
function refuse(message: string): never {
  process.stderr.write(`error: ${message}\n`)
  process.exit(2)
}

const parts = (positionals.length ? positionals : [...PARTS.keys()]).map(
  (name) =>
    PARTS.get(name) ?? refuse(`there is no part "${name}". Choose from: ${[...PARTS.keys()].join(', ')}`),
)
if (parts.some((part) => part === start || part === editor) && !existsSync(PAGE_FILE))
  refuse('build the one file first: make page')
if (options.before && !existsSync(options.before)) refuse(`there is no file ${options.before}`)
const found = await findBrowser()
const browser = await chromium.launch({
  executablePath: found.executablePath,
  chromiumSandbox: false,
  args: ARGUMENTS,
  ...(found.env ? { env: found.env } : {}),
})
try {
  for (const part of parts) await part(browser)
} finally {
  await browser.close()
}
process.exitCode = missed ? 1 : 0

declare global {
  interface Window {
    frameTimes: number[]
  }
}
