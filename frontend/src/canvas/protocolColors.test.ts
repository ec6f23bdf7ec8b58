/** Tests that protocols keep their colours, and that the colours differ and are legible. */
import { describe, expect, it } from 'vitest'
import { protocolColors } from './protocolColors'
import { luminance, parseColor } from './theme'

const BUILT_IN =
  `psvr psvr2 ringps shen single-tree source-trees flooding mpl token-ring hash sb sf brokers spine rb
  simple-routing phoenix mft aodv managed-flooding`.split(/\s+/)
const PLUG_INS = ['gossip', 'mine', 'constructor', 'a', 'g', 'm']
const GROUNDS = { light: ['#fff', '#faf9f6', '#f2f0ea'], dark: ['#161a21', '#0f1217', '#0b0e12'] }

describe.each(['light', 'dark'] as const)('in the %s theme', (theme) => {
  const all = protocolColors([...BUILT_IN, ...PLUG_INS], theme)

  it('the built-in protocols and six plug-ins have different colours', () =>
    expect(new Set(all).size).toBe(26))

  it('every colour has the contrast that WCAG AA requires of text', () => {
    for (const color of all)
      for (const ground of GROUNDS[theme]) {
        const ratio = (luminance(color) + 0.05) / (luminance(ground) + 0.05)
        expect(Math.max(ratio, 1 / ratio), `${color} on ${ground}`).toBeGreaterThanOrEqual(4.5)
      }
  })

  it('a protocol keeps its colour in any company', () => {
    const names = [...BUILT_IN, 'gossip']
    const alone = names.flatMap((name) => protocolColors([name], theme))
    expect(protocolColors(names.toReversed(), theme).toReversed()).toEqual(alone)
  })

  it('a plug-in gives way to a rival with a similar colour', () => {
    const [plugIn, ...rivals] = protocolColors(['rumour', 'flooding', 'shen'], theme)
    expect(rivals).toEqual(protocolColors(['flooding', 'shen'], theme))
    for (const rival of rivals) {
      const gaps = parseColor(rival).map((part, i) => part - parseColor(plugIn!)[i]!)
      expect(Math.hypot(...gaps)).toBeGreaterThan(60)
    }
  })

  it('a second variant gets a colour that no built-in protocol has', () => {
    const [first, second] = protocolColors(['psvr', 'psvr'], theme)
    expect(first).toBe(all[0])
    expect(all.slice(0, BUILT_IN.length)).not.toContain(second)
  })
})
