/** A link with a patch that version 2.1.0 wrote. */
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { PYTHON_MS } from './editor.ts'
import { test } from './fixtures.ts'
import { expect, until } from './page.ts'

const LINKS = new URL('../tests/released/2.1.0/code-links.json', import.meta.url)
const { patch } = JSON.parse(readFileSync(LINKS, 'utf8')) as { patch: { link: string; line: string } }

/** The link has the digest of its author's run, and the page compares it with its own. */
async function runsIdentically(page: Page): Promise<void> {
  const change = page.getByTestId('shared-change').locator('.cm-changedLine')
  await expect(change).toContainText(patch.line, { timeout: PYTHON_MS })
  await page.getByRole('button', { name: 'Run this code' }).click()
  await until(page, () => window.ringcast.verified === true, PYTHON_MS)
}

test('a released patch runs after its original was rewritten', { tag: '@slow' }, async ({ page }) => {
  test.setTimeout(300_000)
  await page.route('**/psvr/editable', (route) =>
    route.fulfill({ json: { file: 'my-psvr.py', text: '# None of the lines of 2.1.0 is left.\n' } }),
  )
  await page.goto(`/#${patch.link}`)
  await expect(page.getByTestId('earlier-original')).toBeVisible()
  await runsIdentically(page)
  await expect(page.getByTestId('editor')).toContainText('The original has changed')
})

test('a released patch runs in the standalone HTML file', { tag: '@slow' }, async ({ page, staticHost }) => {
  test.setTimeout(300_000)
  await page.goto(`${staticHost.file}#${patch.link}`)
  await runsIdentically(page)
})
