/** Tests that the pictures of the 17-node mesh keep their names and their size through a repair, on a low laptop screen. */
import type { Page } from '@playwright/test'
import { checkInBothThemes } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { clickNode, MESH, newRun, openSession } from './page.ts'
import { caughtUp, drawn, written } from './pictures.ts'
import { savedSvg } from './saved.ts'
import { showPane } from './stage.ts'
import { explanation, sentence, whyLink } from './story.ts'
import { stepTo } from './time.ts'

test.use({ viewport: { width: 1366, height: 650 }, contextOptions: { reducedMotion: 'reduce' } })

/** The cut renumbers the ring. M fails during that repair, so the chart has errors from before the fault. */
const FAULTS = {
  ...MESH,
  events: [
    ...MESH.events,
    { t: 22, do: 'fail-link', link: ['F', 'K'] },
    { t: 23, do: 'publish', node: 'F', channel: 'weather' },
    { t: 28, do: 'fail-node', node: 'M' },
  ],
}
/** A name inside its node needs this distance from the next name, px. */
const APART = 18

/** Returns the name and the size of each visible picture. */
const sizes = (page: Page): Promise<[string, number, number][]> =>
  page.evaluate(() =>
    window.ringcast.pictures
      .filter(({ element }) => element.clientWidth)
      .map(({ element: e }): [string, number, number] => [e.dataset.picture!, e.clientWidth, e.clientHeight]),
  )

/** Returns what is wrong with the names that a picture writes. */
async function faultsOf(page: Page, picture: string): Promise<string[]> {
  const [nodes, texts] = [await drawn(page, picture), await written(page, picture)]
  const ids = new Set(nodes.map(({ id }) => id))
  return [
    ...(ids.size === 17 ? [] : [`only ${ids.size} nodes`]),
    ...nodes.flatMap((node, k) => {
      const distance = ({ x, y }: { x: number; y: number }): number => Math.hypot(x - node.x, y - node.y)
      const covered = nodes.slice(0, k).filter((other) => distance(other) < APART)
      return [
        ...(texts.some((one) => one.text === node.id && distance(one) < 2) ? [] : [`${node.id} has no name`]),
        ...covered.map(({ id }) => `${node.id} overlaps ${id}`),
      ]
    }),
  ]
}

/** Checks two pictures in each second from the first fault until the network has healed. */
async function expectNamesThroughRepair(page: Page): Promise<void> {
  await stepTo(page, 23)
  await expect(page.getByTestId('repair').first()).toBeVisible()
  await caughtUp(page)
  const pictures = await sizes(page)
  expect(pictures).toHaveLength(2)
  for (let t = 24; await page.evaluate(() => window.ringcast.phase !== 'legitimate'); t++) {
    await stepTo(page, t)
    await caughtUp(page)
    expect(await sizes(page), `at ${t} s`).toEqual(pictures)
    for (const [name] of pictures) expect(await faultsOf(page, name), `${name} at ${t} s`).toEqual([])
  }
  expect(await page.evaluate(() => window.ringcast.t)).toBeGreaterThan(30)
}

test('the mesh keeps its names through a repair, on the ring and on compared maps @slow', async ({
  page,
}) => {
  await openSession(page, FAULTS)
  await expectNamesThroughRepair(page)

  await test.step('the legend has the hint whose room the ring has taken', async () => {
    const hint = page.getByText(/^Virtual ring: \S/)
    await expect(hint).toBeHidden()
    await page.getByTestId('symbols').getByRole('button', { name: /more$/ }).press('Enter')
    await expect(hint).toBeVisible()
    await checkInBothThemes(page, 'the ring without its hint')
    await page.keyboard.press('Escape')
  })

  await test.step('a saved picture is about the fault, and not about the preview that follows it', async () => {
    await expect(page.getByTestId('preview')).toContainText('From F')
    await expect(sentence(page)).toContainText('Healed in')
    const svg = await savedSvg(page)
    expect(svg).toMatch(/<title>[^<]*Healed in/)
    expect(svg).toContain('From F')
    await page.keyboard.press('Escape')
  })

  await test.step('Why? does not mark the selected node', async () => {
    const painted = (): Promise<string[]> =>
      page.evaluate(() =>
        window.ringcast.pictures.map((picture) => {
          const canvas = Object.assign(document.createElement('canvas'), { width: 700, height: 500 })
          picture.draw(canvas.getContext('2d')!)
          return canvas.toDataURL()
        }),
      )
    await whyLink(page).click()
    await expect(page.getByTestId('symbols')).toContainText('the route so far')
    await caughtUp(page)
    const before = await painted()
    await clickNode(page, 'D')
    await page.mouse.move(0, 0)
    expect(await page.evaluate(() => window.ringcast.selected)).toBe('D')
    await expect.poll(async () => (await painted()).map((one, k) => one === before[k])).toEqual([true, true])
    await explanation(page).press('Escape')
  })

  await test.step('a phone has both pictures one above the other', async () => {
    await showPane(page, 'both')
    await page.setViewportSize({ width: 390, height: 720 })
    await expect.poll(async () => (await sizes(page)).map(([, width]) => width)).toEqual([390, 390])
    await expect.poll(() => faultsOf(page, 'network')).toEqual([])
    await page.setViewportSize({ width: 1366, height: 650 })
  })

  await newRun(page, () => openSession(page, { ...FAULTS, compare: [{ protocol: { name: 'shen' } }] }))
  await showPane(page, 'network')
  await expectNamesThroughRepair(page)
})
