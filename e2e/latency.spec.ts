/** Measures the time from a click to the changed picture, and from the pointer's rest to the drawn preview. */
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { MEASURING } from './measuring.ts'
import {
  clickable,
  clickNode,
  expect,
  grown,
  linkTo,
  live,
  menuItem,
  openLeipzig,
  openSession,
  speed,
} from './page.ts'
import { pause, play } from './time.ts'

const CLICKS = MEASURING ? 50 : 6
const ALLOWED_MS = 150

test('each click that switches a node off or on repaints it, within the limit when measuring @long', async ({
  page,
}) => {
  test.setTimeout(180_000)
  await openLeipzig(page)
  await grown(page)
  const victim = await clickable(page)
  await clickNode(page, victim)
  await page.mouse.move(5, 5)

  // Measured in the page: from the pointer going down to the animation frame after the one in which the node's own
  // pixels changed, for what a frame paints is on the screen when the next one begins.
  await page.evaluate((id) => {
    const canvas = document.querySelector<HTMLCanvasElement>(
      '[data-picture=network] canvas[data-layer=nodes]',
    )
    const context = canvas?.getContext('2d')
    if (!canvas || !context) throw new Error('no canvas of nodes')
    const look = (): string => {
      const { x, y } = window.ringcast.node(id)?.screen ?? { x: 0, y: 0 } // the view may have been fitted anew
      const box = canvas.getBoundingClientRect()
      const ratio = canvas.width / box.width
      const at = [(x - box.left) * ratio - 12, (y - box.top) * ratio - 12] as const
      return context.getImageData(at[0], at[1], 24, 24).data.join()
    }
    const times: number[] = []
    Object.assign(window, { clickTimes: times })
    addEventListener(
      'pointerdown',
      () => {
        const start = performance.now()
        const before = { look: look(), alive: window.ringcast.node(id)?.alive }
        const watch = (): void => {
          if (window.ringcast.node(id)?.alive !== before.alive && look() !== before.look)
            requestAnimationFrame(() => times.push(performance.now() - start))
          else requestAnimationFrame(watch)
        }
        requestAnimationFrame(watch)
      },
      { capture: true },
    )
  }, victim)

  for (let i = 0; i < CLICKS; i++) {
    await menuItem(page, i % 2 ? 'Switch on' : 'Switch off')
    await page.waitForFunction(
      (n) => (window as unknown as { clickTimes: number[] }).clickTimes.length > n,
      i,
    )
  }
  const times = await page.evaluate(() => (window as unknown as { clickTimes: number[] }).clickTimes)
  const sorted = times.toSorted((a, b) => a - b)
  const at = (share: number): string => `${(sorted[Math.floor((CLICKS - 1) * share)] ?? 0).toFixed(0)} ms`
  const measured = `click to picture: median ${at(0.5)}, 95 % ${at(0.95)}, worst ${at(1)}`
  test.info().annotations.push({ type: 'measured', description: measured })
  process.stdout.write(`${measured} (${CLICKS} clicks)\n`)
  expect(sorted).toHaveLength(CLICKS)
  if (MEASURING) expect(sorted[CLICKS >> 1], measured).toBeLessThanOrEqual(ALLOWED_MS)
})

const PREVIEWS = 21
const scenarioOf = (example: string): object =>
  (
    JSON.parse(readFileSync(new URL(`../backend/examples/${example}.json`, import.meta.url), 'utf8')) as {
      scenario: object
    }
  ).scenario
const SMALL = scenarioOf('psvr-fig5')
const GRID = {
  version: 1,
  topology: { kind: 'grid', rows: 5, cols: 8 },
  protocol: { name: 'psvr' },
  events: ['3', '12', '17', '26', '31', '39'].map((node) => ({
    t: 1,
    do: 'subscribe',
    node,
    channel: 'news',
  })),
  duration_s: 600,
}

/** Runs until the routes are correct, and pauses. */
async function settle(page: Page, t: number): Promise<void> {
  await speed(page, 10)
  if (!(await page.evaluate(() => window.ringcast.playing))) await play(page)
  await page.waitForFunction((goal) => window.ringcast.t > goal && window.ringcast.phase === 'legitimate', t)
  await pause(page)
}

/** Points at one node after another, and returns the median time from the end of the rest to the drawn preview, ms. */
async function medianPreview(page: Page, name: string): Promise<number> {
  const drawn = await page.evaluate(() => window.ringcast.drawnNodes())
  const nodes = drawn.filter(({ picture }) => picture === 'network')
  const times: number[] = []
  for (let i = 0; i < PREVIEWS; i++) {
    await page.mouse.move(5, 5)
    await expect(page.getByTestId('preview')).toHaveCount(0)
    // The server remembers its answers about a moment, so a node is previewed again only at another moment.
    if (i && i % nodes.length === 0) {
      await play(page)
      await pause(page)
    }
    const { x, y } = nodes[(i * 11) % nodes.length]!
    // The label becomes visible in the frame that paints the route, which is on the screen when the next frame begins.
    const watching = await page.evaluateHandle(() => ({
      time: new Promise<number>((resolve) => {
        const watch = (): void => {
          const label = document.querySelector('[data-testid=preview]:has(.sentence)')
          if (!label?.checkVisibility({ visibilityProperty: true })) return void requestAnimationFrame(watch)
          resolve(performance.now() - performance.getEntriesByName('preview-rested')[0]!.startTime)
        }
        watch()
      }),
    }))
    await page.mouse.move(x, y)
    times.push(await watching.evaluate(({ time }) => time))
  }
  const sorted = times.toSorted((a, b) => a - b)
  const median = sorted[PREVIEWS >> 1]!
  const measured = `rest to preview, ${name}: median ${median.toFixed(0)} ms, worst ${sorted.at(-1)!.toFixed(0)} ms`
  test.info().annotations.push({ type: 'measured', description: measured })
  process.stdout.write(`${measured} (${PREVIEWS} previews)\n`)
  return median
}

// These tests only measure, so they exist only when measuring. preview.spec.ts tests the behaviour.
if (MEASURING) {
  for (const [name, scenario, allowedMs] of [
    ['6 nodes', SMALL, 100],
    ['a grid of 40 nodes', GRID, 100],
    ['Leipzig', scenarioOf('first-visit'), 500],
  ] as const)
    test(`a preview on ${name} is drawn within ${allowedMs} ms @slow`, async ({ page }) => {
      test.setTimeout(180_000)
      await openSession(page, scenario)
      await settle(page, 23)
      expect(await medianPreview(page, name)).toBeLessThanOrEqual(allowedMs)
    })

  test('a preview on Leipzig is drawn within 500 ms while the run plays @slow', async ({ page }) => {
    test.setTimeout(180_000)
    await openSession(page, scenarioOf('first-visit'))
    await settle(page, 23)
    await speed(page, 1)
    await play(page)
    expect(await medianPreview(page, 'Leipzig while it plays')).toBeLessThanOrEqual(500)
    expect(await page.evaluate(() => window.ringcast.playing)).toBe(true)
  })

  test('a preview in the standalone HTML file is drawn, and its time is reported @slow', async ({
    page,
    staticHost,
  }) => {
    test.setTimeout(300_000)
    for (const [name, scenario] of [
      ['6 nodes', SMALL],
      ['a grid of 40 nodes', GRID],
    ] as const) {
      await page.goto('about:blank')
      await page.goto(staticHost.file + (await linkTo(page, scenario, '')).replace(/^[^#]*/, ''))
      await live(page)
      await settle(page, 23)
      expect(await medianPreview(page, `${name} in the standalone HTML file`)).toBeGreaterThan(0)
    }
  })
}
