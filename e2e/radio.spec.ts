/** Tests choosing and configuring a radio model. */
import { test } from './fixtures.ts'
import {
  clickBetween,
  conditions,
  expect,
  MESH,
  newRun,
  openCondition,
  openLeipzig,
  openNetworks,
  openScenario,
  openSession,
  rested,
  setupPanel,
  showDetails,
  showView,
  speed,
  until,
} from './page.ts'
import { runCommand } from './palette.ts'
import { discardChanges, entry, openParameters, startRun } from './setup.ts'
import { pause } from './time.ts'

const MOTES = {
  version: 1,
  name: 'Motes in a field',
  seed: 3,
  topology: { kind: 'geometric', n: 25, range_m: 78, side_m: 200 },
  protocol: { name: 'psvr' },
  duration_s: 600,
}

test.use({ expectedErrors: [/422/] })

test('a radio that needs positions in metres shows an error, and the current run continues @long', async ({
  page,
}) => {
  await openSession(page, MESH)
  const before = await page.evaluate(() => window.ringcast.session)
  const panel = await openCondition(page, 'Radio')
  await panel.getByRole('button', { name: /^IEEE 802.15.4(?! at)/ }).click()
  await expect(panel.getByRole('alert')).toContainText('no positions in metres')
  await expect(panel.getByRole('button', { name: 'Start a new run on a random network' })).toBeEnabled()
  await expect(panel.getByRole('button', { name: 'Start a new run', exact: true })).toHaveCount(0)
  expect(await page.evaluate(() => window.ringcast.session)).toBe(before)
})

test('IEEE 802.15.4 offers a random network instead of Leipzig, and keeps that network connected @long', async ({
  page,
}) => {
  const leipzig = { ...MOTES, topology: { kind: 'builtin', name: 'leipzig' } }
  await openSession(page, leipzig)
  const panel = await openCondition(page, 'Radio')
  const standard = panel.getByRole('button', { name: /^IEEE 802.15.4(?! at)/ })
  await expect(standard).toContainText('unavailable')
  await standard.click()
  await expect(panel.getByRole('alert')).toContainText('no positions in metres')
  await newRun(page, () => panel.getByRole('button', { name: 'Start a new run on a random network' }).click())
  await expect(conditions(page)).toContainText('IEEE 802.15.4')

  await openNetworks(page)
  const networks = setupPanel(page)
  await networks.getByRole('button', { name: 'Generate' }).click()
  await expect(networks.getByLabel(/^Side/)).toHaveAttribute('placeholder', /^automatic: [\d.,]+ m$/)
  await networks.getByLabel(/^Side/).fill('1000')
  await expect(networks).toContainText(/Nodes send with \d+ dBm instead of 0 dBm/)
  await startRun(page)
  await expect(conditions(page)).toContainText('on a random network with an IEEE 802.15.4 radio')
  const reached = await page.evaluate(() => {
    const seen = new Set(['0'])
    for (const v of seen)
      for (const link of window.ringcast.links) if (link.includes(v)) link.forEach((w) => seen.add(w))
    return seen.size
  })
  expect(reached).toBe(100)

  await openCondition(page, 'Radio')
  await expect(entry(page, 'IEEE 802.15.4')).toHaveAttribute('aria-pressed', 'true')
  await expect(panel.getByLabel(/^Transmit power/)).toHaveValue(/^[1-9]/)
  await panel.getByLabel(/^Transmit power/).fill('0')
  await expect(panel.getByTestId('caution')).toContainText(/about \d+ partitions; the largest has \d+ of 100/)
  await expect(panel.getByRole('button', { name: /^Start with more power \(\d+ dBm\)/ })).toBeVisible()
  await discardChanges(page)

  await openNetworks(page)
  await expect(entry(page, '17-node mesh')).toContainText('unavailable')
  await entry(page, '17-node mesh').click()
  await newRun(page, () => networks.getByRole('button', { name: 'Start with the ideal radio' }).click())
  expect(await page.evaluate(() => [window.ringcast.radio, window.ringcast.nodes().length])).toEqual([
    'ideal',
    17,
  ])
})

