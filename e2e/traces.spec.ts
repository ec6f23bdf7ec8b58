/** Tests opening a recorded connectivity trace. */
import { test } from './fixtures.ts'
import { MESH, expect, openNetworks, openSession } from './page.ts'
import { startRun } from './setup.ts'

/** Returns the two K7 rows of a link, one for each direction. */
const row = (time: string, a: number, b: number, channel: number, pdr: number): string =>
  [`${a},${b}`, `${b},${a}`].map((ends) => `2024-03-01T${time},${ends},${channel},-80,${pdr},100\n`).join('')

/** On channel 11, a triangle loses its link 0 – 2 after two hours. */
const K7 =
  '{"channels": [11, 26]}\ndatetime,src,dst,channel,mean_rssi,pdr,tx_count\n' +
  row('10:00:00', 0, 1, 26, 1) +
  ['10:00:00', '12:00:00'].map((time) => row(time, 0, 1, 11, 0.9) + row(time, 1, 2, 11, 1)).join('') +
  row('10:00:00', 0, 2, 11, 0.8)

test('a K7 trace is opened on a chosen channel, and a link disappears from the map @slow', async ({
  page,
}) => {
  await openSession(page, MESH)
  await openNetworks(page)
  await page.getByRole('button', { name: 'Open a file' }).click()
  await page
    .getByTestId('file')
    .setInputFiles({ name: 'attic.k7', mimeType: 'text/plain', buffer: Buffer.from(K7) })
  await expect(page.getByTestId('network-facts')).toContainText('2 nodes, 1 link')
  await page.getByLabel('Radio channel').selectOption('11')
  await expect(page.getByTestId('network-facts')).toContainText('3 nodes, 3 links')
  await expect(page.getByTestId('trace-changes')).toContainText('Start later or raise the speed')
  await page.getByLabel('Start in the trace').fill('7198')
  await expect(page.getByTestId('trace-changes')).toContainText('have 1 change.')
  await startRun(page)
  await expect.poll(() => page.evaluate(() => window.ringcast.links.join(' '))).toBe('0,1 1,2')
})
