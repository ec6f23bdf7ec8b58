/** Tests the introduction with Enter alone: its terms, its focus, and what covers the map. It also leaves its path. */
import type { Locator, Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { clickBetween, expect, live, rested, until } from './page.ts'
import { expectPane } from './stage.ts'
import { coveredOrCut } from './uncovered.ts'

test.use({ newcomer: true })

interface Step {
  /** A part of its caption, once the step is complete. */
  caption: string
  button: RegExp
  /** Each term that may be on the screen from this step on, with the words of the caption that explain it. */
  explains: [RegExp, string][]
}

const STEPS: Step[] = [
  {
    caption: 'Click any link to cut it',
    button: /^Cut the marked link/,
    explains: [
      [/\bSUB\b/, 'SUB announces subscribers'],
      [/\bPUB\b/, 'the ring guides PUB messages to each exactly once'],
    ],
  },
  { caption: 'PSVR has healed the network', button: /^Unfold the ring/, explains: [] },
  {
    caption: 'The tree unfolds into the ring',
    button: /^Publish/,
    explains: [[/\bp\d/, 'one position for each visit: p0, p1']],
  },
  {
    caption: 'has reached 3 of 3 subscribers.',
    button: /^Explore/,
    explains: [
      [/\barc\b/i, 'Each pink arc is the part of the ring that one copy'],
      [/PSVR 2|Leipzig/, 'See PSVR 2 in Leipzig'],
    ],
  },
]
const NEVER_EXPLAINED = [
  /\bround/i,
  /\bwave\b/i,
  /legitimate/i,
  /\bflood/i,
  /overlay/i,
  /digest/i,
  /\blayer/i,
  /router/i,
  /report/i,
]

/** The tab's title and all text that is drawn, without the chart of the repair and the text for screen readers only. */
const visibleText = (page: Page): Promise<string> =>
  page.evaluate(() => {
    const texts = [document.title]
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    while (walker.nextNode()) {
      const { parentElement: parent, textContent } = walker.currentNode
      if (parent?.checkVisibility({ visibilityProperty: true }) && !parent.closest('.aloud, .repair'))
        texts.push(textContent ?? '')
    }
    return texts.join(' ')
  })

/** Goes back to the slider, holds the unfolding halfway, and returns to the main button. */
async function holdUnfolding(page: Page): Promise<void> {
  const slider = page.getByRole('slider', { name: 'Unfolding' })
  const positions = (): Promise<object[]> =>
    page.evaluate(async () => {
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame)
      return window.ringcast.drawnNodes().filter(({ picture }) => picture === 'swap')
    })
  await page.keyboard.press('Shift+Tab')
  await expect(slider).toBeFocused()
  await slider.fill('0.7')
  await expect.poll(positions).toHaveLength(18)
  await rested(page)
  const held = await positions()
  expect(await positions()).toEqual(held)
  await page.keyboard.press('ArrowRight')
  await expect.poll(positions).not.toEqual(held)
  await page.keyboard.press('Tab')
  // The visitor has left the main button on purpose.
  await page.locator('#next-step').evaluate((button) => delete button.dataset['left'])
}

