/** Tests the introduction with Enter alone: its terms, its focus, and what covers the map. */
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { expect, live, node, rested } from './page.ts'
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
    // The heading, the top bar, and the map with the labels "root" and "publishes".
    caption: 'in a wireless mesh',
    button: /^Switch this node off/,
    explains: [
      [/subscriber/i, 'the subscribers, the filled nodes that have asked for it'],
      [/\broot\b/i, 'the root, around which'],
    ],
  },
  { caption: 'the network has healed', button: /^Publish again/, explains: [] },
  // The map shows two labelled routes.
  { caption: 'It took another route', button: /^How does it work/, explains: [] },
  {
    // The six nodes replace Leipzig.
    caption: 'Six nodes are enough',
    button: /^Unfold the walk/,
    explains: [[/\btree\b/i, 'a tree: the dark links, which join every node to the root']],
  },
  {
    // The ring unfolds beside the map.
    caption: 'Publications follow this ring',
    button: /^Explore/,
    explains: [
      [/position/i, 'one position for each visit'],
      [/shortcut/i, 'the other links become shortcuts'],
      [/\bring\b/i, 'follow this ring'],
      [/protocol/i, 'This is the protocol'],
      [/PSVR/, 'PSVR: publish/subscribe on a virtual ring'],
      [/PSVR 2/, 'Leipzig ran PSVR 2, our variant, because it heals much sooner'],
    ],
  },
]
const NEVER_EXPLAINED = [
  /\bround/i,
  /\bwave\b/i,
  /\bPUB\b/,
  /\bSUB\b/,
  /legitimate/i,
  /\bflood/i,
  /overlay/i,
  /digest/i,
  /\blayer/i,
  /router/i,
  /report/i,
]

/** The tab's title and all text that is drawn, without the text for screen readers only. */
const visibleText = (page: Page): Promise<string> =>
  page.evaluate(() => {
    const texts = [document.title]
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    while (walker.nextNode()) {
      const { parentElement: parent, textContent } = walker.currentNode
      if (parent?.checkVisibility({ visibilityProperty: true }) && !parent.closest('.aloud'))
        texts.push(textContent ?? '')
    }
    return texts.join(' ')
  })

/** Counts the drawn nodes that lie under an element that matches this selector. */
const nodesUnder = (page: Page, selector: string): Promise<number> =>
  page.evaluate((wanted) => {
    const boxes = [...document.querySelectorAll(wanted)].map((element) => element.getBoundingClientRect())
    return window.ringcast
      .drawnNodes()
      .filter(({ x, y, r }) =>
        boxes.some((b) => x + r > b.left && x - r < b.right && y + r > b.top && y - r < b.bottom),
      ).length
  }, selector)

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
  await expect.poll(positions).toHaveLength(10)
  await rested(page)
  const held = await positions()
  expect(await positions()).toEqual(held)
  await page.keyboard.press('ArrowRight')
  await expect.poll(positions).not.toEqual(held)
  await page.keyboard.press('Tab')
}

for (const [width, height] of [
  [1280, 720],
  [390, 844],
] as const)
  test(`Enter alone leads through the introduction, and each term is explained first, at ${width} px @slow`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height })
    await page.goto('/')
    await live(page)
    await expect(page.getByRole('heading', { name: /publish\/subscribe in a wireless mesh/ })).toBeVisible()
    const message = page.getByRole('complementary', { name: 'What you see' })
    const button = message.getByRole('button').last()
    await expect(message.getByRole('button', { name: /^Switch/ })).toBeEnabled()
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
      const text = await visibleText(page)
      const unexplained = [
        ...STEPS.slice(k + 1).flatMap(({ explains }) => explains.map(([term]) => term)),
        ...NEVER_EXPLAINED,
      ]
      expect(
        unexplained.filter((term) => term.test(text)),
        step.caption,
      ).toEqual([])
      // Another publication may be in flight when the run pauses, and must not hide the failed node or the routes.
      const drawsMessages = (): Promise<boolean> =>
        page.evaluate(() =>
          window.ringcast.pictures.some(({ kinds }) => kinds?.some(({ hidden }) => !hidden)),
        )
      await expect.poll(drawsMessages).toBe(k !== 1 && k !== 2)
      // The trail of a flooded publication must not stay on the healed map.
      if (k === 1)
        await page.waitForFunction(() => window.ringcast.pictures.every(({ paths }) => !paths?.path.length))
      if (k === 2) {
        await rested(page)
        const failed = await page.evaluate(() =>
          window.ringcast.nodes().find((id) => !window.ringcast.node(id)?.alive),
        )
        const { screen } = await node(page, failed ?? '')
        const mark = await page
          .getByTestId('marked')
          .evaluate((one) => one.getBoundingClientRect().toJSON() as DOMRect)
        expect(Math.hypot(mark.x - screen!.x, mark.y - screen!.y)).toBeLessThan(2)
        await expect(page.getByTestId('route-label')).toHaveText(['new route', 'old route'])
        expect(await nodesUnder(page, '[data-testid=route-label] rect')).toBe(0)
      }
      if (k === 4) await expectPane(page, 'both')
      await rested(page)
      await expect.poll(() => coveredOrCut(page), { message: step.caption }).toEqual([])
      if (k === 4 && width > 640) await holdUnfolding(page)
      await page.keyboard.press('Enter')
    }
    await expect(message).toBeHidden()
    await expect(
      page.getByRole('region', { name: 'Run', exact: true }).locator('[data-picture]:focus'),
    ).toBeVisible()
  })
