/** Checks a page for accessibility violations with axe. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type { Page } from '@playwright/test'
import { expect } from './fixtures.ts'

interface Violation {
  id: string
  nodes: { html: string }[]
}

declare const axe: { run: (options: object) => Promise<{ violations: Violation[] }> }

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

/** Returns the accessibility violations on the page, each as the id of the rule and the HTML of the element. */
export async function violations(page: Page, options = {}): Promise<string[]> {
  // What fades in has less contrast until it is there.
  await page.evaluate(async () => {
    const ends = document
      .getAnimations()
      .filter((a) => Number.isFinite(a.effect?.getComputedTiming().endTime))
    await Promise.all(ends.map((a) => a.finished.catch(() => null)))
  })
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(AXE)
  const found = await page.evaluate((more) => axe.run({ resultTypes: ['violations'], ...more }), options)
  return found.violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html.slice(0, 200)}`))
}

/** Checks the page in its present theme, then the colours of the other theme, which stays. */
export async function checkInBothThemes(page: Page, name: string): Promise<void> {
  const html = page.locator('html')
  const theme = await html.getAttribute('data-theme')
  expect.soft(await violations(page), `${name}, ${theme}`).toEqual([])
  const other = theme === 'dark' ? 'light' : 'dark'
  await page.emulateMedia({ colorScheme: other })
  await expect(html).toHaveAttribute('data-theme', other)
  const colours = { runOnly: ['color-contrast', 'link-in-text-block'] }
  expect.soft(await violations(page, colours), `${name}, ${other}`).toEqual([])
}
