/** Tests how the use of the radio is shown on the maps, in the drawer and in the table of a comparison. */
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { clickNode, drawer, expect, openSession, showDetails, showView, speed, until } from './page.ts'
import { runCommand } from './palette.ts'
import { pause, play } from './time.ts'

const STAR = {
  version: 1,
  topology: { kind: 'star', n: 6 },
  protocol: { name: 'flooding' },
  compare: [{ protocol: { name: 'psvr' } }],
  duration_s: 600,
}

// The integer is rounded before the division, because a float such as 4.465 is inexact and would round down.
const kB = (bytes: number): string =>
  bytes < 1000 ? `${bytes} B` : `${Number(bytes.toPrecision(3)) / 1000} kB`

/** The bytes of each node, as the report of a track has them. */
async function reported(page: Page, track: string): Promise<number[]> {
  const id = await page.evaluate(() => window.ringcast.session)
  const answer = await page.request.get(`/api/sessions/${id}${track}/report`)
  return ((await answer.json()) as { radio_use: { nodes: { bytes: number[] } } }).radio_use.nodes.bytes
}

/** For each map: whether it has the colour of the top of the scale. */
const reachesTop = (page: Page): Promise<boolean[]> =>
  page.locator('canvas[data-layer=tint]').evaluateAll((canvases: HTMLCanvasElement[]) =>
    canvases.map((canvas) => {
      const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height)
      return canvas.checkVisibility() && new Uint32Array(data.buffer).includes(0xff78370b)
    }),
  )

test('compared maps are tinted on one scale, with the numbers of the report @slow', async ({ page }) => {
  await openSession(page, STAR)
  await runCommand(page, 'Colour by bytes')
  await speed(page, 20)
  await play(page)
  await until(page, () => window.ringcast.t > 12)
  await pause(page)

  const [flooding, psvr] = [await reported(page, ''), await reported(page, '.1')]
  const legend = page.getByRole('group', { name: 'Tint', exact: true })
  await expect(legend).toContainText(kB(Math.max(...psvr)))
  await expect.poll(() => reachesTop(page)).toEqual([false, true])
  await showView(page, 'Metrics')
  const row = page.getByRole('row', { name: /^Bytes sent by the busiest node/ })
  await expect(row.getByRole('cell')).toHaveText([flooding, psvr].map((bytes) => kB(Math.max(...bytes))))

  const bytes = page.getByTestId('radio-use').locator('dd:first-of-type')
  await clickNode(page, '0')
  await showDetails(page)
  await drawer(page).getByText('Radio', { exact: true }).click()
  await expect(bytes).toHaveText([kB(flooding[0]!)])
  await showView(page, 'Totals')
  await expect(bytes).toHaveText([kB(flooding.reduce((sum, own) => sum + own))])

  await legend.getByRole('button', { name: 'Remove the tint' }).click()
  await expect.poll(() => reachesTop(page)).toEqual([false, false])
})
