/** Tests the first screen and the introduction that a new visitor sees. */
import { readdirSync, readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { holdLaterScript, laterScriptArrived, watchOrder } from './laterScript.ts'
import { MEASURING } from './measuring.ts'
import {
  clickBetween,
  dropFile,
  expect,
  legitimate,
  live,
  newRun,
  painted,
  rested,
  speed,
  until,
} from './page.ts'
import { runCommand } from './palette.ts'
import { expectPane } from './stage.ts'
import { sentence, story } from './story.ts'
import { pause } from './time.ts'
import { visibleControls } from './uncovered.ts'

/** A new control on the first screen must replace another. */
const MOST_CONTROLS = { newcomer: 4, returning: 18 }

const controls = async (page: Page): Promise<number> => (await visibleControls(page)).length

/**
 * The limits on the compressed bytes of each script with its style sheet, as the server sends them.
 * docs/architecture.md states them too.
 */
const MOST_BYTES = { index: 267_000, later: 243_000 }
/** Each script is a request that can hang on a bad network. */
const MOST_SCRIPTS = 10

test('a first visit immediately shows a running network @slow', async ({ page }) => {
  await page.goto('/')
  const opened = await page.evaluate(() => performance.now())
  await live(page)
  await until(page, () => window.ringcast.drawn > 0.1)
  await expect.poll(() => painted(page)).toBeGreaterThan(1500)
  const shown = (await page.evaluate(() => performance.now())) - opened
  process.stdout.write(`first living picture after ${shown.toFixed(0)} ms\n`)
  if (MEASURING) expect(shown).toBeLessThan(2000)
  await expect(story(page)).toContainText('All 10 nodes are correct')
  await until(page, () => window.ringcast.publications.length > 0)
  expect(await controls(page)).toBeLessThanOrEqual(MOST_CONTROLS.returning)
})

for (const visitor of ['newcomer', 'returning'] as const)
  test.describe(`the first screen (${visitor})`, () => {
    test.use({ newcomer: visitor === 'newcomer' })

    test('loads no more script than its limit @slow', async ({ page }) => {
      const sent: Promise<[string, number]>[] = []
      page.on('request', (request) => {
        // The bundler keeps a few helpers of the later script in a file of their own.
        const url = request.url().replace('rolldown-runtime', 'later')
        const name = /\/assets\/([a-z]+)-.*\.(js|css)$/i.exec(url)?.[1]
        if (name) sent.push(request.sizes().then(({ responseBodySize }) => [name, responseBodySize]))
      })
      const wasPaintedFirst = await watchOrder(page)
      await page.goto('/')
      await live(page)
      expect(await wasPaintedFirst(), 'the later script waits for the first picture').toBe(true)
      await laterScriptArrived(page)
      await until(page, () => window.ringcast.publications.length > 0)
      await expect(visitor === 'newcomer' ? page.locator('#next-step') : sentence(page)).toBeAttached()
      await rested(page)
      const bytes: Record<string, number> = {}
      for (const [name, size] of await Promise.all(sent)) bytes[name] = (bytes[name] ?? 0) + size
      process.stdout.write(`compressed bytes: ${JSON.stringify(bytes)}\n`)
      expect(Object.keys(bytes)).toEqual(Object.keys(MOST_BYTES))
      for (const [name, most] of Object.entries(MOST_BYTES)) {
        expect(bytes[name], name).toBeGreaterThan(0)
        expect(bytes[name], name).toBeLessThanOrEqual(most)
      }
    })
  })

test('the build has few scripts, and no other script needs the large script of the editor', () => {
  const assets = new URL('../frontend/dist/assets/', import.meta.url)
  const scripts = readdirSync(assets).filter((file) => file.endsWith('.js'))
  expect(scripts.length, scripts.join('\n')).toBeLessThanOrEqual(MOST_SCRIPTS)
  const importers = (name: string): string[] =>
    scripts.filter((file) => readFileSync(new URL(file, assets), 'utf8').includes(`from"./${name}-`))
  expect(importers('later')).not.toEqual([])
  expect(importers('editor')).toEqual([])
})

for (const colorScheme of ['light', 'dark'] as const) {
  test(`the loading screen has the background colour of the theme: ${colorScheme} @long`, async ({
    page,
  }) => {
    await page.emulateMedia({ colorScheme })
    let answer = (): void => undefined
    const wait = new Promise<void>((resolve) => (answer = resolve))
    await page.route('**/api/sessions', async (route) => {
      await wait
      await route.continue()
    })
    await page.goto('/')
    await expect(page.getByText('Opening the run…')).toBeVisible()
    const picture = (await page.screenshot()).toString('base64')
    const [shown, paper] = await page.evaluate(async (png) => {
      const bytes = Uint8Array.from(atob(png), (c) => c.charCodeAt(0))
      const context = new OffscreenCanvas(1, 1).getContext('2d')
      if (!context) throw new Error('no canvas')
      context.drawImage(await createImageBitmap(new Blob([bytes])), -8, -300)
      const [r, g, b] = context.getImageData(0, 0, 1, 1).data
      return [`rgb(${r}, ${g}, ${b})`, getComputedStyle(document.body).backgroundColor]
    }, picture)
    expect(shown).toBe(paper)
    answer()
    await live(page)
    await expect(page.getByText('Opening the run…')).toBeHidden()
  })
}

test.describe('the first minute', () => {
  test.use({ newcomer: true })

  test('a visitor sees PSVR on its ring, cuts a link with the first click, and watches the repair and the arcs @firefox @slow', async ({
    page,
  }) => {
    const load = await holdLaterScript(page)
    await page.goto('/')
    await live(page)
    const message = page.getByRole('complementary', { name: 'What you see' })
    const press = (name: string): Promise<void> => message.getByRole('button', { name, exact: true }).click()
    const state = (): Promise<unknown[]> =>
      page.evaluate(() => [window.ringcast.protocol, window.ringcast.phase])
    await expect(message).toContainText('Click any link')
    expect(await state()).toEqual(['psvr', 'legitimate'])
    await expect(story(page)).toBeHidden()
    const speeds = page.getByRole('combobox', { name: 'Speed' })
    await expect(speeds).toBeHidden()
    expect(await controls(page)).toBeLessThanOrEqual(MOST_CONTROLS.newcomer)

    // Nothing on the first screen waits for the later script, not even the cut.
    const ring = page.getByRole('application', { name: 'Virtual ring' })
    await expect(ring).toHaveAccessibleDescription(/^18 positions/)
    await expect(page.getByRole('list', { name: 'Legend' })).toContainText(/virtual ring: .*shortcut: /s)
    await expect(page.getByTestId('marked')).toBeAttached()
    await until(page, () => {
      const drawn = new Set(window.ringcast.drawnMessages().map(({ picture, type }) => `${picture} ${type}`))
      return ['network SUB', 'network PUB', 'overlay SUB', 'overlay PUB'].every((one) => drawn.has(one))
    })
    // The visitor prefers another link to the marked link, and clicks it on the ring.
    await clickBetween(page, ['H', 'I'], 'Virtual ring')
    await until(page, () => window.ringcast.commands.includes('fail-link'))
    load()
    await expect(message).toContainText(/The link (H–I|I–H) is cut/)
    await expect(page.getByRole('region', { name: 'Run', exact: true })).toContainText('Renumber the ring')
    await expect(message).toContainText(/PSVR has healed the network in \d+\.\d\ss\./)
    expect(await state()).toEqual(['psvr', 'legitimate'])
    await press('Unfold the ring')
    await press('Publish')
    await expect(message).toContainText('has reached 3 of 3 subscribers.')
    await expect(page.getByTestId('arcs')).toContainText(/The ring shows \d+ copies/)
    await until(page, () => !window.ringcast.playing)
    // Only the visitor moves the introduction on.
    await page.clock.install()
    await page.clock.fastForward('01:00')
    await press('Explore')
    await expect(speeds).toHaveValue('1')
    await expect(ring).toBeVisible()
    await expect(page.getByRole('button', { name: 'Share' })).toBeVisible()
    await until(page, () => window.ringcast.playing)

    // The introduction does not appear again.
    await page.reload()
    await live(page)
    await expect(speeds).toBeVisible()
  })

  for (const [way, leave] of Object.entries({
    'its button @slow': (page: Page) => page.getByRole('button', { name: 'Skip introduction' }).click(),
    'Esc @long': (page: Page) => page.keyboard.press('Escape'),
  }))
    test(`the introduction can be skipped with ${way}`, async ({ page }) => {
      await page.goto('/')
      await live(page)
      await expect(page.getByRole('button', { name: 'Cut the marked link' })).toBeVisible()
      await leave(page)
      await until(page, () => window.ringcast.protocol === 'psvr' && window.ringcast.playing)
      await expect(page.getByRole('combobox', { name: 'Speed' })).toBeVisible()
      await expect(page.getByRole('button', { name: 'Cut the marked link' })).toBeHidden()
      await expectPane(page, 'both')
    })

  test('a file that is dropped during the introduction opens @long', async ({ page }) => {
    await page.goto('/')
    await expect(page.getByRole('button', { name: 'Cut the marked link' })).toBeVisible()
    await dropFile(page, 'path.edges', 'a b\nb c\n')
    await expect(page.getByTestId('network-facts')).toContainText('3 nodes, 2 links')
  })

  test('the introduction ends with PSVR 2 in Leipzig, whose start-up ends legitimate @long', async ({
    page,
  }) => {
    await page.goto('/')
    await live(page)
    await page.getByTestId('marked').getByText('Click to cut').click()
    for (const name of ['Unfold the ring', 'Publish'])
      await page.getByRole('button', { name, exact: true }).click()
    await newRun(page, () => page.getByRole('button', { name: 'See PSVR 2 in Leipzig' }).click())
    await until(page, () => window.ringcast.protocol === 'psvr2' && window.ringcast.playing)
    await newRun(page, () => page.getByRole('button', { name: 'Watch it grow from nothing' }).click())
    expect(await page.evaluate(() => window.ringcast.phase)).toBe('growing')
    await speed(page, 5)
    await legitimate(page)
    const nodes = await page.evaluate(() => window.ringcast.nodes().length)
    await expect(page.getByRole('region', { name: 'Virtual ring' })).toContainText(
      `${(2 * (nodes - 1)).toLocaleString('en-GB')} positions`,
    )
    for (const layer of await page.evaluate(() => window.ringcast.layers)) expect(layer.wrong).toBe(0)
  })
})

for (const [width, height] of [
  [1440, 900],
  [1280, 720],
  [1024, 768],
  [844, 390],
  [390, 844],
] as const)
  test(`nothing lies over the network at ${width} x ${height} @long`, async ({ page }) => {
    await page.setViewportSize({ width, height })
    await page.goto('/')
    await live(page)
    await rested(page)
    // Whatever is drawn there answers to the pointer.
    const covered = await page.evaluate(() => {
      const view = window.ringcast
      return view.nodes().filter((id) => {
        const at = view.node(id)?.screen
        return !at || !document.elementFromPoint(at.x, at.y)?.closest('[data-picture=network]')
      })
    })
    expect(covered).toEqual([])
    const box = await page.getByRole('region', { name: 'Network', exact: true }).boundingBox()
    expect(box?.height).toBeGreaterThan(height / 5)
  })

test('pause stops time, and a step moves it on @long', async ({ page }) => {
  await page.goto('/')
  await live(page)
  await until(page, () => window.ringcast.t > 1)
  await pause(page)
  const paused = await page.evaluate(() => window.ringcast.t)
  await runCommand(page, 'One round forward')
  await page.waitForFunction((t) => window.ringcast.t > t + 0.2, paused)
  expect(await page.evaluate(() => window.ringcast.playing)).toBe(false)
})