for (const [width, height] of [
  [1280, 720],
  [390, 844],
] as const)
  test(`Enter alone leads through the introduction, and each term is explained first, at ${width} px @long`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height })
    await page.goto('/')
    await live(page)
    await expect(page.getByRole('heading', { name: /publish\/subscribe on a virtual ring/ })).toBeVisible()
    const message = page.getByRole('complementary', { name: 'What you see' })
    const button = message.getByRole('button').last()
    await expect(message.getByRole('button', { name: /^Cut/ })).toBeEnabled()
    await expect(async () => {
      await page.keyboard.press('Tab')
      expect(await button.evaluate((element) => element === document.activeElement)).toBe(true)
    }).toPass({ intervals: [0] })
    // Only a live region that stays in the page is announced reliably.
    const region = await message.locator('[aria-live=polite]').elementHandle()
    await button.evaluate((element) =>
      element.addEventListener('blur', () => (element.dataset['left'] = 'yes')),
    )

    for (const [k, step] of STEPS.entries()) {
      await expect(message).toContainText(step.caption, { timeout: 40_000 })
      expect(await region?.evaluate((e) => e.isConnected && e.textContent)).toContain(step.caption)
      await expect(button).toHaveText(step.button)
      await expect(button).toBeEnabled()
      await expect(button).toBeFocused()
      await expect(button).not.toHaveAttribute('data-left')
      await expect(button).toBeInViewport({ ratio: 1 })
      for (const [, words] of step.explains) await expect(message).toContainText(words)
      await expectPane(page, 'both')
      const text = await visibleText(page)
      const unexplained = [
        ...STEPS.slice(k + 1).flatMap(({ explains }) => explains.map(([term]) => term)),
        ...NEVER_EXPLAINED,
      ]
      expect(
        unexplained.filter((term) => term.test(text)),
        step.caption,
      ).toEqual([])
      // Another publication may be in flight when the run pauses, and must not hide the fault or the route.
      const drawsMessages = (): Promise<boolean> =>
        page.evaluate(() =>
          window.ringcast.pictures.some(({ kinds }) => kinds?.some(({ hidden }) => !hidden)),
        )
      await expect.poll(drawsMessages).toBe(k === 0)
      // The trail of a publication during the repair must not stay on the healed map.
      if (k === 1)
        await page.waitForFunction(() => window.ringcast.pictures.every(({ paths }) => !paths?.path.length))
      await rested(page)
      await expect.poll(() => coveredOrCut(page), { message: step.caption }).toEqual([])
      if (k === 2 && width > 640) await holdUnfolding(page)
      await page.keyboard.press('Enter')
    }
    await expect(message).toBeHidden()
    await expect(
      page.getByRole('region', { name: 'Run', exact: true }).locator('[data-picture]:focus'),
    ).toBeVisible()
  })

test.describe('on a small phone', () => {
  test.use({ viewport: { width: 375, height: 640 } })

  const caption = (page: Page): Locator => page.getByRole('complementary', { name: 'What you see' })
  const press = (page: Page, name: string): Promise<void> =>
    caption(page).getByRole('button', { name, exact: true }).click()

  test.beforeEach('switch the publisher off', async ({ page }) => {
    await page.goto('/')
    await live(page)
    await expectPane(page, 'both')
    await clickBetween(page, ['D', 'D'])
    await expect(caption(page)).toContainText('Node D is off')
    await expect(page.locator('div.repair')).toBeInViewport({ ratio: 1 })
  })

  test('the visitor can switch the publisher off, and go on to the experiments @long', async ({ page }) => {
    await press(page, 'Unfold the ring')
    await press(page, 'Publish')
    await expect(caption(page)).toContainText('Node D is off, so node A has published.')
    await expect(caption(page)).toContainText('has reached 3 of 3 subscribers.')
    await press(page, 'Run the paper’s experiments')
    await expect(page.locator('main.sweep')).toBeVisible()
    await page.goBack()
    await expect(page.locator('main.sweep')).toBeHidden()
    await expect(page).toHaveURL(/#s1\./)
    await until(page, () => window.ringcast.node('D')?.alive === false)
    await expect(caption(page)).toBeHidden()
  })

  test('Undo returns to the step before the command, and the chart opens no panel @long', async ({
    page,
  }) => {
    await page.keyboard.press('u')
    await expect(caption(page)).toContainText('any link to cut it')
    await until(page, () => window.ringcast.node('D')?.alive === true && window.ringcast.playing)
    await press(page, 'Cut the marked link')
    await expect(caption(page)).toContainText('PSVR has healed the network')
    await page.getByTestId('timers').filter({ visible: true }).first().click()
    await press(page, 'Unfold the ring')
    await press(page, 'Publish')
    await expect(caption(page)).toContainText('has reached 3 of 3 subscribers.')
    await page.keyboard.press('u')
    await press(page, 'Publish')
    await expect(caption(page)).toContainText('has reached 3 of 3 subscribers.')
    await press(page, 'Explore')
    await page.setViewportSize({ width: 1280, height: 720 })
    await expect(page.getByRole('combobox', { name: 'Speed' })).toHaveValue('1')
  })
})

test.describe('on the smallest phone', () => {
  test.use({ viewport: { width: 320, height: 568 }, hasTouch: true, isMobile: true })

  test('a tap near an end of the marked link cuts that link @long', async ({ page }) => {
    await page.goto('/')
    await live(page)
    const mark = page.getByTestId('marked')
    await expect(mark).toBeAttached()
    await rested(page)
    const { x, y } = await mark.evaluate((element) => element.getBoundingClientRect().toJSON())
    await page.touchscreen.tap(x - 4, y + 14)
    await expect(page.getByRole('heading', { name: 'The link A–E is cut' })).toBeVisible()
  })
})
