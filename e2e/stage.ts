/** Operates the switch between the map, the protocol's structure, and both. */
import type { Locator, Page } from '@playwright/test'
import { expect, rested } from './page.ts'

/** Three buttons, or a menu on a phone and beside the code. */
export const paneSwitch = (page: Page): Locator => page.getByTestId('pane-switch')

const LABELS = { network: /^Map$/, both: /^Both$/, overlay: /^(?!Map$|Both$)/ }
type Pane = keyof typeof LABELS

/** Moves the switch, and does not wait for the unfolding. */
export async function choosePane(page: Page, pane: Pane): Promise<void> {
  if (await paneSwitch(page).evaluate((element) => element instanceof HTMLSelectElement))
    await paneSwitch(page).selectOption(pane)
  else await paneSwitch(page).getByRole('button', { name: LABELS[pane] }).click()
}

/** Waits until the stage shows these pictures, and nothing moves any more. */
export async function expectPane(page: Page, pane: Pane): Promise<void> {
  // The unfolding takes at least 32 frames, however slow they are.
  await expect(page.locator(`.pictures[data-pane=${pane}]`).first()).toBeVisible()
  await expect(page.locator('[data-swap]')).toHaveCount(0, { timeout: 60_000 })
  await page.waitForFunction(() =>
    [...document.querySelectorAll('.pane')].every((one) => one.getAnimations().length === 0),
  )
  await rested(page)
}

/** Moves the switch, and waits for the pictures. */
export async function showPane(page: Page, pane: Pane): Promise<void> {
  await choosePane(page, pane)
  await expectPane(page, pane)
}
