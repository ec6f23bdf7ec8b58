/** Tests adding and removing the links and nodes of a run. */
import { test } from './fixtures.ts'
import {
  card,
  clickBetween,
  clickNode,
  closeDrawer,
  conditions,
  expect,
  menuItem,
  node,
  openSession,
  rested,
  until,
} from './page.ts'
import type { Page } from '@playwright/test'

/** Five nodes in a row, linked by their range. */
const MOTES = {
  version: 1,
  name: 'motes',
  topology: {
    kind: 'explicit',
    range_m: 6,
    nodes: ['a', 'b', 'c', 'd', 'e'].map((id, k) => ({ id, x: 4 * k, y: (k % 2) * 3 })),
  },
  protocol: { name: 'psvr' },
  duration_s: 600,
}

/** The links that are drawn, such as "a–b". */
const links = (page: Page): Promise<string[]> =>
  page.evaluate(() => window.ringcast.links.map((ends) => ends.toSorted().join('–')).toSorted())

const ROW = ['a–b', 'b–c', 'c–d', 'd–e']

/** Returns the screen position of a node once the camera has stopped. */
async function at(page: Page, id: string): Promise<{ x: number; y: number }> {
  await rested(page)
  const { screen } = await node(page, id)
  if (!screen) throw new Error(`${id} is not drawn`)
  return screen
}

/** Returns the screen position halfway between two nodes. */
async function middle(page: Page, a: string, b: string): Promise<{ x: number; y: number }> {
  const [one, two] = [await at(page, a), await at(page, b)]
  return { x: (one.x + two.x) / 2, y: (one.y + two.y) / 2 }
}

test('links of a range-based network are added and removed by pointer and keys, and undone @slow', async ({
  page,
}) => {
  await openSession(page, MOTES)
  expect(await links(page)).toEqual(ROW)

  await clickNode(page, 'a')
  await menuItem(page, 'Link')
  await expect(page.getByText('Click the node to link with a.')).toBeVisible()
  await clickNode(page, 'e')
  await expect.poll(() => links(page)).toEqual(['a–b', 'a–e', 'b–c', 'c–d', 'd–e'])

  await closeDrawer(page)
  await clickBetween(page, ['b', 'c'])
  await menuItem(page, 'Remove')
  await expect.poll(() => links(page)).toEqual(['a–b', 'a–e', 'c–d', 'd–e'])
  await expect(card(page)).toHaveCount(0)

  // By keys: K, then on to the other end with arrows, then Enter.
  await clickNode(page, 'a')
  await page.keyboard.press('k')
  await page.getByRole('application', { name: 'Network' }).focus()
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('Enter')
  await expect.poll(() => links(page)).toEqual(['a–b', 'a–c', 'a–e', 'c–d', 'd–e'])

  await page.keyboard.press('u')
  await expect.poll(() => links(page)).toEqual(['a–b', 'a–e', 'c–d', 'd–e'])
  await page.keyboard.press('u')
  await page.keyboard.press('u')
  await expect.poll(() => links(page)).toEqual(ROW)
})

test('a removed node disappears with its links, and Undo restores them @slow', async ({ page }) => {
  await openSession(page, MOTES)
  const b = await at(page, 'b')
  await page.mouse.click(b.x, b.y)
  await page.keyboard.press('Delete')
  await expect.poll(() => links(page)).toEqual(['c–d', 'd–e'])
  expect(await page.evaluate(() => window.ringcast.nodes())).toEqual(['a', 'c', 'd', 'e'])
  await expect(conditions(page)).toHaveText(/4 nodes\s*$/)
  await expect(card(page)).toHaveCount(0)
  await page.mouse.click(b.x, b.y)
  await expect(page.getByRole('menu')).toHaveCount(0)
  await page.keyboard.press('u')
  await expect.poll(() => links(page)).toEqual(ROW)
})

test.describe('by touch', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('links are added and removed @long', async ({ page }) => {
    await openSession(page, MOTES)
    const tap = ({ x, y }: { x: number; y: number }): Promise<void> => page.touchscreen.tap(x, y)
    await tap(await at(page, 'a'))
    await page.getByRole('menuitem', { name: 'Details' }).tap()
    await page.getByRole('button', { name: 'More actions' }).tap()
    await page.getByRole('button', { name: 'Link', exact: true }).tap()
    await until(page, () => document.querySelector('.placing') !== null)
    await tap(await at(page, 'c'))
    await expect.poll(() => links(page)).toContain('a–c')
    await tap(await middle(page, 'd', 'e'))
    await page.getByRole('menuitem', { name: 'Remove', exact: true }).tap()
    await expect.poll(() => links(page)).not.toContain('d–e')
  })
})
