/** Tests the network editor with a mouse, a keyboard and a touch screen. */
import { readFileSync } from 'node:fs'
import type { Locator, Page } from '@playwright/test'
import { checkInBothThemes } from './axe.ts'
import { test } from './fixtures.ts'
import {
  conditions,
  expect,
  live,
  newRun,
  openMesh,
  openNetworks,
  openSession,
  speed,
  until,
} from './page.ts'
import { openSweepPage } from './setup.ts'
import { pause } from './time.ts'
import { type Point, swipe } from './touch.ts'

const FIG5 = JSON.parse(
  readFileSync(new URL('../engine/networks/data/psvr-fig5.json', import.meta.url), 'utf8'),
) as { nodes: string[]; x: number[]; y: number[]; links: [number, number][] }

const sorted = (links: readonly (readonly (string | undefined)[])[]): string[] =>
  links.map((link) => link.toSorted().join('-')).toSorted()
const FIG5_LINKS = sorted(FIG5.links.map((link) => link.map((v) => FIG5.nodes[v])))

const linksOfRun = async (page: Page): Promise<string[]> =>
  sorted(await page.evaluate(() => window.ringcast.links))
const editor = (page: Page): Locator => page.getByRole('dialog', { name: /^(New|Edit the) network$/ })
const button = (page: Page, name: string): Locator => editor(page).getByRole('button', { name, exact: true })
const text = (page: Page): Locator => page.getByLabel('Links as text')
const drawn = (page: Page, name: string): Locator => page.getByRole('button', { name: `Node ${name},` })

async function middleOf(what: Locator): Promise<Point> {
  const box = await what.boundingBox()
  if (!box) throw new Error('it is not on the screen')
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 }
}

test(
  'Fig. 5 is drawn in at most 15 gestures, then run, shared, saved and swept @slow',
  { tag: '@static' },
  async ({ page, context, withoutServer }) => {
    // Each click, drag and key from the first screen to the run, as the browser sees them.
    await page.addInitScript(() => {
      for (const kind of ['pointerdown', 'keydown'])
        addEventListener(
          kind,
          () => (sessionStorage['gestures'] = Number(sessionStorage['gestures'] ?? 0) + 1),
          true,
        )
    })
    await page.goto('/')
    await live(page)
    await openNetworks(page)
    await page.getByRole('button', { name: 'New network' }).click()
    await expect(text(page)).toHaveValue('')
    const at = (name: string): [number, number] => {
      const v = FIG5.nodes.indexOf(name)
      return [300 + (FIG5.x[v] ?? 0), 300 + (FIG5.y[v] ?? 0)]
    }
    // New nodes are called a, b, c, …, so only r needs its name typed.
    for (const name of ['a', 'b']) await page.mouse.click(...at(name))
    for (const [from = '', to = ''] of ['ac', 'bd', 'cd', 'ce', 'de', 'er']) {
      await page.mouse.move(...at(from))
      await page.mouse.down()
      await page.mouse.move(...at(to), { steps: 3 })
      await page.mouse.up()
    }
    await page.keyboard.press('r')
    await page.keyboard.press('Enter')
    await expect(text(page)).toHaveValue('a-c b-d c-d c-e d-e e-r')
    await newRun(page, () => button(page, 'Play').click())
    const gestures = await page.evaluate(() => Number(sessionStorage['gestures']))
    expect(gestures).toBe(13)

    await expect(editor(page)).toBeHidden()
    expect(await linksOfRun(page)).toEqual(FIG5_LINKS)
    await speed(page, 20)
    await until(page, () =>
      window.ringcast.publications.some((p) => p.expected > 0 && p.delivered === p.expected),
    )
    await pause(page)

    await page.getByRole('button', { name: 'Share' }).click()
    const url = await page.getByTestId('share-url').inputValue()
    const friend = await context.newPage()
    await friend.goto(url)
    await live(friend)
    expect(await linksOfRun(friend)).toEqual(FIG5_LINKS)
    await friend.close()

    await openNetworks(page)
    await page.getByRole('button', { name: 'Edit this network' }).click()
    const download = page.waitForEvent('download')
    await button(page, 'Save').click()
    const file = await (await download).path()
    await button(page, 'Close').click()
    await openNetworks(page)
    await page.getByRole('button', { name: 'Open a file' }).click()
    const saved = { name: 'network.json', mimeType: 'application/json', buffer: readFileSync(file) }
    await newRun(page, () => page.getByTestId('file').setInputFiles(saved))
    expect(await linksOfRun(page)).toEqual(FIG5_LINKS)

    if (withoutServer) return // sweeps need one
    await openSweepPage(page)
    await page.getByRole('button', { name: 'Your own question' }).click()
    await page.getByRole('searchbox', { name: 'Search parameters' }).fill('loss')
    await page.getByRole('button', { name: /^Loss/ }).first().click()
    const estimated = page.waitForResponse(/sweeps\/estimate/)
    await page.getByRole('spinbutton', { name: 'Seeds' }).fill('3')
    const answer = await estimated
    expect(answer.ok()).toBe(true)
    expect(answer.request().postData()).toContain('{"id":"r",')
  },
)

