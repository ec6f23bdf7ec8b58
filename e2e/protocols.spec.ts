/** Tests changing the protocol of a run and its parameters. */
import { test } from './fixtures.ts'
import { conditions, expect, legitimate, newRun, openLeipzig, openMesh, speed, until } from './page.ts'
import { chooseProtocol, openParameters } from './setup.ts'

test.use({ expectedErrors: [/422/] })

for (const [name, title] of [
  ['ringps', 'RingPS'],
  ['shen', 'Shen'],
] as const) {
  test(
    `${name} takes over the same network, its subscribers and its commands`,
    { tag: name === 'shen' ? '@slow' : '@long' },
    async ({ page }) => {
      await openMesh(page)
      const nodes = await page.evaluate(() => window.ringcast.nodes())
      await chooseProtocol(page, title)
      await expect(conditions(page)).toContainText(title)
      expect(await page.evaluate(() => window.ringcast.protocol)).toBe(name)
      expect(await page.evaluate(() => window.ringcast.nodes())).toEqual(nodes)
      await speed(page, 20)
      await legitimate(page)
      await until(
        page,
        () => window.ringcast.publications.some((p) => p.expected > 0 && p.delivered === p.expected),
        60_000,
      )
    },
  )
}

test('the set-up panel warns about risky parameters, and refuses invalid parameters @long', async ({
  page,
}) => {
  await openLeipzig(page)
  const panel = await openParameters(page)
  const start = panel.getByRole('button', { name: /^Start a new run/ })
  await panel.getByLabel(/^Hello timeout/).fill('2.1')
  await expect(panel.getByTestId('caution')).toContainText('Hello timeout = 2.1 s')
  await expect(start).toBeEnabled()
  await panel.getByLabel(/^Hello timeout/).fill('0.9')
  await expect(panel.getByRole('alert')).toContainText('protocol.params.hello_timeout_s')
  await expect(start).toBeDisabled()
  await panel.getByLabel(/^Hello timeout/).fill('3.2')
  await panel.getByLabel(/^Most neighbours/).fill('1')
  await expect(panel.getByRole('alert')).toBeHidden()
  await expect(panel.getByTestId('caution')).toContainText(/at most 1 of its links.*\d+ partitions/)
  await newRun(page, () => start.click())
  await expect(page.getByTestId('notice').filter({ hasText: 'cuts the network into' })).toBeVisible()
  await page.getByTestId('warning').getByRole('button', { name: '1 warning' }).click()
  await expect(page.getByRole('dialog', { name: 'Warnings' })).toContainText(
    'Most neighbours = 1 cuts the network',
  )
})
