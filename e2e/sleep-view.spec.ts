/** Tests what a comparison shows on sleeping radios: battery lives, the time with the radio on, and the air view. */
import { violations } from './axe.ts'
import { test } from './fixtures.ts'
import { drawer, expect, openSession, showView, speed, until } from './page.ts'
import { runCommand } from './palette.ts'
import { textsOf } from './pictures.ts'
import { sentence } from './story.ts'
import { pause, play } from './time.ts'

const HELLOS = { hello_s: 10, hello_timeout_s: 100 }
const SCENARIO = {
  version: 1,
  topology: {
    kind: 'explicit',
    unit: 'm',
    range_m: 45,
    nodes: [...'ABCDEFGHJKLM'].map((id, k) => ({ id, x: 30 * (k % 4), y: 30 * Math.floor(k / 4) })),
  },
  radio: { kind: 'unit-disk', mac: 'low-power-listening', battery_mah: 2500 },
  protocol: { name: 'flooding', params: HELLOS },
  compare: [{ protocol: { name: 'single-tree', params: { ...HELLOS, beacon_s: 20, tell_s: 20 } } }],
  events: [
    ...[...'DKM'].map((node) => ({ t: 0, do: 'subscribe', node, channel: 'c' })),
    ...[101, 106, 111, 116].map((t) => ({ t, do: 'publish', node: 'A', channel: 'c' })),
  ],
  warmup_s: 100,
  duration_s: 600,
}

test('a comparison of sleeping radios shows the batteries of the report, and both air views @slow', async ({
  page,
}) => {
  await openSession(page, SCENARIO)
  await runCommand(page, 'Colour by energy')
  await speed(page, 20)
  await play(page)
  await until(page, () => window.ringcast.t > 125)
  await pause(page)

  const id = await page.evaluate(() => window.ringcast.session)
  for (const [k, track] of [id, `${id}.1`].entries()) {
    const answer = await page.request.get(`/api/sessions/${track}/report`)
    const report = (await answer.json()) as { radio_budget: { first_empty: { battery_days: number } } }
    const days = Number(report.radio_budget.first_empty.battery_days.toPrecision(3))
    await expect(page.getByTestId('compared').nth(k)).toContainText(`${days} days`)
  }
  await expect(sentence(page)).toContainText('The first battery lasts')
  await expect(page.getByRole('group', { name: 'Tint' })).toContainText('Time with the radio on')
  await expect.poll(async () => (await textsOf(page, 'network')).join()).toContain('empties first')

  await showView(page, 'Totals')
  await expect(drawer(page).getByTestId('radio-use')).toContainText(/Time asleep.*% on average/s)

  await showView(page, 'In flight')
  await expect(page.getByTestId('air-trains')).toHaveText([
    /Flooding: \d+ broadcasts of 0.13/,
    /\d+ unicasts of/,
  ])
  const charts = page.getByTestId('air-chart')
  for (const part of ['.name', '.scale span'])
    await expect(charts.last().locator(part)).toHaveText(await charts.first().locator(part).allTextContents())
  await expect(charts.last().locator('[data-bar=wake]')).toHaveCount(12)
  await charts.last().locator('[data-bar=send]').first().hover({ force: true })
  await expect(page.getByTestId('air-sentence')).toContainText(/A sends it to [BEF]\b/)
  expect(await violations(page)).toEqual([])
})
