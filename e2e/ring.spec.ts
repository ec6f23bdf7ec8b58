/** Tests the picture of the virtual ring and of other structures. */
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import {
  card,
  cutSelectedLink,
  expect,
  legitimate,
  menuItem,
  openSession,
  rested,
  showDetails,
  speed,
  until,
} from './page.ts'
import { savedSvg } from './saved.ts'
import { findNode, runCommand } from './palette.ts'
import { caughtUp, drawn, drawnHealed, openExampleFile as openExample } from './pictures.ts'
import { expectPane, paneSwitch, showPane } from './stage.ts'
import { pause, play } from './time.ts'

/** Fig. 5 of the paper: the walk around its tree visits these nodes. */
const WALK = [...'recacedbde']

/** Opens Fig. 5 of the PSVR paper, and runs it until all layers are legitimate. */
async function openFigure(page: Page): Promise<void> {
  await openExample(page, 'psvr-fig5')
  await speed(page, 20)
  await play(page)
  await legitimate(page)
}

const ids = async (page: Page, picture: string): Promise<string[]> =>
  (await drawn(page, picture)).map(({ id }) => id)

/** Returns the screen position of the middle of the ring edge or shortcut between the positions `p` and `q`. */
async function between(page: Page, p: number, q: number): Promise<[number, number]> {
  const seats = (await drawn(page, 'overlay')).slice(0, WALK.length)
  const [top, bottom, a, b] = [seats[0]!, seats[5]!, seats[p]!, seats[q]!]
  const [cx, cy, radius] = [top.x, (top.y + bottom.y) / 2, (bottom.y - top.y) / 2]
  const [dx, dy] = [(a.x + b.x) / 2 - cx, (a.y + b.y) / 2 - cy]
  const stretch = q === p + 1 ? radius / Math.hypot(dx, dy) : 0.84
  return [cx + dx * stretch, cy + dy * stretch]
}

/** The pixels of a picture's top canvas, which has the highlights. */
const pixels = (page: Page, picture: string): Promise<string> =>
  page
    .locator(`[data-picture=${picture}] canvas`)
    .last()
    .evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL())

test('the map turns into the ring, also while paused, and can turn back midway @slow', async ({ page }) => {
  await openFigure(page)
  await pause(page)
  await caughtUp(page)
  await showPane(page, 'network')
  const map = page.locator('[data-picture=network]')
  const before = await drawn(page, 'network')
  // The page turns back by itself, because the unfolding could be over before a second command from here arrives.
  const midway = await paneSwitch(page).evaluate(async (element, nodes) => {
    const [toMap, , toRing] = element.querySelectorAll('button')
    toRing!.click()
    for (;;) {
      await new Promise(requestAnimationFrame)
      const seats = window.ringcast.drawnNodes().filter(({ picture }) => picture === 'swap')
      if (!seats.some(({ x, y }) => nodes.every((n) => Math.hypot(n.x - x, n.y - y) > 15))) continue
      toMap!.click()
      return seats.map(({ id }) => id)
    }
  }, before)
  expect(midway).toEqual(WALK)
  await expectPane(page, 'network')
  await expect.poll(() => drawn(page, 'network')).toEqual(before)

  await map.press('o')
  await expectPane(page, 'both')
  expect(await ids(page, 'overlay')).toEqual(WALK)
  expect(await ids(page, 'network')).toHaveLength(6)
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.keyboard.press('o')
  await expectPane(page, 'overlay')
  await expect.poll(() => ids(page, 'overlay')).toEqual(WALK)
  expect(await ids(page, 'network')).toEqual([])
  await expect(page.locator('[data-picture=overlay]')).toBeFocused()
})

test('the table of a failed node is not judged @long', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openFigure(page)
  await findNode(page, 'r')
  await menuItem(page, 'Switch off')
  const inspector = await showDetails(page)
  await expect(inspector).toContainText('This node has failed')
  // The entry has not been renewed for at least 20 s, so its lease has expired.
  await expect(inspector.locator('td:has(.age)').first()).toHaveText(/^\s*([2-9]\d|\d{3,})\.\d s/)
  await expect(inspector).not.toContainText('not correct yet')
  await expect(inspector.locator('tr.bad, .stale')).toHaveCount(0)
})

test('the accessible description of a structure without a size begins with a word @long', async ({
  page,
}) => {
  await openSession(page, {
    version: 1,
    topology: { kind: 'grid', rows: 3, cols: 3 },
    protocol: { name: 'shen' },
    duration_s: 600,
  })
  await expect(page.locator('[data-picture=overlay]')).toHaveAccessibleDescription(/^\w/)
})