test('a realistic radio gets automatic parameters, reports causes of loss, and can be undone @slow', async ({
  page,
}) => {
  await openSession(page, MESH)
  await openScenario(page, MOTES)
  expect(await page.evaluate(() => window.ringcast.radio)).toBe('ideal')
  const panel = await openCondition(page, 'Radio')
  await panel.getByRole('button', { name: /^IEEE 802.15.4(?! at)/ }).click()
  await expect(panel).toContainText('arrive 85 m away')
  const ideal = await newRun(page, () => panel.getByRole('button', { name: 'Start a new run' }).click())
  expect(await page.evaluate(() => window.ringcast.radio)).toBe('log-distance')
  await expect(conditions(page)).toContainText('IEEE 802.15.4')

  await speed(page, 10)
  await until(page, () => (window.ringcast.dropped['fading'] ?? 0) > 0 && window.ringcast.bursts > 0)
  await showView(page, 'Totals')
  await expect(page.getByRole('list', { name: 'Lost' })).toContainText('too weak')

  const protocol = await openParameters(page)
  await expect(protocol.getByLabel(/^Hello period/)).toHaveAttribute('placeholder', 'default: 1 s')
  await expect(protocol.getByLabel(/^Quality to begin/)).toHaveAttribute('placeholder', 'automatic: 0.95')
  await expect(protocol.getByTestId('link-selection')).toContainText('Quality to begin = 0.95')
  await protocol.getByRole('checkbox', { name: 'Select links automatically' }).uncheck()
  await expect(protocol.getByLabel(/^Quality to begin/)).toHaveAttribute('placeholder', 'default: 0')
  await page.keyboard.press('Escape')

  await runCommand(page, 'Undo')
  await page.waitForFunction((id) => window.ringcast.live && window.ringcast.session === id, ideal)
  expect(await page.evaluate(() => window.ringcast.radio)).toBe('ideal')
  await until(page, () => window.ringcast.playing)
})

test('the radio form refuses a fractional number of retries, and keeps a valid setting @long', async ({
  page,
}) => {
  await openSession(page, MESH)
  await openScenario(page, MOTES)
  const panel = await openCondition(page, 'Radio')
  await panel.getByLabel('Kind').selectOption('unit-disk')
  const start = panel.getByRole('button', { name: 'Start a new run' })
  await panel.getByLabel(/^Retries/).fill('1.5')
  await expect(panel).toContainText('a whole number is needed')
  await expect(start).toBeDisabled()
  await panel.getByLabel(/^Retries/).fill('1')
  await newRun(page, () => start.click())
  await expect(conditions(page)).toContainText('with the unit-disk radio')
  await openCondition(page, 'Radio')
  await expect(panel.getByLabel(/^Retries/)).toHaveValue('1')
})

test('IEEE 802.15.4 hides the settings that the standard fixes, and has its own defaults @long', async ({
  page,
}) => {
  await openSession(page, MESH)
  await openScenario(page, MOTES)
  const panel = await openCondition(page, 'Radio')
  await panel.getByLabel('Kind').selectOption('log-distance')
  await panel.getByLabel('Medium access').selectOption('simple')
  await expect(panel).toContainText('arrive 37 m away')
  await panel.getByRole('button', { name: 'Send with 8 dBm to reach as far' }).click()
  await expect(panel).toContainText('arrive 80 m away')
  await panel.getByLabel(/^Transmit power/).fill('0')
  await panel.getByLabel(/^Jitter/).fill('0.5')
  await panel.getByLabel('Medium access').selectOption('ieee802.15.4')
  await expect(panel.getByLabel(/^Jitter/)).toHaveCount(0)
  await expect(panel.getByLabel('Backoffs')).toHaveAttribute('placeholder', 'default: 4')
  await panel.getByLabel(/^Sensitivity/).fill('-95')
  await expect(panel).toContainText('arrive 46 m away')
  await newRun(page, () => panel.getByRole('button', { name: 'Start a new run' }).click())
  await openCondition(page, 'Radio')
  await expect(panel.getByLabel(/^Sensitivity/)).toHaveValue('-95')
})

test('the details of a link show its measured quality in both directions @long', async ({ page }) => {
  await openLeipzig(page)
  await pause(page)
  await rested(page)
  const ends = await page.evaluate(() => {
    const [link] = window.ringcast.links.filter(([a, b]) => window.ringcast.linkPoint(a, b))
    return link!
  })
  await clickBetween(page, ends)
  await showDetails(page)
  await expect(page.getByTestId('quality')).toHaveText(/^\s*(\d+ %|–) there, (\d+ %|–) back\s*$/)
})

test('a radio that is chosen but not started is kept while another section is open @long', async ({
  page,
}) => {
  await openSession(page, MESH)
  await openCondition(page, 'Radio')
  await entry(page, 'Unfair scheduler').click()
  const panel = await openCondition(page, 'Traffic')
  await expect(panel.getByRole('button', { name: /^Radio/ })).toContainText(/changed\s*Unfair scheduler/)
  await startRun(page)
  await expect(conditions(page)).toContainText('with an unfair scheduler')
})
