/** Checks the views of the web UI for accessibility violations with axe. */
import type { Page } from '@playwright/test'
import { checkInBothThemes, violations } from './axe.ts'
import { test } from './fixtures.ts'
import {
  card,
  clickNode,
  clickable,
  drawer,
  expect,
  live,
  openCondition,
  openMesh,
  openNetworks,
  serveClass,
  setupPanel,
  showDetails,
  showView,
  speed,
  until,
} from './page.ts'
import { findNode, openForm, openPalette, palette, searchField } from './palette.ts'
import { RELEASED_SWEEP } from './server.ts'
import { compareWith, openLearn } from './setup.ts'
import { whyDetails, whyLink } from './story.ts'
import { layersButton, openTimeline, pause } from './time.ts'

/** The steps that open each view, by the name of the view. */
const VIEWS: Record<string, (page: Page) => Promise<unknown>> = {
  run: async () => undefined,
  events: (page) => showView(page, 'Events'),
  totals: (page) => showView(page, 'Totals'),
  'the card of a node': async (page) => {
    await clickNode(page, await clickable(page))
    await expect(card(page)).toBeVisible()
  },
  'a node in the drawer': async (page) => {
    await findNode(page, 'G')
    await showDetails(page)
  },
  'why a publication was late': async (page) => {
    await whyLink(page).click()
    await whyDetails(page)
    await expect(page.getByTestId('origin')).toContainText(/set this|this was set/)
  },
  'its messages': async (page) => {
    await whyLink(page).click()
    await whyDetails(page)
    await page.getByRole('button', { name: 'Messages', exact: true }).click()
    await expect(page.getByTestId('diagram')).toBeVisible()
  },
  'choice of a network': async (page) => {
    await openNetworks(page)
    await expect(setupPanel(page).getByRole('listitem').first()).toBeVisible()
  },
  'choice of a protocol': async (page) => {
    await openCondition(page, 'Protocol')
    await expect(setupPanel(page).getByRole('button', { name: 'Show me' })).toBeVisible()
  },
  'choice of a radio': (page) => openCondition(page, 'Radio'),
  sharing: async (page) => {
    await page.getByRole('button', { name: 'Share' }).click()
    await page.getByRole('button', { name: 'Cite' }).click()
    await expect(page.getByTestId('bibtex')).toBeVisible()
  },
  'no QR code': async (page) => {
    await page.keyboard.press('q')
    await expect(page.getByRole('dialog', { name: 'QR code' })).toContainText('Only this computer')
  },
  'a QR code that others can open': async (page) => {
    await serveClass(page, 'http://lecturer.test')
    await page.keyboard.press('q')
    await expect(page.getByTestId('qr')).toBeVisible()
  },
  'all actions': async (page) => {
    await openPalette(page)
    await palette(page).getByRole('button', { name: 'All actions' }).click()
  },
  'a search without a result': async (page) => {
    await openPalette(page)
    await searchField(page).fill('xyzzy')
  },
  'a form in the palette': async (page) => {
    await expect(
      (await openForm(page, 'Start a fault storm')).getByText('all repaired by its end'),
    ).toBeVisible()
  },
  symbols: async (page) => {
    await expect((await openForm(page, 'Symbols')).getByRole('heading', { name: 'Nodes' })).toBeVisible()
  },
  keys: async (page) => {
    await page.keyboard.press('?')
    await expect(page.getByRole('dialog', { name: 'Keys' })).toBeVisible()
  },
  'a moment of the past': async (page) => {
    await page.keyboard.press('j')
    await expect(page.getByTestId('moment')).toBeVisible()
  },
  'the opened timeline with a branch': async (page) => {
    await page.keyboard.press('b')
    await openTimeline(page)
    await page.getByRole('list', { name: 'Branches' }).getByRole('button').click()
  },
  'a question to the class': async (page) => {
    await page.keyboard.press('a')
    await page.getByRole('button', { name: 'A choice' }).click()
  },
  'a hidden fault': async (page) => {
    await openForm(page, 'Hide a fault')
    await page.getByRole('button', { name: 'The root is lost' }).click()
    await expect(page.getByRole('button', { name: 'Give up' })).toBeVisible()
  },
  'a comparison': async (page) => {
    await compareWith(page, 'Flooding')
    await showView(page, 'Metrics')
    await expect(page.getByTestId('figures')).toBeVisible()
  },
  Learn: async (page) => {
    await expect((await openLearn(page)).getByRole('region')).toHaveCount(4)
  },
  'a lesson': async (page) => {
    await page.getByRole('button', { name: 'Why a ring?' }).first().click()
    await page.getByRole('button', { name: 'Run it' }).click()
    await expect(page.getByRole('button', { name: 'Next', exact: true })).toBeVisible({ timeout: 30_000 })
  },
  'a lesson with a poll in Present': async (page) => {
    await page.getByRole('button', { name: 'Next', exact: true }).click()
    await expect(page.getByRole('button', { name: 'Run it' })).toBeEnabled()
    await page.keyboard.press('t')
    await page.getByRole('button', { name: 'Ask', exact: true }).click()
    await page.getByRole('button', { name: /^Ask: / }).click()
    await page.getByRole('button', { name: 'Show the answers' }).click()
    await expect(page.getByTestId('votes').first()).toBeVisible()
  },
  sweep: async (page) => {
    await page.keyboard.press('w')
    await expect(page.getByRole('main', { name: 'Sweep' })).toBeVisible()
  },
}

