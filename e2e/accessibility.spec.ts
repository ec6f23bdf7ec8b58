import type { Page } from '@playwright/test'
import { checkInBothThemes, violations } from './axe.ts'
import { test } from './fixtures.ts'
import {
  clickNode,
  clickable,
  expect,
  grown,
  live,
  openCondition,
  openMesh,
  openNetworks,
  serveClass,
  showView,
} from './page.ts'

/** By name: what to do to see it. */
const VIEWS: Record<string, (page: Page) => Promise<void>> = {
  run: async () => undefined,
  events: (page) => showView(page, 'Events'),
  messages: (page) => showView(page, 'Messages'),
  'node and its menu': async (page) => clickNode(page, await clickable(page)),
  'why a publication was late': async (page) => {
    await page.getByRole('button', { name: 'Its route' }).click()
    await expect(page.getByTestId('origin')).toContainText(/set this|this was set/)
  },
  'its messages': async (page) => {
    await page.getByRole('button', { name: 'Its route' }).click()
    await page.getByRole('button', { name: 'Messages', exact: true }).click()
    await expect(page.getByTestId('diagram')).toBeVisible()
  },
  'choice of a network': openNetworks,
  'choice of a protocol': (page) => page.getByRole('button', { name: /^PSVR/ }).click(),
  'choice of a radio': async (page) => void (await openCondition(page, 'Radio')),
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
  actions: (page) => page.getByRole('button', { name: 'Act' }).click(),
  symbols: (page) => page.getByRole('button', { name: 'All symbols' }).click(),
  keys: (page) => page.keyboard.press('?'),
  'a moment of the past': async (page) => {
    await page.keyboard.press('j')
    await expect(page.getByTestId('moment')).toBeVisible()
  },
  'a branch': async (page) => {
    await page.keyboard.press('b')
    await page.getByRole('list', { name: 'Branches' }).getByRole('button').click()
  },
  'moments to jump to': (page) => page.getByRole('button', { name: 'Jump to' }).click(),
  'a question to the hall': async (page) => {
    await page.keyboard.press('a')
    await page.getByRole('button', { name: 'A choice' }).click()
  },
  'a hidden fault': async (page) => {
    await page.getByRole('button', { name: 'Act', exact: true }).click()
    await page.getByRole('button', { name: 'Hide a fault' }).click()
    await page.getByRole('button', { name: 'The root is lost' }).click()
    await expect(page.getByRole('button', { name: 'Give up' })).toBeVisible()
  },
  'a comparison': async (page) => {
    await page.getByRole('button', { name: 'Compare', exact: true }).click()
    await page.getByRole('button', { name: /^Flooding/ }).click()
    await expect(page.getByTestId('figures')).toBeVisible()
  },
  lessons: (page) => page.getByRole('button', { name: 'Lessons', exact: true }).click(),
  'a lesson': async (page) => {
    await page.getByRole('button', { name: 'Why a ring?' }).click()
    await page.getByRole('button', { name: 'Run it' }).click()
    await expect(page.getByRole('button', { name: 'Next', exact: true })).toBeVisible({ timeout: 30_000 })
  },
  sweep: async (page) => {
    await page.keyboard.press('w')
    await expect(page.getByRole('main', { name: 'Sweep' })).toBeVisible()
  },
}

test('no view has anything that axe finds wrong @slow', async ({ page }) => {
  test.slow()
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openMesh(page)
  await grown(page)
  for (const [name, show] of Object.entries(VIEWS)) {
    await test.step(name, async () => {
      await show(page)
      await checkInBothThemes(page, name)
      await page.keyboard.press('Escape')
      await page.keyboard.press('Escape')
    })
  }
})

test('nor has the preview of a file @slow', async ({ page }) => {
  await openMesh(page)
  await openNetworks(page)
  await page.getByRole('button', { name: 'Open a file' }).click()
  const links = [{ source: 'a', target: 'b', source_tq: 0.4, target_tq: 0.9 }]
  const buffer = Buffer.from(JSON.stringify({ nodes: ['a', 'b', 'c'], links: [...links, ...links] }))
  await page.getByTestId('file').setInputFiles({ name: 'map.json', mimeType: 'text/plain', buffer })
  await expect(page.getByTestId('network-facts')).toBeVisible()
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await checkInBothThemes(page, 'preview')
})

test('nor has a phone @slow', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openMesh(page)
  for (const tab of ['Run', 'Events', 'More']) {
    await page.getByRole('button', { name: tab, exact: true }).click()
    expect.soft(await violations(page), tab).toEqual([])
  }
})

test.describe('for newcomers', () => {
  test.use({ newcomer: true })
  test('the introduction is as good @slow', async ({ page }) => {
    await page.goto('/')
    await live(page)
    await expect(page.getByRole('button', { name: 'Switch this router off.' })).toBeVisible()
    expect(await violations(page)).toEqual([])
  })
})