test('nodes and links are failed and restored on the ring @slow', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openFigure(page)
  await showPane(page, 'overlay')
  const ring = page.locator('[data-picture=overlay]')
  const deselect = async (): Promise<void> => {
    await page.keyboard.press('Escape')
    await expect(card(page)).toHaveCount(0)
  }
  const drawnWalk = async (): Promise<string> => (await ids(page, 'overlay')).join('')
  // The final order can appear during the healing, while the positions still change.
  const hasWalk = async (walk: string): Promise<void> => {
    await expect.poll(drawnWalk, { timeout: 30_000 }).toBe(walk)
    await drawnHealed(page)
    await expect.poll(drawnWalk).toBe(walk)
  }

  await hasWalk(WALK.join(''))

  await test.step('a shortcut and a step of the ring are links', async () => {
    await page.mouse.click(...(await between(page, 2, 6)))
    await expect(card(page)).toHaveAccessibleName(/^Link (c–d|d–c)$/)
    await deselect()
    await page.mouse.click(...(await between(page, 2, 3)))
    await expect(card(page)).toHaveAccessibleName(/^Link (c–a|a–c)$/)
  })

  await test.step('a cut link stays in the picture after the ring has healed without it', async () => {
    await cutSelectedLink(page)
    // The healed walk comes first, and then the isolated node beside it.
    await hasWalk('recedbdea')
    await deselect()
    const seats = await drawn(page, 'overlay')
    const [c, a] = [seats[2]!, seats[8]!]
    await page.mouse.click((a.x + c.x) / 2, (a.y + c.y) / 2)
    await menuItem(page, /^Restore/)
    await hasWalk(WALK.join(''))
  })

  await test.step('a failed node stays in the picture after the ring has healed without it', async () => {
    await deselect()
    const b = (await drawn(page, 'overlay'))[7]!
    await page.mouse.click(b.x, b.y)
    await until(page, () => window.ringcast.selected === 'b')
    await page.keyboard.press('f')
    await hasWalk('recacedeb')
    await deselect()
    const aside = (await drawn(page, 'overlay'))[8]!
    await page.mouse.click(aside.x, aside.y)
    await until(page, () => window.ringcast.selected === 'b')
    await page.keyboard.press('f')
    await hasWalk(WALK.join(''))
    await deselect()
  })

  await test.step('pointing in one picture highlights in the other', async () => {
    await pause(page)
    await showPane(page, 'both')
    await page.mouse.move(0, 0)
    await caughtUp(page)
    const [position, node] = [(await drawn(page, 'overlay'))[4]!, (await drawn(page, 'network'))[1]!]
    const link = (await page.evaluate(() => window.ringcast.linkPoint('r', 'e', 'overlay')))!
    for (const [[x, y], other] of [
      [[position.x, position.y], 'network'],
      [[link.x, link.y], 'network'],
      [[node.x, node.y], 'overlay'],
    ] as const) {
      const plain = await pixels(page, other)
      await page.mouse.move(x, y)
      await expect.poll(async () => (await pixels(page, other)) === plain).toBe(false)
      await page.mouse.move(0, 0)
      await expect.poll(async () => (await pixels(page, other)) === plain).toBe(true)
    }
  })

  await test.step('the zoom commands and keys work', async () => {
    await showPane(page, 'overlay')
    const whole = await drawn(page, 'overlay')
    await runCommand(page, 'Zoom in')
    await expect.poll(async () => (await drawn(page, 'overlay'))[0]!.y).toBeLessThan(whole[0]!.y - 20)
    await ring.press('0')
    await expect.poll(() => drawn(page, 'overlay')).toEqual(whole)
  })

  await test.step('moving a node brings the map back', async () => {
    await ring.press('ArrowRight')
    await menuItem(page, /^Move/)
    await expectPane(page, 'network')
  })
})

test('a structure can be saved at the moment at which the network changes @long', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openExample(page, 'out-of-reach')
  await expect.poll(() => ids(page, 'overlay')).not.toEqual([])
  const [before, ...after] = await page.evaluate(() => {
    const picture = window.ringcast.pictures.find(({ element }) => element.dataset.picture === 'overlay')!
    const inside = picture as unknown as { world: { m: number }; setWorld(world: object): void }
    const saved = (): string => {
      const canvas = Object.assign(document.createElement('canvas'), { width: 1000, height: 700 })
      picture.draw(canvas.getContext('2d')!)
      return canvas.toDataURL()
    }
    // The state of the second world has not arrived yet.
    const { world } = inside
    return [null, world, { ...world, m: world.m + 1 }].map((next) => {
      if (next) inside.setWorld(next)
      return saved()
    })
  })
  expect(after.map((picture) => picture === before)).toEqual([true, true])
})

test('every structure can be shown alone and saved as SVG, and flooding keeps its map @long', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  for (const name of ['psvr-fig5', 'rows-meet-columns', 'hash-ring', 'leases', 'out-of-reach']) {
    await openExample(page, name)
    await speed(page, 5)
    await play(page)
    await showPane(page, 'overlay')
    await expect.poll(() => ids(page, 'overlay')).not.toEqual([])
    const svg = await savedSvg(page)
    expect(Number(/width="(\d+)"/.exec(svg)?.[1])).toBeGreaterThan(800)
    expect(svg.match(/<path /g)?.length).toBeGreaterThan(3)
    expect(svg).not.toMatch(/NaN|undefined/)
  }
  await openExample(page, 'flood')
  await page.locator('[data-picture=network]').press('o')
  await expectPane(page, 'network')
})

test('links follow their nodes to the end of an animation, even if its last frame is late @long', async ({
  page,
}) => {
  await openExample(page, 'out-of-reach')
  await rested(page)
  const [glided, repainted] = await page.evaluate(() => {
    const picture = window.ringcast.pictures.find(({ element }) => element.dataset.picture === 'network')!
    const inside = picture as unknown as {
      world: { x: Float32Array; y: Float32Array }
      setWorld(world: object): void
      setTheme(): void
      frame(now: number): void
    }
    const linksAfter = (ms: number): string => {
      for (const end = performance.now() + ms; performance.now() < end;);
      inside.frame(window.ringcast.t)
      const layers = picture.element.querySelectorAll<HTMLCanvasElement>('[data-layer^=links]')
      return [...layers].findLast(({ style }) => style.display !== 'none')!.toDataURL()
    }
    // The nodes swap positions, so the camera stays where it is.
    const { world } = inside
    inside.setWorld({ ...world, x: world.x.toReversed(), y: world.y.toReversed() })
    linksAfter(0)
    const last = linksAfter(1500)
    inside.setTheme()
    return [last, linksAfter(1500)]
  })
  expect(glided === repainted).toBe(true)
})