test('a network is drawn by keys alone, outlasts Escape and a reload, and gets no links from a radio @long', async ({
  page,
}) => {
  await openSession(page, {
    version: 1,
    topology: { kind: 'geometric', n: 6, mean_degree: 4, side_m: 1000 },
    radio: { kind: 'log-distance' },
    mobility: { kind: 'waypoint', speed_m_per_s: 1, width_m: 100, height_m: 100 },
    clients: { count: 2 },
    protocol: { name: 'mft' },
    duration_s: 60,
  })
  const press = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key)
  }
  const tabTo = async (target: Locator, key = 'Tab'): Promise<void> => {
    await expect(target).toBeVisible()
    for (let k = 0; k < 60 && !(await target.evaluate((it) => it === document.activeElement)); k++)
      await press(key)
    await expect(target).toBeFocused()
  }
  const picker = conditions(page)
  const open = async (): Promise<void> => {
    await tabTo(picker)
    await press('Enter')
    await tabTo(page.getByRole('button', { name: 'New network' }))
    await expect(page.getByRole('button', { name: 'Edit this network' })).toBeHidden() // its nodes move
    await press('Enter')
    await expect(page.getByRole('application', { name: 'Drawing' })).toBeFocused()
  }
  await open()
  await press('+', '+', 'Enter', 'Shift+Tab', 'Enter', '+')
  await page.keyboard.type('<b>w-1')
  await press('Enter')
  await expect(text(page)).toHaveValue('b-a "<b>w-1"')
  await expect(drawn(page, '<b>w-1')).toHaveText('<b>w-1')
  const before = await middleOf(drawn(page, '<b>w-1'))
  await press('ArrowDown', 'ArrowDown')
  expect((await middleOf(drawn(page, '<b>w-1'))).y).toBeCloseTo(before.y + 40)
  await press('Delete', 'Control+z', 'Control+Shift+z')
  await tabTo(button(page, 'Link between b and a'))
  await press('Delete')
  await expect(text(page)).toHaveValue('a b')

  const place = await middleOf(drawn(page, 'a'))
  await tabTo(text(page))
  await press('End')
  await page.keyboard.type(' a-c-d-d')
  await press('Tab')
  await expect(editor(page)).toContainText('d cannot be linked to itself.')
  await expect(button(page, 'Play')).toBeDisabled()
  expect(await middleOf(drawn(page, 'a'))).toEqual(place)
  await checkInBothThemes(page, 'the editor')

  await press('Escape')
  await expect(picker).toBeFocused()
  await page.reload()
  await live(page)
  await open()
  await expect(text(page)).toHaveValue('a b a-c-d-d')
  await tabTo(text(page))
  await press('End', 'Backspace', 'Backspace')
  await expect(editor(page)).toContainText('The network has 2 partitions.')
  await tabTo(button(page, 'Play'))
  await newRun(page, () => press('Enter'))
  await until(page, () => window.ringcast.t > 2)
  expect(await page.evaluate(() => window.ringcast.nodes())).toEqual(['a', 'b', 'c', 'd'])
  expect(await linksOfRun(page)).toEqual(['a-c', 'c-d'])
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('touch gestures draw, move and rename nodes, and delete a link @long', async ({ page }) => {
    await openMesh(page)
    await conditions(page).tap()
    await page.getByRole('button', { name: 'New network' }).tap()
    await expect(text(page)).toHaveValue('')
    const [a, b, c, aside] = [
      { x: 80, y: 180 },
      { x: 300, y: 180 },
      { x: 190, y: 380 },
      { x: 300, y: 400 },
    ] as const
    await page.touchscreen.tap(a.x, a.y)
    await swipe(page, a, b)
    await swipe(page, b, c)
    await swipe(page, c, a)
    await expect(text(page)).toHaveValue('a-b b-c c-a')

    await page.touchscreen.tap(190, 186)
    await button(page, 'Delete').tap()
    await page.touchscreen.tap(c.x + 10, c.y)
    await button(page, 'Rename').tap()
    await page.keyboard.type('hub')
    await button(page, 'Move').tap()
    await swipe(page, c, aside)
    await expect(text(page)).toHaveValue('b-hub hub-a')
    expect((await middleOf(drawn(page, 'hub'))).x).toBeCloseTo(aside.x, -1)
    await checkInBothThemes(page, 'the editor on a phone')

    await newRun(page, () => button(page, 'Play').tap())
    expect(await linksOfRun(page)).toEqual(['a-hub', 'b-hub'])
  })
})

test('editing a network with measured links first says that they are lost @slow', async ({ page }) => {
  const nodes = [{ id: 'a' }, { id: 'b' }]
  const topology = { kind: 'explicit', nodes, links: [['a', 'b']], quality: [[0.9, 0.8]] }
  await openSession(page, { version: 1, topology, protocol: { name: 'flooding' } })
  await openNetworks(page)
  await page.getByRole('button', { name: 'Edit this network' }).click()
  await expect(page.getByRole('alert')).toContainText('not the delivery ratios')
  await page.getByRole('button', { name: 'Open the editor anyway' }).click()
  await expect(page.getByRole('application', { name: 'Drawing' })).toBeVisible()
})
