/** Tests the web UI with Token ring, a protocol that has no publications. */
import { test } from './fixtures.ts'
import {
  card,
  clickNode,
  clickable,
  closeDrawer,
  conditions,
  expect,
  legitimate,
  menuItem,
  openSession,
  showDetails,
  speed,
} from './page.ts'
import { openPalette, searchField } from './palette.ts'
import { selectProtocol, startRun } from './setup.ts'
import { pause, play } from './time.ts'

const GRID = {
  version: 1,
  topology: { kind: 'grid', rows: 3, cols: 3 },
  radio: { kind: 'ideal', delay_s: 0.12 },
  protocol: { name: 'psvr' },
  duration_s: 3000,
}

test('Token ring shows its layers and its token, and offers no publishing or subscribing @slow', async ({
  page,
}) => {
  await openSession(page, GRID)
  await play(page)
  // A command that the next protocol does not support is left out, the others are kept.
  await page.getByRole('button', { name: /random nodes?$/ }).click()
  await page.waitForFunction(() => window.ringcast.nodes().some((id) => window.ringcast.node(id)?.subscriber))

  const panel = await selectProtocol(page, 'Token ring')
  await expect(panel).toContainText('that Token ring does not support')
  await startRun(page)

  await speed(page, 10)
  await legitimate(page)
  expect(await page.evaluate(() => window.ringcast.layers.map((layer) => layer.name))).toEqual([
    'neighbourhood',
    'tree',
    'ring',
    'token',
  ])
  await expect(conditions(page)).toContainText('Token ring')
  await expect(page.getByRole('group', { name: 'No subscribers' })).toBeHidden()

  const victim = await clickable(page)
  await clickNode(page, victim)
  await expect(card(page).getByRole('menuitem', { name: 'Switch off' })).toBeVisible()
  await expect(card(page).getByRole('menuitem', { name: /subscribe|publish/i })).toHaveCount(0)
  const inspector = await showDetails(page)
  await expect(inspector.getByText('Holds the token')).toBeVisible()
  // The token comes by for a moment only: slow enough to be shown, and looked for in every frame.
  await speed(page, 1)
  const held = await inspector.elementHandle()
  await page.waitForFunction(
    (shown) => /holds the token\s+at \d+/i.test((shown as HTMLElement).innerText),
    held,
    { timeout: 60_000 },
  )
  await pause(page)
  await speed(page, 10)
  await menuItem(page, 'Corrupt')
  await page.waitForFunction(() => window.ringcast.phase === 'healing')
  await play(page)
  await legitimate(page)

  // Where the token travels, magenta is drawn: nothing else of this protocol is.
  await speed(page, 1)
  await closeDrawer(page)
  await page.keyboard.press('Escape')
  await page.waitForFunction(() => {
    const canvases = document.querySelectorAll<HTMLCanvasElement>('[data-picture=network] canvas')
    return [...canvases].some((canvas) => {
      const data = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height).data ?? []
      for (let i = 0; i < data.length; i += 4)
        if (data[i + 3]! > 200 && data[i]! > 150 && data[i + 1]! < 60 && data[i + 2]! > 60) return true
      return false
    })
  })

  const palette = await openPalette(page)
  await expect(palette.getByRole('option', { name: 'Partition the network' })).toBeVisible()
  await searchField(page).fill('random')
  await expect(palette.getByRole('option', { name: /^Publish/ })).toBeDisabled()
  await expect(palette.getByRole('option', { name: /^Subscribe/ })).toBeDisabled()
  await expect(palette).toContainText('Token ring has no publications')
})
