/** Tests the symbols of nodes, links and messages. */
import { describe, expect, it } from 'vitest'
import { glyph, glyphSvg, iconOf } from './glyphs'
import { MEANINGS } from './legend'
import { moved } from './shapes'
import { type Glyph } from '../run/symbols'

const NODES: Glyph[] = [
  'forwards',
  'subscriber',
  'delivered',
  'root',
  'publisher',
  'wrong',
  'on-its-way',
  'kept',
  'missed',
  'out-of-reach',
  'root-subscriber',
  'failed',
  'corrupted',
]
const ALL: Glyph[] = [
  ...NODES,
  'pub',
  'sub',
  'structure',
  'ok',
  'bad',
  'unchecked',
  'cross',
  'restore',
  'tree',
  'shortcut',
  'excluded',
  'dead',
  'oneway',
  'lossy-link',
]

/** Describes a symbol without its colours: its outlines, and whether they are filled or dashed. */
const withoutHue = (name: Glyph): string =>
  JSON.stringify(
    glyph(name, 4).map((p) => [p.d, p.fill === undefined || p.fill === 'paper' ? 'open' : 'filled', p.dash]),
  )

describe('symbols', () => {
  it('of nodes differ in shape, not only in hue', () => {
    expect(new Set(NODES.map(withoutHue)).size).toBe(NODES.length)
  })

  it('of messages differ in shape, not only in hue', () => {
    expect(new Set((['pub', 'sub', 'structure'] as const).map(withoutHue)).size).toBe(3)
  })

  it.each(ALL)('%s is written as SVG with the CSS colour variables', (name) => {
    const svg = glyphSvg(name, 14)
    expect(svg).toMatch(/^<svg class="glyph" [^>]*height="14"[^>]*aria-hidden="true"/)
    expect(svg).toContain('var(--')
    expect(svg).not.toMatch(/NaN|undefined/)
    expect(svg.match(/<path/g)?.length).toBe(glyph(name, 4).length)
  })

  it.each(Object.keys(MEANINGS) as Glyph[])('%s has no circle that leaves its icon', (name) => {
    const reaches = iconOf(name).parts.flatMap(({ d, width = 0 }) => {
      const [left, y, r] = /^M(\S+) (\S+)a(\S+)/.exec(d)?.slice(1).map(Number) ?? []
      return r ? [Math.max(Math.abs(left! + r), Math.abs(y!)) + r + width / 2] : []
    })
    expect(Math.max(...reaches)).toBeLessThanOrEqual(8)
  })

  it('can be moved to a corner', () => {
    expect(moved('M0 -2L2 1.5H-2zM-1 0a1 1 0 1 0 2 0', 3, -4)).toBe('M3 -6L5 -2.5H1zM2 -4a1 1 0 1 0 2 0')
  })

  it('with hatching do not share pattern ids on one page', () => {
    const id = (svg: string): string | undefined => /id="([^"]+)"/.exec(svg)?.[1]
    expect(id(glyphSvg('bad'))).toBeDefined()
    expect(id(glyphSvg('bad'))).not.toBe(id(glyphSvg('bad')))
  })
})
