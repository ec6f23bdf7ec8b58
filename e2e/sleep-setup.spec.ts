/** Tests that sleeping radios are usable straight from the set-up panel. */
import { test } from './fixtures.ts'
import { MESH, conditions, expect, newRun, openCondition, openSession } from './page.ts'
import { entry, openSweepPage } from './setup.ts'
import { sentence } from './story.ts'

test('sleeping radios deliver after a hurried start-up, and can be swept @long', async ({ page }) => {
  await openSession(page, MESH)
  const panel = await openCondition(page, 'Radio')
  await entry(page, 'Sleeping radios').click()
  await expect(panel.getByRole('group', { name: 'Radios' }).getByRole('heading')).toHaveCount(4)
  // The settings are folded, but the interval and the battery stand outside the fold.
  await expect(panel.getByLabel('Kind')).toBeHidden()
  await expect(panel.getByLabel(/^Wake interval/)).toBeVisible()
  await panel.getByLabel(/^Battery/).fill('3000')
  await expect(panel).toContainText('sleeps between short wake-ups')
  // The run has a publication at 20 s, when sleeping radios have not found their neighbours yet.
  await expect(panel.getByTestId('caution')).toContainText(/within the start-up of [\d,]+\ss/)
  await newRun(page, () => panel.getByRole('button', { name: /^Start with.* sample traffic/ }).click())
  await expect(conditions(page)).toContainText('with sleeping radios')
  await expect(sentence(page)).toContainText(/reached all \d subscribers/, { timeout: 60_000 })
  await expect(page.getByRole('combobox', { name: 'Speed' })).toHaveValue('1')

  await openSweepPage(page)
  await page.getByRole('button', { name: 'Your own question' }).click()
  for (const [group, name] of [
    ['Protocol', /^Protocol/],
    ['Radio', /^Medium access/],
  ] as const) {
    await page.getByRole('region', { name: group }).getByRole('button', { name }).click()
    await expect(page.locator('form').getByRole('button', { name })).toBeVisible()
  }
  // The server accepts the sweep.
  await expect(page.getByText(/^\d+ × \d+ seeds, /)).toBeVisible({ timeout: 60_000 })
  await page.getByRole('button', { name: 'Edit as JSON' }).click()
  const text = await page.getByRole('textbox', { name: 'Sweep document' }).inputValue()
  const [protocols, macs] = (JSON.parse(text) as { axes: { values: unknown[] }[] }).axes
  expect(protocols?.values).toContainEqual({ name: 'flooding' })
  expect(macs?.values).toEqual(['simple', 'low-power-listening'])
})
