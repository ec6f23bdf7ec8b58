import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { cutSelectedLink, expect, legitimate, menuItem, openSession, rested, speed, until } from './page.ts'

/** Fig. 5 of the paper: the walk around its tree visits these nodes. */
const WALK = [...'recacedbde']

async function openExample(page: Page, name: string): Promise<void> {
  const file = new URL(`../backend/examples/${name}.json`, import.meta.url)
  const { scenario } = JSON.parse(readFileSync(file, 'utf8')) as { scenario: object }
  await page.goto('about:blank')
  await openSession(page, { ...scenario, duration_s: 3000 })
}

async function openFigure(page: Page): Promise<void> {
  await openExample(page, 'psvr-fig5')
  await speed(page, 20)
  await page.getByRole('button', { name: 'Play' }).click()
  await legitimate(page)
}

type Drawn = ReturnType<Window['ringcast']['drawnNodes']>
const drawn = (page: Page, picture: string): Promise<Drawn> =>
  page.evaluate((name) => window.ringcast.drawnNodes().filter((one) => one.picture === name), picture)
const ids = async (page: Page, picture: string): Promise<string[]> =>
  (await drawn(page, picture)).map(({ id }) => id)

/** Waits until this picture has the main stage to itself. */
async function arrived(page: Page, picture: 'network' | 'overlay'): Promise<void> {
  await expect(page.locator(`.pictures[data-pane=${picture}]:not([data-swap])`)).toBeVisible()
  await expect.poll(() => ids(page, picture)).not.toEqual([])
}

/** The middle of the ring's step from a position to the next, or of a shortcut. */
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

test('the map turns into the ring, also while paused, and can turn back midway', async ({ page }) => {
  await openFigure(page)
  await page.getByRole('button', { name: 'Pause' }).click()
  // The symbols, and so their radii, change until the picture has caught up with the paused run.
  await until(
    page,
    () => !window.ringcast.playing && Math.abs(window.ringcast.drawn - window.ringcast.t) < 1e-6,
  )
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
  const map = page.locator('[data-picture=network]')
  const before = await drawn(page, 'network')
  await map.press('o')
  await page.waitForFunction(
    (nodes) =>
      window.ringcast
        .drawnNodes()
        .some(
          ({ picture, x, y }) => picture === 'swap' && nodes.every((n) => Math.hypot(n.x - x, n.y - y) > 15),
        ),
    before,
  )
  expect(await ids(page, 'swap')).toEqual(WALK)
  await page.keyboard.press('o')
  await arrived(page, 'network')
  await expect.poll(() => drawn(page, 'network')).toEqual(before)

  await page.keyboard.press('o')
  await arrived(page, 'overlay')
  expect(await ids(page, 'overlay')).toEqual(WALK)
  expect(await ids(page, 'network')).toEqual([])
  await expect(page.locator('[data-picture=overlay]')).toBeFocused()
  await expect.poll(() => ids(page, 'side-map')).toHaveLength(6)
})

test('the table of a failed node is not judged @slow', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openFigure(page)
  await page.keyboard.press('/')
  await page.getByRole('textbox', { name: 'Name of the node' }).fill('r')
  await page.keyboard.press('Enter')
  await menuItem(page, 'Switch off')
  const inspector = page.getByLabel('Inspector')
  await expect(inspector).toContainText('This node has failed')
  // The entry has not been renewed for at least 20 s, so its lease has expired.
  await expect(inspector.locator('td:has(.age)').first()).toHaveText(/^\s*([2-9]\d|\d{3,})\.\d s/)
  await expect(inspector).not.toContainText('not correct yet')
  await expect(inspector.locator('tr.bad, .stale')).toHaveCount(0)
})

