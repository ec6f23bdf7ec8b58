import { test } from './fixtures.ts'
import { MEASURING } from './measuring.ts'
import { expect, legitimate, live, newRun, painted, rested, speed, until } from './page.ts'

test('a first visit shows a living network at once', async ({ page }) => {
  await page.goto('/')
  const opened = await page.evaluate(() => performance.now())
  await live(page)
  await until(page, () => window.ringcast.drawn > 0.1)
  await expect.poll(() => painted(page)).toBeGreaterThan(1500)
  const shown = (await page.evaluate(() => performance.now())) - opened
  process.stdout.write(`first living picture after ${shown.toFixed(0)} ms\n`)
  if (MEASURING) expect(shown).toBeLessThan(2000)
  await expect(page.getByTestId('stopwatch')).toContainText('All correct')
})

for (const colorScheme of ['light', 'dark'] as const) {
  test(`until the run is there, the page waits in its own colours: ${colorScheme}`, async ({ page }) => {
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

  test('a visitor switches a router off, sees the others heal, and then the whole page @firefox', async ({
    page,
  }) => {
    await page.goto('/')
    await live(page)
    expect(await page.evaluate(() => window.ringcast.phase)).toBe('legitimate')
    await until(page, () => window.ringcast.publications.length > 0)
    await expect(page.getByTestId('stopwatch')).toBeHidden()
    const speeds = page.getByRole('combobox', { name: 'Speed' })
    await expect(speeds).toBeHidden()

    await page.getByRole('button', { name: 'Switch this one off.' }).click()
    await expect(page.getByTestId('stopwatch')).toContainText('Healing')
    await until(page, () => window.ringcast.nodes().some((id) => !window.ringcast.node(id)?.alive))
    await expect(page.getByText('must learn a new number')).toBeVisible()

    const message = page.getByRole('complementary', { name: 'What you see' })
    await expect(message).toContainText('It healed from the bottom up', { timeout: 60_000 })
    await expect(speeds).toBeVisible()
    await expect(page.getByLabel('Inspector')).toBeHidden()
    await message.getByRole('button', { name: 'Next' }).click()
    await expect(page.getByRole('region', { name: 'Virtual ring' })).toBeVisible()
    await message.getByRole('button', { name: 'Explore' }).click()
    await expect(page.getByRole('button', { name: 'Share' })).toBeVisible()

    // Once is enough.
    await page.reload()
    await live(page)
    await expect(speeds).toBeVisible()
  })

  test('the introduction can be skipped', async ({ page }) => {
    await page.goto('/')
    await live(page)
    await page.getByRole('button', { name: 'Skip introduction' }).click()
    await expect(page.getByRole('combobox', { name: 'Speed' })).toBeVisible()
    await expect(page.getByRole('button', { name: 'Switch this one off.' })).toBeHidden()
  })

  test('whoever wants to sees the network grow from nothing', async ({ page }) => {
    await page.goto('/')
    await live(page)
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
  test(`nothing lies over the network at ${width} x ${height}`, async ({ page }) => {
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

test('pause stops time, and a step moves it on', async ({ page }) => {
  await page.goto('/')
  await live(page)
  await until(page, () => window.ringcast.t > 1)
  await page.getByRole('button', { name: 'Pause' }).click()
  await until(page, () => !window.ringcast.playing)
  const paused = await page.evaluate(() => window.ringcast.t)
  await page.getByRole('button', { name: 'Jump to' }).click()
  await page.getByRole('button', { name: 'One round on' }).click()
  await page.waitForFunction((t) => window.ringcast.t > t + 0.2, paused)
  expect(await page.evaluate(() => window.ringcast.playing)).toBe(false)
})
