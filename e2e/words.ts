/** Counts the words that a window shows without scrolling. */
import type { Page } from '@playwright/test'
import { expect } from './fixtures.ts'

const LAPTOP = { width: 1366, height: 650 }
const MOST_WORDS = 260

/** Returns the visible words of the window, including those of charts. Numbers and signs are no words. */
export const visibleWords = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    function isShown(element: Element, { left, right, top, bottom, width }: DOMRect): boolean {
      const [x, y] = [(left + right) / 2, (top + bottom) / 2]
      for (let outer: Element | null = element; outer; outer = outer.parentElement) {
        const { overflow, clipPath } = getComputedStyle(outer)
        const box = outer.getBoundingClientRect()
        const isOutside = x < box.left || x > box.right || y < box.top || y > box.bottom
        if (clipPath === 'inset(50%)' || (overflow !== 'visible' && isOutside)) return false
      }
      return width > 0 && element.checkVisibility({ visibilityProperty: true, opacityProperty: true })
    }
    const words: string[] = []
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    const range = document.createRange()
    for (let text; (text = texts.nextNode());)
      for (const { 0: word, index } of text.textContent!.matchAll(/\S*\p{L}\S*/gu)) {
        range.setStart(text, index)
        range.setEnd(text, index + word.length)
        if (isShown(text.parentElement!, range.getBoundingClientRect())) words.push(word)
      }
    return words
  })

/** Expects a view of the sweep page to keep its limit of words on a small laptop. */
export async function expectFewWords(page: Page, view: string): Promise<void> {
  const before = page.viewportSize()!
  await page.setViewportSize(LAPTOP)
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
  const words = await visibleWords(page)
  expect(words.length, `${view}: ${words.join(' ')}`).toBeLessThanOrEqual(MOST_WORDS)
  await page.setViewportSize(before)
}