test('a structure without a size is described from its first word @slow', async ({ page }) => {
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
  await page.getByTestId('swap').click()
  await expect(page.locator('[data-swap]')).toHaveCount(0)
  await arrived(page, 'overlay')
  const ring = page.locator('[data-picture=overlay]')
  const menu = page.getByTestId('node-menu').getByRole('menu')
  const hasWalk = (walk: string): Promise<void> =>
    expect.poll(async () => (await ids(page, 'overlay')).join(''), { timeout: 30_000 }).toBe(walk)

  await test.step('a shortcut and a step of the ring are links', async () => {
    await page.mouse.click(...(await between(page, 2, 6)))
    await expect(menu).toHaveAccessibleName(/on (c – d|d – c)/)
    await page.mouse.click(...(await between(page, 2, 3)))
    await expect(menu).toHaveAccessibleName(/on (c – a|a – c)/)
  })

  await test.step('a cut link stays in the picture after the ring has healed without it', async () => {
    await cutSelectedLink(page)
    // The healed walk comes first, and then the node that stands aside.
    await hasWalk('recedbdea')
    await page.keyboard.press('Escape')
    await expect(menu).toHaveCount(0)
    const seats = await drawn(page, 'overlay')
    const [c, a] = [seats[2]!, seats[8]!]
    await page.mouse.click((a.x + c.x) / 2, (a.y + c.y) / 2)
    await menuItem(page, /^Restore/)
    await hasWalk(WALK.join(''))
  })

  await test.step('so does a failed node', async () => {
    const b = (await drawn(page, 'overlay'))[7]!
    await page.mouse.click(b.x, b.y)
    await page.keyboard.press('f')
    await hasWalk('recacedeb')
    await page.keyboard.press('Escape')
    const aside = (await drawn(page, 'overlay'))[8]!
    await page.mouse.click(aside.x, aside.y)
    await until(page, () => window.ringcast.selected === 'b')
    await page.keyboard.press('f')
    await hasWalk(WALK.join(''))
    await page.keyboard.press('Escape')
  })

  await test.step('pointing in one picture highlights in the other', async () => {
    await page.getByRole('button', { name: 'Pause' }).click()
    await until(page, () => !window.ringcast.playing && window.ringcast.drawn === window.ringcast.t)
    const [position, node] = [(await drawn(page, 'overlay'))[4]!, (await drawn(page, 'side-map'))[1]!]
    for (const [[x, y], other] of [
      [[position.x, position.y], 'side-map'],
      [await between(page, 0, 1), 'side-map'],
      [[node.x, node.y], 'overlay'],
    ] as const) {
      const plain = await pixels(page, other)
      await page.mouse.move(x, y)
      await expect.poll(async () => (await pixels(page, other)) === plain).toBe(false)
      await page.mouse.move(0, 0)
      await expect.poll(async () => (await pixels(page, other)) === plain).toBe(true)
    }
  })

  await test.step('the zoom buttons and keys work', async () => {
    const whole = await drawn(page, 'overlay')
    await page.getByRole('button', { name: 'Zoom in' }).click()
    await expect.poll(async () => (await drawn(page, 'overlay'))[0]!.y).toBeLessThan(whole[0]!.y - 20)
    await ring.press('0')
    await expect.poll(() => drawn(page, 'overlay')).toEqual(whole)
  })

  await test.step('moving a node brings the map back', async () => {
    await ring.press('ArrowRight')
    await menuItem(page, /^Move/)
    await arrived(page, 'network')
  })
})

test('a structure can be saved at the moment at which the network changes @slow', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openExample(page, 'out-of-reach')
  await page.getByTestId('swap').click()
  await arrived(page, 'overlay')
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

test('every structure takes the stage and can be saved, and flooding keeps its map @slow', async ({
  page,
}) => {
  for (const name of ['psvr-fig5', 'rows-meet-columns', 'hash-ring', 'leases', 'out-of-reach']) {
    await openExample(page, name)
    await speed(page, 5)
    await page.getByRole('button', { name: 'Play' }).click()
    await page.getByTestId('swap').click()
    await arrived(page, 'overlay')
    await page.getByRole('button', { name: 'Share' }).click()
    await page.getByRole('button', { name: 'Picture' }).click()
    const download = page.waitForEvent('download')
    await page.getByRole('button', { name: 'SVG' }).click()
    const svg = readFileSync(await (await download).path(), 'utf8')
    expect(Number(/width="(\d+)"/.exec(svg)?.[1])).toBeGreaterThan(800)
    expect(svg.match(/<path /g)?.length).toBeGreaterThan(3)
    expect(svg).not.toMatch(/NaN|undefined/)
  }
  await openExample(page, 'flood')
  await page.locator('[data-picture=network]').press('o')
  await arrived(page, 'network')
})

test('the links follow their nodes to the end of a glide, however late its last frame comes @slow', async ({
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
    // The nodes change places, so the camera stays where it is.
    const { world } = inside
    inside.setWorld({ ...world, x: world.x.toReversed(), y: world.y.toReversed() })
    linksAfter(0)
    const last = linksAfter(1500)
    inside.setTheme()
    return [last, linksAfter(1500)]
  })
  expect(glided === repainted).toBe(true)
})
