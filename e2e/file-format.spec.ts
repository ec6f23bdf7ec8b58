/** Tests choosing the format and the columns of an ambiguous file. */
import type { Locator, Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { MESH, expect, openCondition, openNetworks, openSession, setupPanel } from './page.ts'
import { startButton, startRun } from './setup.ts'

test.use({ expectedErrors: [/422/] })

/** A BonnMotion trace that is valid with three numbers per waypoint (9 s in all) and with four (50 s). */
const BOTH_SIZES = '0 10 20 1 5 30 4 2 50 9 60 3\n'

async function openFile(page: Page, name: string, text: string): Promise<Locator> {
  await openSession(page, MESH)
  await openNetworks(page)
  await page.getByRole('button', { name: 'Open a file' }).click()
  await page.getByTestId('file').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })
  return setupPanel(page)
}

test('an ambiguous file shows its first lines, and opens once its format is chosen @slow', async ({
  page,
}) => {
  const panel = await openFile(page, 'walk.movements', BOTH_SIZES)
  await expect(panel).toContainText('walk.movements cannot be opened')
  await expect(panel.getByRole('region', { name: 'First lines of the file' })).toHaveText(BOTH_SIZES)
  await expect(panel.getByRole('alert')).toContainText(
    /Allowed: the format “.*” for time, x, y; or the format “/,
  )
  const candidates = panel.getByRole('group', { name: 'Formats that fit' })
  await expect(candidates.getByRole('button')).toHaveCount(2)
  await candidates.getByRole('button', { name: /with heights/ }).click()
  await expect(panel).toContainText('Its nodes move for 50 seconds')
  await expect(panel.getByRole('alert')).toHaveCount(0)
  await panel.getByRole('combobox', { name: 'Format' }).selectOption('bonnmotion')
  await expect(panel).toContainText('Its nodes move for 9 seconds')
  await panel.getByRole('combobox', { name: 'Format' }).selectOption('gml')
  await expect(panel.getByRole('alert')).toBeVisible()
  await expect(startButton(page)).toBeDisabled()
})

test('an ambiguous table offers several interpretations, and previews the network of each @long', async ({
  page,
}) => {
  const panel = await openFile(page, 'rooms.csv', 'V1,V2\nkitchen,hall\nhall,attic\nhall,porch\n')
  await expect(panel).toContainText('rooms.csv: how should it be read?')
  const readings = panel.getByRole('group', { name: 'Ways to read this file' }).getByRole('button')
  await expect(readings).toHaveText([/4 nodes and 3 links\s*kitchen – hall/, /6 nodes and 4 links\s*V1 – V2/])
  await readings.last().click()
  await expect(panel.getByTestId('network-facts')).toContainText('6 nodes, 4 links')
  await readings.first().click()
  await expect(panel.getByTestId('network-facts')).toContainText('4 nodes, 3 links')
  await expect(readings.first()).toHaveAttribute('aria-pressed', 'true')
  await expect(readings.first()).toContainText('header in line 1, source = V1, target = V2, 3 rows')
})

test('the chosen interpretation of a table sets the role of every column @slow', async ({ page }) => {
  const panel = await openFile(page, 'spans.csv', 'a,b,from,to\n1,2,10,20\n2,3,15,26\n3,1,30,40\n')
  await panel.getByRole('button', { name: /^3 nodes and 3 links(?! over time)/ }).click()
  await expect(panel.getByTestId('network-facts')).toContainText('3 nodes, 3 links')
  await panel.getByText('Say which column is which').click()
  for (const [k, role] of ['source', 'target', '-', '-'].entries())
    await expect(panel.getByRole('combobox', { name: `Column ${k + 1}` })).toHaveValue(role)
})

for (const [measure, roles] of Object.entries({ pdr: ['pdr', '-'], loss: ['-', 'loss'] }))
  test(`the column menus show that the chosen interpretation uses the column ${measure} @long`, async ({
    page,
  }) => {
    const panel = await openFile(page, 'both.csv', 'source,target,pdr,loss\na,b,0.7,0.2\nb,c,0.6,0.1\n')
    await panel
      .getByRole('button', { name: new RegExp(`^3 nodes and 2 links.*${measure} = ${measure}`) })
      .click()
    await expect(panel.getByTestId('network-facts')).toContainText('3 nodes, 2 links')
    await panel.getByText('Say which column is which').click()
    for (const [k, role] of roles.entries())
      await expect(panel.getByRole('combobox', { name: `Column ${k + 3}` })).toHaveValue(role)
  })

test('the user can assign a role to each column of a table @slow', async ({ page }) => {
  const panel = await openFile(page, 'hof.csv', 'Ost;Ding;Nord\n0;barn;0\n10;well;0\n10;gate;10\n')
  await panel.getByText('Say which column is which').click()
  for (const [k, role] of ['x', 'id', 'y'].entries())
    await panel.getByRole('combobox', { name: `Column ${k + 1}` }).selectOption(role)
  await panel.getByRole('button', { name: 'Read with these columns' }).click()
  await expect(panel.getByRole('spinbutton', { name: 'Radio range' })).toBeVisible()
  await expect(panel.getByTestId('read-as')).toContainText('x = Ost, id = Ding, y = Nord, 3 rows')
  await startRun(page)
  expect(await page.evaluate(() => window.ringcast.nodes())).toEqual(['barn', 'well', 'gate'])
})

test('an ambiguous UTF-16 movement file offers a choice of formats, and shows import notes @long', async ({
  page,
}) => {
  await openSession(page, MESH)
  const panel = await openCondition(page, 'Movement')
  await panel.getByRole('button', { name: /Recorded paths/ }).click()
  const buffer = Buffer.from(`\ufeff${BOTH_SIZES}`, 'utf16le')
  await page.getByTestId('movements').setInputFiles({ name: 'walk.txt', mimeType: 'text/plain', buffer })
  await expect(panel.getByRole('alert')).toContainText('Ambiguous')
  await panel.getByRole('button', { name: /with heights/ }).click()
  await expect(panel).toContainText('1 node for 50 seconds')
  await expect(panel.getByRole('list', { name: 'Notes on this file' })).toContainText('Heights were left out')
})
