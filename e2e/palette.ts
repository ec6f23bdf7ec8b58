/** Uses the palette, Actions and search, as a visitor would. */
import type { Locator, Page } from '@playwright/test'
import { expect } from './fixtures.ts'

export const palette = (page: Page): Locator => page.getByRole('dialog', { name: 'Actions and search' })

export const searchField = (page: Page): Locator =>
  palette(page).getByRole('combobox', { name: 'Action or node' })

/** Opens the palette with Ctrl+K, which works wherever the focus is. */
export async function openPalette(page: Page): Promise<Locator> {
  await page.keyboard.press('Control+k')
  await expect(searchField(page)).toBeFocused()
  return palette(page)
}

/** Searches the palette for `text`, and clicks the option with this name. */
async function choose(page: Page, text: string, name: string | RegExp): Promise<void> {
  await openPalette(page)
  await searchField(page).fill(text)
  await palette(page).getByRole('option', { name, exact: true }).click()
}

/** Runs the command with exactly this label, such as "Partition the network". It waits until the command is available. */
export async function runCommand(page: Page, label: string): Promise<void> {
  await choose(page, label, label)
  await expect(palette(page)).toBeHidden()
}

/** Opens the form or page of a command, such as "Start a fault storm" (without the dots), and returns the palette. */
export async function openForm(page: Page, label: string): Promise<Locator> {
  await choose(page, label, `${label}…`)
  return palette(page)
}

/** Selects a node by its name. */
export async function findNode(page: Page, name: string): Promise<void> {
  await choose(page, name, `Node ${name}`)
  await expect(palette(page)).toBeHidden()
}

/** Selects the link between two nodes, by their names in either order. */
export async function findLink(page: Page, [a, b]: readonly [string, string]): Promise<void> {
  await openPalette(page)
  await searchField(page).fill(`${a} – ${b}`)
  await palette(page)
    .getByRole('option', { name: /^Link / })
    .first()
    .click()
  await expect(palette(page)).toBeHidden()
}
