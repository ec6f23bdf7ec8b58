/** The introduction, step by step with Enter alone: its terms, its focus, and what lies over the map. */
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { expect, live, rested } from './page.ts'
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
    caption: 'pass messages on by radio',
    button: /^Switch .* router off/,
    explains: [
      [/subscriber/i, 'subscribers: they have asked for such reports'],
      [/\broot\b/i, 'the root, around which'],
    ],
  },
  // The stopwatch and Help appear.
  { caption: 'the network has healed', button: /^Send a report/, explains: [] },
  // The map shows two labelled routes.
  { caption: 'It took another route', button: /^Next/, explains: [] },
  {
    // The timeline and the tools appear.
    caption: 'layer by layer',
    button: /^Next/,
    explains: [
      [/\blayer/i, 'a layer, or task'],
      [/neighbourhood/i, 'find the neighbourhood'],
      [/\btree\b/i, 'join into a tree'],
      [/\bring\b/i, 'a ring around that tree'],
      [/pub\/sub/i, 'route to the subscribers (pub/sub)'],
    ],
  },
  {
    // The ring takes the main stage, and the inspector appears.
    caption: 'Messages follow this ring',
    button: /^Explore/,
    explains: [
      [/position/i, 'one numbered position for each visit'],
      [/shortcut/i, 'the other links become shortcuts'],
      [/protocol/i, 'This method is the protocol'],
      [/PSVR/, 'PSVR: publish/subscribe on a virtual ring'],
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

/** The drawn nodes that lie under one of these elements. */
const nodesUnder = (page: Page, selector: string): Promise<number> =>
  page.evaluate((wanted) => {
    const boxes = [...document.querySelectorAll(wanted)].map((element) => element.getBoundingClientRect())
    return window.ringcast
      .drawnNodes()
      .filter(({ x, y, r }) =>
        boxes.some((b) => x + r > b.left && x - r < b.right && y + r > b.top && y - r < b.bottom),
      ).length
  }, selector)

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
    await expect(message.getByRole('button', { name: /^Switch/ })).toBeEnabled({ timeout: 20_000 })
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
      // Another publication may be in flight when the run pauses, and must not be drawn over the report's route.
      const drawsMessages = (): Promise<boolean> =>
        page.evaluate(() =>
          window.ringcast.pictures.some(({ kinds }) => kinds?.some(({ hidden }) => !hidden)),
        )
      await expect.poll(drawsMessages).toBe(k !== 2 && k !== 3)
      // The trail of a flooded report must not stay on the healed map.
      if (k === 1)
        await page.waitForFunction(() => window.ringcast.pictures.every(({ paths }) => !paths?.path.length))
      if (k === 2) {
        await rested(page)
        await expect(page.getByTestId('route-label')).toHaveText(['new route', 'old route'])
        expect(await nodesUnder(page, '[data-testid=route-label] rect')).toBe(0)
      }
      if (k === 4) {
        await expect(page.getByRole('region', { name: 'Virtual ring' }).first()).toBeVisible()
        await expect(page.getByRole('button', { name: 'Show map' })).toBeVisible()
      }
      await rested(page)
      await expect.poll(() => coveredOrCut(page), { message: step.caption }).toEqual([])
      await page.keyboard.press('Enter')
    }
    await expect(message).toBeHidden()
    await expect(
      page.getByRole('region', { name: 'Run', exact: true }).locator('[data-picture=overlay]:focus'),
    ).toBeVisible()
  })