test.use({ reducedMotion: 'reduce' })

test('axe finds no accessibility violation in any view @slow', async ({ page }) => {
  test.slow()
  await openMesh(page)
  await speed(page, 20)
  await until(page, () => window.ringcast.publications.some((p) => p.delivered === 3), 60_000)
  await pause(page)
  for (const [name, show] of Object.entries(VIEWS)) {
    await test.step(name, async () => {
      await show(page)
      await checkInBothThemes(page, name)
      await page.keyboard.press('Escape')
      await page.keyboard.press('Escape')
    })
  }
})

test('axe finds no accessibility violation in the result and the form of a sweep @slow', async ({ page }) => {
  await page.goto(`/sweep/${RELEASED_SWEEP}`)
  await expect(page.getByTestId('run-stage')).toHaveAttribute('aria-busy', 'false')
  await page.getByRole('button', { name: '2 protocols' }).click()
  await checkInBothThemes(page, 'the result')
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'All settings' }).click()
  await expect(page.getByRole('searchbox', { name: 'Search parameters' })).toBeVisible()
  expect(await violations(page)).toEqual([])
})

test('axe finds no accessibility violation in the preview of a file @long', async ({ page }) => {
  await openMesh(page)
  await openNetworks(page)
  await page.getByRole('button', { name: 'Open a file' }).click()
  const links = [{ source: 'a', target: 'b', source_tq: 0.4, target_tq: 0.9 }]
  const buffer = Buffer.from(JSON.stringify({ nodes: ['a', 'b', 'c'], links: [...links, ...links] }))
  await page.getByTestId('file').setInputFiles({ name: 'map.json', mimeType: 'text/plain', buffer })
  await expect(page.getByTestId('network-facts')).toBeVisible()
  await checkInBothThemes(page, 'preview')
})

test('axe finds no accessibility violation on a phone @long', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openMesh(page)
  await pause(page)
  const check = async (name: string) => expect.soft(await violations(page), name).toEqual([])
  await findNode(page, 'G')
  await expect(card(page).getByRole('menuitem').first()).toBeVisible()
  await check('the run with a card')
  await openTimeline(page)
  await check('the opened timeline')
  await layersButton(page).click()
  await page.getByRole('button', { name: 'Menu', exact: true }).click()
  const events = page.getByRole('dialog', { name: 'Menu' }).getByText('Events', { exact: true })
  await expect(events).toBeVisible()
  await check('the menu')
  await events.click()
  await expect(drawer(page)).toBeVisible()
  await check('the drawer')
  await openPalette(page)
  await check('the palette')
})

test.describe('for newcomers', () => {
  test.use({ newcomer: true })
  test('axe finds no accessibility violation in the introduction @long', async ({ page }) => {
    await page.goto('/')
    await live(page)
    await expect(page.getByRole('button', { name: 'Cut the marked link' })).toBeEnabled()
    expect(await violations(page)).toEqual([])
  })
})
