/** Tests that no key changes the run behind a panel, and that the keys work beside the side views. */
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { card, clickNode, conditions, expect, openSession, showDetails, until } from './page.ts'
import { stepTo } from './time.ts'

const SCENARIO = {
  version: 1,
  topology: { kind: 'builtin', name: 'psvr-fig5' },
  protocol: { name: 'psvr' },
  events: [{ t: 20, do: 'subscribe', node: 'a', channel: 'news' }],
  duration_s: 3000,
}

const PANEL = 'dialog[open], [role=dialog]'

const PLAIN = [
  ...'abcdefghijklmnopqrstuvwxyz0123456789,.[]?'.split(''),
  'Space',
  'Delete',
  'Backspace',
  'Home',
  'Enter',
]
/** The keys of all shortcuts and many others, except the keys that open the palette. */
const KEYS = PLAIN.flatMap((key) => [key, `Shift+${key}`, `Control+${key}`, `Control+Shift+${key}`]).filter(
  (key) => key !== 'Control+k',
)

/** Sends keys to an element, and returns the keys that a shortcut has taken. Real key presses would take a minute. */
const takenAt = (page: Page, selector: string, keys: readonly string[]): Promise<string[]> =>
  page.evaluate(
    ([wanted, all]) =>
      all.filter((name) => {
        const key = name.split('+').at(-1)!
        const event = new KeyboardEvent('keydown', {
          key: key === 'Space' ? ' ' : key,
          code: /\d/.test(key) ? `Digit${key}` : ({ '.': 'Period', ',': 'Comma' }[key] ?? ''),
          shiftKey: name.includes('Shift+'),
          ctrlKey: name.includes('Control+'),
          bubbles: true,
          cancelable: true,
        })
        return !document.querySelector(wanted)!.dispatchEvent(event)
      }),
    [selector, keys] as const,
  )

const runOf = (page: Page): Promise<unknown> =>
  page.evaluate(() => {
    const { t, playing, commands, selected } = window.ringcast
    return { t, playing, commands, selected }
  })

test('every panel keeps its keys, and the side views keep none @slow', async ({ page }) => {
  await openSession(page, SCENARIO)
  await stepTo(page, 25)
  await clickNode(page, 'c')
  await expect(card(page)).toBeVisible()
  const [panel, before] = [page.locator(PANEL), await runOf(page)]
  const click = (name: string | RegExp) => () => page.getByRole('button', { name, exact: true }).click()
  const press = (key: string) => () => page.keyboard.press(key)
  // All popovers are one component, so each way of opening a popover stands for the other popovers.
  const PANELS: [name: string, open: () => Promise<void>, closingKey?: string][] = [
    ['the set-up panel', () => conditions(page).click()],
    ['Share', click('Share')],
    ['the list of keys', press('?'), '?'],
    ['the QR code', press('q'), 'q'],
    ['the form for a poll', press('a'), 'a'],
  ]
  for (const [name, open, closingKey] of PANELS)
    await test.step(name, async () => {
      await open()
      await expect(panel).toBeVisible()
      const keys = KEYS.filter((key) => key !== closingKey && key !== `Shift+${closingKey}`)
      for (const target of [PANEL, 'body']) expect(await takenAt(page, target, keys)).toEqual([])
      await panel.focus()
      for (const key of ['p', 'f', closingKey ?? 'Escape']) await page.keyboard.press(key)
      await expect(panel).toBeHidden()
      expect(await runOf(page)).toEqual(before)
    })

  await test.step('the palette opens above a panel', async () => {
    await page.keyboard.press('?')
    await expect(panel).toBeVisible()
    await page.keyboard.press('Control+k')
    await expect(page.getByRole('dialog', { name: 'Actions and search' })).toBeVisible()
    for (const key of ['Escape', 'Escape']) await page.keyboard.press(key)
    await expect(panel).toHaveCount(0)
  })

  await test.step('the keys work in the drawer, and a menu has only the keys that it shows', async () => {
    await showDetails(page)
    await click('More actions')()
    expect(await takenAt(page, PANEL, ['p', 'f', 'u', 'Space'])).toEqual([])
    await page.keyboard.press('c')
    await until(page, () => window.ringcast.commands.length === 2)
    await page.keyboard.press('Escape')
    await page.keyboard.press('p')
    await until(page, () => window.ringcast.commands.length === 3)
    expect(await page.evaluate(() => window.ringcast.commands)).toEqual(['subscribe', 'corrupt', 'publish'])
  })
})
