/** Loads and runs a link with a patch that version 2.1.0 wrote. */
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { PYTHON_MS } from './editor.ts'
import { expect, until } from './page.ts'

const LINKS = new URL('../tests/released/2.1.0/code-links.json', import.meta.url)
export const { patch } = JSON.parse(readFileSync(LINKS, 'utf8')) as { patch: { link: string; line: string } }

/** Runs the patch of the open link, and waits until the digest matches the digest that the link stores. */
export async function runsIdentically(page: Page): Promise<void> {
  const change = page.getByTestId('shared-change').locator('.cm-changedLine')
  await expect(change).toContainText(patch.line, { timeout: PYTHON_MS })
  await page.getByRole('button', { name: 'Run this code' }).click()
  await until(page, () => window.ringcast.verified === true, PYTHON_MS)
}
