/** Operates the protocol editor, and waits for the Python that it starts in the browser. */
import type { BrowserContext, Locator, Page } from '@playwright/test'
import { expect, live } from './page.ts'

/** The timeout for anything that may have to wait until Python has started. */
export const PYTHON_MS = 120_000

export const codeField = (page: Page): Locator => page.getByRole('textbox', { name: 'Your code' })

export async function openEditor(page: Page): Promise<void> {
  await live(page)
  await page.keyboard.press('v')
  await expect(codeField(page)).toBeVisible()
}

export const fileButton = (page: Page): Locator => page.getByRole('button', { name: /^File / })

/** Opens the file's menu, and returns it. */
export async function fileMenu(page: Page): Promise<Locator> {
  await fileButton(page).click()
  return page.getByRole('dialog', { name: 'File' })
}

/** Chooses a file, a rule or an action in the file's menu. */
export async function fromFileMenu(page: Page, name: string | RegExp): Promise<void> {
  await (await fileMenu(page)).getByRole('button', { name, exact: true }).click()
}

/** Opens the draft with this name or label. */
export async function startFrom(page: Page, draft: string): Promise<void> {
  await (await fileMenu(page)).getByLabel('Start from').selectOption(draft)
  await page.keyboard.press('Escape')
}

/** The sentence about the event that is shown. */
export const eventSentence = (page: Page): Locator => page.getByTestId('step').getByRole('status')

export const pythonReady = (page: Page): Promise<void> =>
  expect(page.getByTestId('python')).toHaveAttribute('data-state', 'ready', { timeout: PYTHON_MS })

/** For a test with `python: true` that runs no more code. After the next reload, Python's download never ends. */
export async function withoutPython(context: BrowserContext): Promise<void> {
  await context.route('**/page/', () => undefined)
}

/** Replaces the text in the editor. */
export async function writeCode(page: Page, text: string): Promise<void> {
  await codeField(page).click()
  await page.keyboard.press('ControlOrMeta+a')
  if (page.context().browser()?.browserType().name() !== 'firefox') return page.keyboard.insertText(text)
  // In Firefox, Playwright only imitates the input with a script, which leaves an empty first line.
  await codeField(page).evaluate((field, pasted) => {
    const clipboardData = { getData: () => pasted }
    field.dispatchEvent(Object.assign(new Event('paste', { bubbles: true }), { clipboardData }))
  }, text)
}

/** Expects that the code has more than half of the Code view's height, on a projector and on a phone. */
export async function expectRoomForCode(page: Page, when: string): Promise<void> {
  const before = page.viewportSize()
  const share = (view: HTMLElement): number =>
    view.querySelector('.cm-scroller')!.clientHeight / view.clientHeight
  for (const size of [
    { width: 1024, height: 768 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(size)
    const view = page.getByTestId('editor')
    await expect(view).toContainClass(size.width < 640 ? 'under' : 'beside')
    await expect.poll(() => view.evaluate(share), `${when}, at ${size.width}`).toBeGreaterThan(0.5)
    expect((await view.boundingBox())?.height, `${when}, at ${size.width}`).toBeGreaterThan(300)
  }
  if (before) await page.setViewportSize(before)
}
