/** Tests that a program other than a browser draws the texts of a saved SVG as large as the browser, and in the same place. */
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { expect, openSession } from './page.ts'
import { caughtUp } from './pictures.ts'
import { inkInResvg, misplaced, useKnownFont, type Ink } from './resvg.ts'
import { RELEASED_SWEEP } from './server.ts'
import { stepTo } from './time.ts'

/** What CairoSVG, librsvg or ImageMagick misread, although resvg may understand it. */
const MISREAD = /font:|dominant-baseline|paint-order|<style|font-weight="\d(?!00")/

const SCENARIO = {
  version: 1,
  name: 'Łódź Übung',
  topology: { kind: 'builtin', name: 'psvr-fig4' },
  radio: { kind: 'ideal', delay_s: 0.4 },
  protocol: { name: 'psvr', params: { root: 'X' } },
  events: [
    ...['n2', 'n16'].map((node) => ({ t: 24, do: 'subscribe', node, channel: 'news' })),
    { t: 30, do: 'publish', node: 'b', channel: 'news' },
  ],
  duration_s: 3000,
}

const ON_AIR = {
  ...SCENARIO,
  topology: {
    kind: 'explicit',
    unit: 'm',
    links: [],
    nodes: [
      { id: 'A', x: 0, y: 0 },
      { id: 'B', x: 1000, y: 0 },
    ],
  },
  radio: { kind: 'lora', shadowing_db: 0 },
  protocol: { name: 'managed-flooding' },
  events: [
    { t: 0, do: 'subscribe', node: 'B', channel: 'news' },
    { t: 1, do: 'publish', node: 'A', channel: 'news' },
  ],
}

async function saved(page: Page, button: string): Promise<{ name: string; text: string }> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: button }).click(),
  ])
  return { name: file.suggestedFilename(), text: readFileSync(await file.path(), 'utf8') }
}

/** Records the upright texts that the browser paints into a PNG, which is twice as large as the SVG. */
function recordInk(): Ink[] {
  const inks: Ink[] = []
  const { prototype } = OffscreenCanvasRenderingContext2D
  const fillText = Reflect.get(prototype, 'fillText')
  prototype.fillText = function (this: OffscreenCanvasRenderingContext2D, text, x, y) {
    fillText.call(this, text, x, y)
    const [ink, matrix] = [this.measureText(text), this.getTransform()]
    if (this.canvas.width < 2000 || matrix.b || !text.trim()) return
    const corners = [
      { x: x - ink.actualBoundingBoxLeft, y: y - ink.actualBoundingBoxAscent },
      { x: x + ink.actualBoundingBoxRight, y: y + ink.actualBoundingBoxDescent },
    ].map((corner) => matrix.transformPoint(corner))
    inks.push({ text, edges: corners.flatMap((corner) => [corner.x / 2, corner.y / 2]) })
  }
  return inks
}

/** Measures the upright lines of text in a chart on the page, from the chart's corner. */
function inkOfChart(chart: Element): Ink[] {
  const ctx = new OffscreenCanvas(1, 1).getContext('2d')!
  const corner = chart.querySelector('svg')!.getBoundingClientRect()
  return [...chart.querySelectorAll('text')].flatMap((element) => {
    const [text, matrix] = [element.textContent, element.getScreenCTM()!]
    if (matrix.b || element.children.length || !text.trim()) return []
    const { fontWeight, fontSize, fontFamily } = getComputedStyle(element)
    ctx.font = `${fontWeight} ${fontSize} ${fontFamily}`
    const ink = ctx.measureText(text)
    const start = element.getStartPositionOfChar(0).matrixTransform(matrix)
    const [x, y] = [start.x - corner.x, start.y - corner.y]
    const [left, right] = [x - ink.actualBoundingBoxLeft, x + ink.actualBoundingBoxRight]
    return { text, edges: [left, y - ink.actualBoundingBoxAscent, right, y + ink.actualBoundingBoxDescent] }
  })
}

/** Saves the stage in both formats, and compares their texts, which must include these `words`. */
async function expectAsInPng(page: Page, words: string[]): Promise<void> {
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await page.getByRole('button', { name: 'Picture', exact: true }).click()
  const recorded = await page.evaluateHandle(recordInk)
  await saved(page, 'PNG')
  const { name, text: svg } = await saved(page, 'SVG')
  expect(name).toBe('łódź-übung-map.svg')
  const expected = await recorded.jsonValue()
  expect(expected.map(({ text }) => text)).toEqual(expect.arrayContaining(words))
  expect(misplaced(expected, await inkInResvg(page, svg))).toEqual([])
  expect(svg.match(MISREAD)?.[0]).toBeUndefined()
  await page.keyboard.press('Escape')
}

test.beforeEach(({ page }) => useKnownFont(page))

test('resvg draws the texts of a saved picture where the PNG has them @slow', async ({ page }) => {
  await openSession(page, SCENARIO)
  await stepTo(page, 31)
  await caughtUp(page)
  await test.step('the map and the ring', () => expectAsInPng(page, ['Virtual ring:', 'p0', 'n16']))

  await page.goto('about:blank')
  await openSession(page, ON_AIR)
  await stepTo(page, 4)
  await page.keyboard.press('h')
  await expect(page.getByTestId('air-chart')).toBeVisible()
  await test.step('the air view', () => expectAsInPng(page, ['A', 'B', 'sends']))
})

test('resvg draws the texts of a saved chart where the page has them @slow', async ({ page }) => {
  await page.goto(`/sweep/${RELEASED_SWEEP}`)
  const chart = page.getByTestId('sweep-chart')
  await expect(chart).toHaveAttribute('data-dots', '6')
  await page.getByRole('button', { name: 'Export' }).click()
  const { text: svg } = await saved(page, 'This chart, SVG')
  const [dx, dy] = /<g transform="translate\((\S+) (\S+?)\)"/.exec(svg)!.slice(1).map(Number)
  const expected = (await chart.evaluate(inkOfChart)).map(({ text, edges }) => ({
    text,
    edges: edges.map((edge, k) => edge + (k % 2 ? dy! : dx!)),
  }))
  expect(expected.length).toBeGreaterThan(8)
  expect(misplaced(expected, await inkInResvg(page, svg))).toEqual([])
  expect(svg.match(MISREAD)?.[0]).toBeUndefined()
})
