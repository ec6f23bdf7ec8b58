/** Tests the journey of somebody who finds out in the air view why two frames collided. */
import { checkInBothThemes, violations } from './axe.ts'
import { test } from './fixtures.ts'
import { closeDrawer, drawer, expect, openSession, speed, until } from './page.ts'
import { lettersOf, savedSvg } from './saved.ts'
import { stepCard, whyDetails, whyLink } from './story.ts'
import { pause, stepTo, timeButton } from './time.ts'

/** A and C reach B but not each other. At B, their powers differ by 44.9 · log₁₀(1100 / 1000) = 1.86 dB. */
const HIDDEN = {
  version: 1,
  duration_s: 600,
  topology: {
    kind: 'explicit',
    unit: 'm',
    links: [],
    nodes: [
      { id: 'A', x: -1000, y: 0 },
      { id: 'B', x: 0, y: 0 },
      { id: 'C', x: 1100, y: 0 },
    ],
  },
  radio: { kind: 'lora', shadowing_db: 0 },
  protocol: { name: 'managed-flooding' },
  events: [
    { t: 0, do: 'subscribe', node: 'B', channel: 'news' },
    { t: 1, do: 'publish', node: 'A', channel: 'news' },
    { t: 1.3, do: 'publish', node: 'C', channel: 'news' },
    { t: 6, do: 'publish', node: 'B', channel: 'news' },
  ],
}
const COLLISION = /C cannot hear A sending.*At B, their signals differ by 1\.8\sdB.*6\sdB stronger/s

test.use({ reducedMotion: 'reduce' })

test('the air view and the card of Why? explain a collision of hidden terminals @slow', async ({ page }) => {
  const [chart, said] = [drawer(page).getByTestId('air-chart'), page.getByTestId('air-sentence')]
  await openSession(page, HIDDEN)
  await stepTo(page, 4)

  await test.step('the mouse, the keys and the text form', async () => {
    await page.getByRole('button', { name: 'Air view' }).click()
    await expect(said).toContainText(COLLISION)
    await expect(drawer(page).getByRole('listitem').filter({ hasText: /^B\./ })).toContainText(COLLISION)
    await chart.locator('[data-bar=other]').hover()
    await expect(said).toContainText('A sends other traffic')
    await chart.press('Home')
    await expect(said).toContainText(/C (waits|sends)/)
    await checkInBothThemes(page, 'air view')
    await chart.press('Escape')
    await expect(said).toContainText(COLLISION)
  })

  await test.step('a saved picture has the story line, the legend, the names and the open air view', async () => {
    await expect(page.getByTestId('sentence')).toContainText('missed')
    await expect(page.getByTestId('symbols')).toContainText('sent')
    const svg = await savedSvg(page)
    expect(svg).toContain(`<title>${await page.getByTestId('sentence').textContent()}</title>`)
    const legend = page.getByTestId('symbols')
    await expect
      .poll(async () =>
        lettersOf(svg).includes(
          `${lettersOf((await legend.locator('span').allTextContents()).join(''))}Publisher:C`,
        ),
      )
      .toBe(true)
    const told = ['1 subscriber missed it: B.', 'The air after C', await said.innerText()]
    for (const words of told) expect(lettersOf(svg)).toContain(lettersOf(words))
    expect(svg).not.toMatch(/NaN|undefined|color\(|Point at/)
    // The bar of the lost frame is hatched, which is a path that is turned by 45°, in the chart and in its legend.
    expect(svg.match(/fill="rgb\([^"]*" transform="matrix\(0\.707 0\.707/g)).toHaveLength(
      await drawer(page).locator('[data-bar=loss]').count(),
    )
    await closeDrawer(page)
  })

  await test.step('a short legend begins with the nodes, and its count opens all entries', async () => {
    const [legend, size] = [page.getByTestId('symbols'), page.viewportSize()!]
    await page.setViewportSize({ width: 390, height: 844 })
    const count = legend.getByRole('button', { name: /^\+\d+ more$/ })
    await expect(count).toBeInViewport({ ratio: 1 })
    await expect(legend.locator('span').first()).toHaveText(/^\s*subscriber/)
    await expect(legend.locator('span:visible').last()).toBeInViewport({ ratio: 1 })
    const hidden = legend.locator('span:not(:visible)')
    await expect.poll(async () => parseInt(await count.innerText()) - (await hidden.count())).toBe(0)
    await count.click()
    const all = page.getByRole('dialog', { name: 'Legend' })
    await expect(all.getByRole('listitem')).toHaveText(await legend.locator('span').allTextContents())
    await expect(all.getByText('lost copy')).toBeInViewport({ ratio: 1 })
    expect(await violations(page)).toEqual([])
    await page.keyboard.press('Escape')
    await expect(count).toBeFocused()
    await page.setViewportSize(size)
  })

  await test.step('the card covers no node, and the details keep the diagram', async () => {
    await whyLink(page).click()
    await expect(stepCard(page).locator('.caption')).toContainText(COLLISION)
    expect(lettersOf(await savedSvg(page))).toMatch(/Step\dof\d:.*1subscribermisseditintheend:B\./)
    await expect(stepCard(page).locator('.lane')).toHaveCount(3)
    await expect(stepCard(page)).toHaveCSS('opacity', '1')
    await until(page, () => {
      const { left, right, top, bottom } = document
        .querySelector('[data-testid=why-card]')!
        .getBoundingClientRect()
      const nodes = window.ringcast.drawnNodes()
      return (
        nodes.length === 3 &&
        nodes.every(({ x, y, r }) => x + r < left || x - r > right || y + r < top || y - r > bottom)
      )
    })
    const details = await whyDetails(page)
    await details.getByRole('button', { name: 'Air', exact: true }).click()
    await expect(said).toContainText(COLLISION)
    expect(await violations(page)).toEqual([])
    await details.getByLabel('Messages of').selectOption({ label: 'this publication, with their causes' })
    await expect(details.getByTestId('diagram')).toBeVisible()
    await page
      .getByRole('button', { name: /^Back to/ })
      .first()
      .click()
    await until(page, () => window.ringcast.present === null)
  })

  await test.step('a new publication waits until the pointer has left', async () => {
    await speed(page, 5)
    await page.getByRole('button', { name: 'Air view' }).click()
    await chart.locator('[data-bar=send]').hover()
    await timeButton(page, 'Play').press('Enter')
    await until(page, () => window.ringcast.publications.length === 3)
    await chart.locator('[data-bar=other]').hover()
    await expect(said).toContainText('A sends other traffic')
    await pause(page)
    await expect(drawer(page).getByRole('heading')).toContainText('after B published')
  })
})
