/** Tests operating the web UI with the keyboard, and the movement of the focus. */
import { test } from './fixtures.ts'
import { holdLaterScript } from './laterScript.ts'
import { card, conditions, drawer, expect, grown, newRun, openMesh, rested, until } from './page.ts'
import { palette, searchField } from './palette.ts'
import { startButton } from './setup.ts'
import { choosePane, showPane } from './stage.ts'
import { layersButton } from './time.ts'

test('the keyboard selects nodes, runs their actions and controls the time @slow', async ({ page }) => {
  await openMesh(page)
  await grown(page)

  const network = page.locator('[data-picture=network]')
  for (let i = 0; i < 40 && !(await network.evaluate((el) => el === document.activeElement)); i++)
    await page.keyboard.press('Tab')
  await expect(network).toBeFocused()

  // Arrows walk from node to node; Enter goes to the actions of the node reached.
  await page.keyboard.press('ArrowRight')
  await expect(card(page)).toHaveAccessibleName(/^Node /)
  const first = (await card(page).getAttribute('aria-label')) ?? ''
  await page.keyboard.press('ArrowDown')
  await expect(card(page)).not.toHaveAccessibleName(first)
  await page.keyboard.press('Enter')
  const menu = page.getByTestId('node-menu')
  await expect(menu.getByRole('menuitem').first()).toBeFocused()
  await page.keyboard.press('ArrowDown')
  await expect(menu.getByRole('menuitem').nth(1)).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(network).toBeFocused()
  await expect(card(page)).not.toHaveAccessibleName(first)
  await expect(menu).toBeVisible()

  await test.step('Details leads to the tabs of the drawer, and Esc leads back', async () => {
    const title = (await card(page).getAttribute('aria-label')) ?? ''
    await page.keyboard.press('Enter')
    await expect(menu.getByRole('menuitem').first()).toBeFocused()
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press('Enter')
    await expect(drawer(page).getByRole('tab', { name: title, selected: true })).toBeFocused()
    await expect(card(page)).toHaveCount(0)
    await page.keyboard.press('ArrowLeft')
    // The last tab is Totals, or Metrics once the run has published.
    await expect(drawer(page).getByRole('tab', { name: /^(Totals|Metrics)$/, selected: true })).toBeFocused()
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press('Escape')
    await expect(drawer(page)).toHaveCount(0)
    await expect(card(page)).toHaveAccessibleName(title)
    await expect(network).toBeFocused()
  })

  const down = (): Promise<number> =>
    page.evaluate(() => window.ringcast.nodes().filter((id) => !window.ringcast.node(id)?.alive).length)
  await page.keyboard.press('f')
  await expect.poll(down).toBe(1)
  await page.keyboard.press('f')
  await expect.poll(down).toBe(0)

  const listeners = (): Promise<number> =>
    page.evaluate(() => window.ringcast.nodes().filter((id) => window.ringcast.node(id)?.subscriber).length)
  const before = await listeners()
  await page.keyboard.press('s')
  await expect.poll(listeners).not.toBe(before)

  const publications = await page.evaluate(() => window.ringcast.publications.length)
  await page.keyboard.press('p')
  await page.waitForFunction((n) => window.ringcast.publications.length > n, publications)

  await page.keyboard.press('Space')
  await until(page, () => !window.ringcast.playing)
  const t = await page.evaluate(() => window.ringcast.t)
  // The clock on the page may have run ahead of the server's by a frame when it was stopped: one step may not pass it.
  const stepped = async (): Promise<number> => {
    await page.keyboard.press('.')
    return page.evaluate(() => window.ringcast.t)
  }
  await expect.poll(stepped).toBeGreaterThan(t)

  await page.keyboard.press('?')
  await expect(page.getByRole('dialog', { name: 'Keys' })).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog', { name: 'Keys' })).toBeHidden()
})

test('a node is moved without a pointer @long', async ({ page }) => {
  await openMesh(page)
  await page.locator('[data-picture=network]').focus()
  await page.keyboard.press('ArrowRight')
  await until(page, () => window.ringcast.selected !== null)
  const moved = await page.evaluate(() => window.ringcast.selected ?? '')
  await page.keyboard.press('m')
  await expect(page.getByText('Click where')).toBeVisible()
  await expect(page.getByTestId('move')).toBeVisible()
  await rested(page) // the steps are in pixels, so the camera must have stopped
  const from = await page.evaluate((id) => window.ringcast.node(id)!.screen!, moved)
  for (const key of ['ArrowUp', 'ArrowUp', 'ArrowRight', 'Shift+ArrowRight', 'Shift+ArrowRight', 'Enter'])
    await page.keyboard.press(key)
  await expect(page.getByText('Click where')).toBeHidden()
  await until(page, () => window.ringcast.commands.includes('move-node'))
  await rested(page)
  const to = await page.evaluate((id) => window.ringcast.node(id)!.screen!, moved)
  expect(Math.hypot(to.x - from.x - 24, to.y - from.y + 40)).toBeLessThan(3)
})

test('a node is found by its name, and arrow keys announce the node that they select @long', async ({
  page,
}) => {
  await openMesh(page)
  await page.keyboard.press('/')
  await searchField(page).fill('g')
  await expect(palette(page).getByRole('option', { selected: true })).toHaveAccessibleName('Node G')
  await page.keyboard.press('Enter')
  await until(page, () => window.ringcast.selected === 'G')
  await expect(card(page)).toHaveAccessibleName('Node G')
  await expect(page.getByTestId('reached')).toHaveText(/^G, \d+ neighbours?, /)
  await expect(page.locator('[data-picture=network]')).toBeFocused()
  await page.keyboard.press('ArrowRight')
  await expect(page.getByTestId('reached')).not.toHaveText(/^G,/)
})

test('Space pauses, also after a click on a button @long', async ({ page }) => {
  await openMesh(page)
  await until(page, () => window.ringcast.playing)
  await layersButton(page).click()
  await page.keyboard.press('Space')
  await until(page, () => !window.ringcast.playing)
  await page.keyboard.press('Space')
  await until(page, () => window.ringcast.playing)
})

test('the focus moves on when the focused element is removed or hidden @long', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openMesh(page)
  const [map, ring] = ['network', 'overlay'].map((name) =>
    page.locator(`main .pictures [data-picture=${name}]`),
  )

  await test.step('from a picker that starts a run to the button of the picker', async () => {
    const picker = conditions(page)
    await picker.press('Enter')
    const start = startButton(page)
    await expect(start).toBeEnabled()
    await newRun(page, () => start.press('Enter'))
    await expect(picker).toBeFocused()
  })
  await test.step('from one picture to the other', async () => {
    await showPane(page, 'network')
    await map!.press('o')
    await page.keyboard.press('o')
    await expect(ring!).toBeFocused()
    await page.keyboard.press('o')
    await expect(map!).toBeFocused()
  })
  await test.step('from any other control to the main picture', async () => {
    await page.keyboard.press('?')
    await expect(page.getByRole('dialog', { name: 'Keys' })).toBeFocused()
    await page.keyboard.press('Escape')
    await expect(map!).toBeFocused()
  })
})

test('a picture that is focused during a change of pictures passes the focus to its successor @long', async ({
  page,
}) => {
  // The swap cannot end until its code has loaded.
  const release = await holdLaterScript(page)
  await openMesh(page)
  await choosePane(page, 'overlay')
  await expect(page.locator('[data-swap]')).toHaveCount(1)
  const map = page.locator('[data-picture=network]')
  await map.focus()
  await expect(map).toBeFocused()
  release()
  await expect(page.locator('.pictures [data-picture=overlay]')).toBeFocused()
})
