/** Measures the time from a click to the changed picture. */
import { test } from './fixtures.ts'
import { MEASURING } from './measuring.ts'
import { clickNode, clickable, expect, grown, menuItem } from './page.ts'

const CLICKS = MEASURING ? 50 : 6
const ALLOWED_MS = 150

test('each click that switches a node off or on repaints it, within the limit when measuring @slow', async ({
  page,
}) => {
  test.setTimeout(180_000)
  await page.goto('/')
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
