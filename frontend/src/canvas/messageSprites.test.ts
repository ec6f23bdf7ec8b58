/** Tests the shapes with which messages in flight are painted. */
import { describe, expect, it } from 'vitest'
import { MessageSprites } from './messageSprites'
import { readTheme } from './theme'

/** Returns a canvas context that only records its calls. */
function recorder(): { ctx: CanvasRenderingContext2D; calls: string[] } {
  const calls: string[] = []
  const target: Record<string, unknown> = { getTransform: () => ({ a: 1 }) }
  const ctx = new Proxy(target, {
    get: (t, name: string) => t[name] ?? ((...args: unknown[]) => calls.push(`${name}(${args.join(',')})`)),
    set: (t, name: string, value) => {
      t[name] = value
      if (name === 'fillStyle') calls.push(`fill ${String(value)}`)
      return true
    },
  })
  return { ctx: ctx as unknown as CanvasRenderingContext2D, calls }
}

const theme = readTheme(null)

describe('message sprites', () => {
  it('show a few subscriptions as chevrons that point in their direction of travel', () => {
    const { ctx, calls } = recorder()
    const messageSprites = new MessageSprites()
    messageSprites.add('subscription', 10, 20, Math.PI / 2, 1)
    messageSprites.paint(ctx, theme, 8, 3)
    expect(calls.filter((c) => c.startsWith('arc('))).toHaveLength(0)
    expect(calls.filter((c) => c.startsWith('stroke('))).toHaveLength(1)
    expect(calls).toContain('lineTo(10,21.65)')
  })

  it('use no arcs for many messages, and fill all arrowheads at once', () => {
    const { ctx, calls } = recorder()
    const messageSprites = new MessageSprites()
    for (let i = 0; i < 500; i++) messageSprites.add(i % 2 ? 'subscription' : 'publication', i, i, 0, 1)
    messageSprites.paint(ctx, theme, 8, 3)
    expect(calls.filter((c) => c.startsWith('arc('))).toHaveLength(0)
    expect(calls.filter((c) => c === 'fill()')).toHaveLength(1)
    expect(calls.filter((c) => c.startsWith('stroke('))).toHaveLength(1)
    expect(calls.filter((c) => c.startsWith('fillRect('))).toHaveLength(0)
  })

  it('use one speck for each subscription when there are very many', () => {
    const { ctx, calls } = recorder()
    const messageSprites = new MessageSprites(200)
    for (let i = 0; i < 300; i++) messageSprites.add('subscription', i, i, 0, 1)
    messageSprites.paint(ctx, theme, 8, 3)
    expect(calls.filter((c) => c.startsWith('fillRect('))).toHaveLength(300)
  })

  it('point their arrowheads in the direction of travel', () => {
    const { ctx, calls } = recorder()
    const messageSprites = new MessageSprites()
    for (let i = 0; i < 200; i++) messageSprites.add('publication', 100, 100, Math.PI / 2, 1)
    messageSprites.paint(ctx, theme, 10, 3)
    const [, x, y] = /moveTo\(([^,]+),([^)]+)\)/.exec(calls.find((c) => c.startsWith('moveTo'))!)!
    expect(Number(x)).toBeCloseTo(100)
    expect(Number(y)).toBeGreaterThan(104)
  })

  it('are all removed by clear()', () => {
    const messageSprites = new MessageSprites()
    messageSprites.add('structure', 0, 0, 0, 1)
    messageSprites.burst('publication', 'fading', 0, 0, 0, 0.5)
    expect(messageSprites.count).toBe(2)
    messageSprites.clear()
    expect(messageSprites.count).toBe(0)
  })
})
