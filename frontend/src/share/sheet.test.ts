/** Tests that a saved picture has all its words, and that nothing in it is cut off or overlaps. */
import { beforeEach, describe, expect, it } from 'vitest'
import { FakeBrowser } from '../canvas/browserFixture'
import { SvgContext } from '../canvas/svg'
import { readTheme } from '../canvas/theme'
import { range } from '../util/lists'
import { fitted, space, type Block, type Measure } from './blocks'
import { plainColor } from './boxes'
import { sheetOf, type Contents } from './sheet'

// The cases are drawn while the tests are collected, and vitest removes the fake browser before each test.
const fakeBrowser = (): void => void new FakeBrowser()
fakeBrowser()
beforeEach(fakeBrowser)

const sizeOf = (font: string): number => Number(/(\d+)px/.exec(font)?.[1])
const measure: Measure = (text, font) => Array.from(text).length * 0.6 * sizeOf(font)

/** Stands for a map or the air view, and marks its area with a colour of its own. */
const area = (width: number, height: number): Block => ({
  size: { width, height },
  draw(ctx) {
    ctx.fillStyle = 'area'
    ctx.fillRect(0, 0, width, height)
  },
})

function contentsOf(runs: number, width: number, more: Partial<Contents> = {}): Contents {
  const listing = { lead: '40 subscribers got it:', text: `${range(40).join(', ')}.`, isMiss: false }
  return {
    title: `Why has <b>&${'W'.repeat(150)} missed ${'the publication from the farm '.repeat(6)}?`,
    text: '9 nodes sent it, and 21 stayed silent. '.repeat(4),
    facts: 'Managed flooding · 200 nodes · 00:34.0 · Ringcast',
    panels: range(runs).map((k) => ({
      map: area(width, 300),
      chart: k === 1 ? space(0, 0) : area(500, 124),
      heading:
        runs > 1 ? { title: 'Managed flooding '.repeat(k + 1), color: 'red', text: '9 sent' } : undefined,
      listings: [[listing, listing]],
    })),
    legend: range(12).map((k) => ['delivered', 'got the publication '.repeat(1 + (k % 4))]),
    structures: [
      { title: 'Virtual ring', hint: 'A walk around the tree, with one position for each visit.' },
    ],
    air: area(360, 700),
    tint: space(0, 0),
    ...more,
  }
}

/** Returns the rectangles of the texts and the areas, as the SVG has them. */
function drawn(block: Block): { text: string; left: number; top: number; right: number; bottom: number }[] {
  const ctx = new SvgContext(block.size.width, block.size.height)
  block.draw(ctx as unknown as CanvasRenderingContext2D)
  const lines = ctx.finish('').split('\n')
  return lines
    .filter((line) => line.startsWith('<text') || line.includes('fill="area"'))
    .map((line) => {
      const value = (name: string): number => Number(new RegExp(` ${name}="([^"]*)"`).exec(line)?.[1])
      const [scale = 1, , , , dx = 0, dy = 0] =
        /matrix\((.*?)\)/.exec(line)?.[1]?.split(' ').map(Number) ?? []
      const text = (/>(.*)<\/text>/.exec(line)?.[1] ?? '')
        .replaceAll('&lt;', '<')
        .replaceAll('&gt;', '>')
        .replaceAll('&amp;', '&')
      const [width, height] = text
        ? [measure(text, `${value('font-size')}px`), value('font-size')]
        : [value('width'), value('height')]
      const [left, top] = [dx + scale * value('x'), dy + scale * (value('y') - (text ? height / 2 : 0))]
      return { text, left, top, right: left + scale * width, bottom: top + scale * height }
    })
}

describe.each([
  ['a phone', contentsOf(1, 320, { air: space(0, 0) })],
  ['a map with the air view', contentsOf(1, 1080)],
  ['three narrow runs', contentsOf(3, 200)],
  ['four runs in two rows', contentsOf(4, 720)],
])('the picture of %s', (_, contents) => {
  const sheet = sheetOf(contents, readTheme(null), measure)
  const boxes = drawn(sheet)

  it('has every map and every word', () => {
    const { title, text, facts, legend, panels, air } = contents
    const charts = panels.filter(({ chart }) => chart.size.height)
    expect(boxes.filter((box) => !box.text)).toHaveLength(
      charts.length + panels.length + Math.sign(air.size.height),
    )
    const written = boxes.map((box) => box.text.replaceAll(' ', '')).join('')
    const headings = panels.map(({ heading }) => heading?.title ?? '')
    for (const words of [title + text, facts, legend.map(([, label]) => label).join(''), ...headings])
      expect(written).toContain(words.replaceAll(' ', ''))
    expect(written.split('37,38,39.')).toHaveLength(2 * panels.length + 1)
  })

  it('cuts nothing off, and has no overlap', () => {
    const { width, height } = sheet.size
    expect(
      boxes.filter((b) => !(b.left >= 0 && b.top >= 0 && b.right <= width && b.bottom <= height)),
    ).toEqual([])
    const covered = boxes.filter((a, k) =>
      boxes
        .slice(0, k)
        .some((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom),
    )
    expect(covered).toEqual([])
  })
})

it('a clip keeps its map in place under a shorter title, and shrinks a picture that has outgrown it', () => {
  const sheet = (title: string, least?: Parameters<typeof sheetOf>[3]) =>
    sheetOf(contentsOf(1, 1080, { title }), readTheme(null), measure, least)
  const mapOf = (block: Block) => drawn(block).find(({ text }) => !text)
  const [short, long] = [sheet('Short'), sheet('Long '.repeat(200))]
  expect(mapOf(sheet('Short', long))).toEqual(mapOf(long))
  const lowest = (block: Block): number => Math.max(...drawn(block).map(({ bottom }) => bottom))
  expect(lowest(long)).toBeGreaterThan(short.size.height)
  expect(lowest(fitted(long, short.size, 'white'))).toBeLessThan(short.size.height)
})

it.each([
  ['rgb(1, 2, 3)', 'rgb(1, 2, 3)'],
  ['color(srgb 1 0.2 1e-7)', 'rgb(255, 51, 0)'],
  ['color(srgb 0 0.4 1 / 0.55)', 'rgba(0, 102, 255, 0.55)'],
])('the colour %s is saved as %s', (computed, saved) => expect(plainColor(computed)).toBe(saved))
