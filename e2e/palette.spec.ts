/** Tests the command palette, Actions and search. */
import type { Locator, Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { holdLaterScript } from './laterScript.ts'
import { MESH, card, drawer, expect, openSession, setupPanel, until, watcherOf } from './page.ts'
import { findLink, openForm, openPalette, palette, runCommand, searchField } from './palette.ts'

const option = (page: Page, name: string): Locator => palette(page).getByRole('option', { name, exact: true })
const activeOption = (page: Page): Locator => palette(page).getByRole('option', { selected: true })

/** What the menus of release 2.2 called a control, and the command that this name must find. */
const OLD_NAMES = {
  Act: 'Partition the network',
  'Fault storm': 'Start a fault storm…',
  'Jump to': 'Previous missed delivery',
  'Play until': 'Play until a delivery is missed',
  '10 s': '10 s back',
  'In flight': 'Messages in flight',
  'Next message': 'One message forward',
  'All symbols': 'Symbols…',
  Tint: 'Colour by energy',
  'Keyboard shortcuts': 'Keys',
  Documentation: 'Help…',
  Lessons: 'Learn',
  Inspector: 'Details of the selection',
  Messages: 'Totals',
  Conditions: 'Choose a radio',
  Compare: 'Compare with another run',
  'Watch live': 'Invite the audience',
  'See PSVR': 'See PSVR as published',
}

test('the palette lists, finds and runs commands, and finds nodes and links @slow', async ({ page }) => {
  await openSession(page, MESH)
  const button = page.getByRole('button', { name: 'Actions and search' })

  await test.step('it lists commands by group, and the arrow keys move through them', async () => {
    await button.press('Enter')
    await expect(searchField(page)).toBeFocused()
    for (const name of ['Break the whole network', 'Use it', 'Look'])
      await expect(palette(page).getByRole('group', { name })).toBeVisible()
    await page.keyboard.press('ArrowDown')
    await expect(activeOption(page)).toHaveAccessibleName('Partition the network')
    const id = await activeOption(page).getAttribute('id')
    await expect(searchField(page)).toHaveAttribute('aria-activedescendant', id!)
  })

  await test.step('the old names find their commands', async () => {
    for (const [old, label] of Object.entries(OLD_NAMES)) {
      await searchField(page).fill(old)
      await expect(option(page, label), old).toBeAttached()
    }
  })

  await test.step('an unavailable command says why, and does nothing', async () => {
    await searchField(page).fill('redo')
    await expect(activeOption(page)).toHaveAccessibleDescription('There is nothing to redo')
    await page.keyboard.press('Enter')
    await expect(palette(page)).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(button).toBeFocused()
  })

  await test.step('a command with dots offers its choices', async () => {
    await page.keyboard.press('/')
    await expect(activeOption(page)).toHaveAccessibleName(/^Corrupt every variable, or/)
    await page.keyboard.press('Enter')
    await expect(palette(page).getByRole('option')).toHaveCount(5)
    await page.keyboard.type('tree')
    await page.keyboard.press('Enter')
    await until(page, () => window.ringcast.commands.includes('corrupt'))
  })

  await test.step('a form acts on the channel that is chosen in it', async () => {
    const form = await openForm(page, 'Subscribe nodes at random')
    await form.getByLabel('How many nodes').fill('1')
    await form.getByRole('combobox', { name: 'Channel' }).selectOption({ label: 'New channel…' })
    await form.getByLabel('Name of the new channel').fill('storms')
    await page.keyboard.press('Enter')
    await form.getByRole('button', { name: 'Subscribe', exact: true }).click()
    await runCommand(page, 'Events')
    await expect(drawer(page).getByText(/subscribes to storms/)).toBeVisible()
  })

  await test.step('a link is found by its ends, and its actions are commands too', async () => {
    const ends = await page.evaluate(() => window.ringcast.links[0]!)
    await findLink(page, [ends[1], ends[0]])
    await expect(card(page)).toHaveAccessibleName(`Link ${ends.join('–')}`)
    await openPalette(page)
    await searchField(page).fill('selected fail')
    await page.keyboard.press('Enter')
    await until(page, () => window.ringcast.commands.includes('fail-link'))
  })

  await test.step('a request names an action and its target', async () => {
    const ends = await page.evaluate(() => window.ringcast.links.at(-1)!)
    await openPalette(page)
    await searchField(page).fill(`cut ${ends[0]}`)
    await palette(page)
      .getByRole('option', { name: `Link ${ends.join('–')}` })
      .click()
    await until(page, () => window.ringcast.commands.filter((name) => name === 'fail-link').length === 2)
    await findLink(page, ends)
    await expect(card(page).getByRole('menuitem').first()).toHaveText('Restore')
    await openPalette(page)
    await searchField(page).fill('publish F') // which also begins "Publish from a random node"
    await expect(activeOption(page)).toHaveAccessibleName(/^Node F: Publish/)
    await page.keyboard.press('Escape')
  })

  await test.step('it leads to the panels of the header, and switches the theme', async () => {
    await runCommand(page, 'Choose a radio')
    await expect(setupPanel(page)).toBeVisible()
    await page.keyboard.press('Escape')
    await runCommand(page, 'Dark theme')
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
  })

  await test.step('a watcher can look, and learns why it cannot act', async () => {
    const watcher = await watcherOf(page)
    await openPalette(watcher)
    await expect(option(watcher, 'Events')).toBeEnabled()
    await searchField(watcher).fill('partition')
    await expect(option(watcher, 'Partition the network')).toBeDisabled()
    await expect(activeOption(watcher)).toHaveAccessibleDescription(/^Only the person who started/)
  })
})

test('text that is typed while the palette loads is searched for, and triggers no shortcuts @long', async ({
  page,
}) => {
  const release = await holdLaterScript(page)
  await openSession(page, MESH)
  await page.keyboard.type('/that w')
  release()
  await expect(searchField(page)).toHaveValue('that w')
  // T, H, A, Space and W would have presented, opened two panels, resumed the run and opened a sweep.
  await page.keyboard.press('Escape')
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  await expect(drawer(page)).toHaveCount(0)
})
