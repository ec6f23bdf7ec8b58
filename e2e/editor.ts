/** The protocol editor, and the Python that it starts in the browser. */
import type { BrowserContext, Locator, Page } from '@playwright/test'
import { expect, live } from './page.ts'

/** The timeout for anything that may have to wait until Python has started. */
export const PYTHON_MS = 120_000

export const codeField = (page: Page): Locator => page.getByRole('textbox', { name: 'Your code' })

export async function openEditor(page: Page): Promise<void> {
  await live(page)
  await page.keyboard.press('v')
  await page.getByRole('button', { name: 'Edit', exact: true }).click()
  await expect(codeField(page)).toBeVisible()
}

export const pythonReady = (page: Page): Promise<void> =>
  expect(page.getByTestId('python')).toHaveAttribute('data-state', 'ready', { timeout: PYTHON_MS })

/** For tests that open the editor but run no code. Python's download never ends, which saves its expensive start. */
export async function withoutPython(context: BrowserContext): Promise<void> {
  await context.route('**/page/', () => undefined)
}

/** Replaces the text in the editor. */
export async function writeCode(page: Page, text: string): Promise<void> {
  await codeField(page).click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.insertText(text)
}
