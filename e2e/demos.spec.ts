/** Tests the prepared runs that demonstrate a protocol or break it. */
import { test } from './fixtures.ts'
import { MESH, expect, newRun, openSession, until } from './page.ts'
import { openForm } from './palette.ts'
import { entry, seePsvr, selectProtocol } from './setup.ts'

test('Show me opens PSVR as published, and Break it makes another protocol miss a delivery @static @slow', async ({
  page,
}) => {
  await openSession(page, MESH)
  await seePsvr(page)
  const line = page.getByTestId('notice')
  await expect(line).toContainText('PSVR as published')
  expect(await page.evaluate(() => [window.ringcast.protocol, window.ringcast.nodes().length])).toEqual([
    'psvr',
    6,
  ])
  await expect(page.getByRole('application', { name: /^Virtual ring/ })).toBeVisible()

  const panel = await selectProtocol(page, 'PSVR')
  await expect(panel.getByLabel('Forwarding rule')).toBeHidden()
  await entry(page, 'Subscription forwarding (SF)').click()
  await panel.getByText('What it assumes and promises').click()
  await expect(panel).toContainText('no SUB gets lost')
  await newRun(page, () => panel.getByRole('button', { name: 'Break it' }).click())
  await expect(line).toContainText('A does not get what B publishes')
  await until(page, () => window.ringcast.publications.some((p) => p.expected === 1 && p.delivered === 0))

  await openForm(page, 'Help')
  await expect(page.getByRole('link', { name: 'All protocols' })).toHaveAttribute(
    'href',
    /docs\/systems\/index\.html$/,
  )
})
