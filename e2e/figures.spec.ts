/** Tests the metrics table of a comparison. */
import { test } from './fixtures.ts'
import { expect, openMesh, showView, until } from './page.ts'
import { compareWith } from './setup.ts'

test('a comparison shows its metrics, and offers a sweep of the same runs with other seeds @slow', async ({
  page,
}) => {
  await openMesh(page)
  await compareWith(page, 'Flooding')
  await expect(page.getByTestId('comparison')).toBeVisible()
  await showView(page, 'Metrics')
  const figures = page.getByTestId('figures')
  await expect(figures.getByRole('columnheader')).toHaveText(['PSVR', 'Flooding'])
  await until(page, () => window.ringcast.t > 5)
  // PSVR must maintain a ring, and flooding only its neighbours.
  const upkeep = figures.getByRole('row', { name: /^Control transmissions per second/ }).getByRole('cell')
  await expect(upkeep.nth(1).locator('b')).toHaveText(/^\d+/)
  await expect(upkeep.nth(0).locator('b')).toHaveCount(0)

  await figures.getByRole('button', { name: 'Is it always so?' }).click()
  await expect(page).toHaveURL(/\/sweep$/)
  await expect(page.getByText('The compared runs with other seeds')).toBeVisible()
  await expect(page.getByTestId('sweep-sentence')).toContainText('Compare 2 protocols')
  await page.getByRole('button', { name: '2 protocols' }).click()
  const varied = page.getByRole('dialog', { name: 'What varies' })
  await expect(varied).toContainText('PSVR, Flooding')
  await expect(varied.getByRole('checkbox', { name: 'compare its values in pairs' })).toBeChecked()
  await expect(page.getByTestId('sweep-start')).toHaveText('Run 60 runs without traffic')
  // The server accepts the sweep. So small a sweep is compiled only if an earlier run has left the compiled code.
  await expect(page.getByText(/^2 × 30 seeds, (compiled|interpreted), /)).toBeVisible({ timeout: 60_000 })
})
