import { test } from './fixtures.ts'
import { expect, live, newRun, until } from './page.ts'

test('PSVR is one click away, and another protocol explains itself and breaks @static @slow', async ({
  page,
}) => {
  await page.goto('/')
  await live(page)
  await newRun(page, () => page.getByRole('button', { name: /^See PSVR/ }).click())
  const line = page.getByTestId('notice')
  await expect(line).toContainText('PSVR as published')
  expect(await page.evaluate(() => [window.ringcast.protocol, window.ringcast.nodes().length])).toEqual([
    'psvr',
    6,
  ])
  await expect(page.getByRole('application', { name: /^Virtual ring/ })).toBeVisible()

  await page.getByRole('button', { name: /^PSVR corrected/ }).click()
  const panel = page.getByRole('dialog', { name: 'Choose a protocol and its parameters' })
  await expect(panel.getByLabel('Forwarding rule')).toBeHidden()
  await panel.getByLabel('Protocol').selectOption({ label: 'Subscription forwarding (SF)' })
  await expect(panel).toContainText('no SUB gets lost')
  await newRun(page, () => panel.getByRole('button', { name: 'Break it' }).click())
  await expect(line).toContainText('A does not get what B publishes')
  await until(page, () => window.ringcast.publications.some((p) => p.expected === 1 && p.delivered === 0))

  await page.getByRole('button', { name: 'Help' }).click()
  await expect(page.getByRole('link', { name: 'All protocols' })).toHaveAttribute(
    'href',
    /docs\/systems\/index\.html$/,
  )
})
