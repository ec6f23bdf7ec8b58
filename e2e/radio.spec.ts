import { test } from './fixtures.ts'
import {
  conditions,
  expect,
  live,
  newRun,
  openCondition,
  openMesh,
  openNetworks,
  openScenario,
  openSession,
  showView,
  speed,
  until,
} from './page.ts'

const MOTES = {
  version: 1,
  name: 'Motes in a field',
  seed: 3,
  topology: { kind: 'geometric', n: 25, range_m: 78, side_m: 200 },
  protocol: { name: 'psvr' },
  duration_s: 600,
}

test.use({ expectedErrors: [/422/] })

test('a radio that needs metres says so where it was chosen, and the run is untouched @slow', async ({
  page,
}) => {
  await openMesh(page)
  const before = await page.evaluate(() => window.ringcast.session)
  const panel = await openCondition(page, 'Radio')
  await panel.getByRole('button', { name: /^IEEE 802.15.4(?! at)/ }).click()
  await expect(panel.getByRole('alert')).toContainText('no positions in metres')
  await expect(panel.getByRole('button', { name: 'Start a new run on a random network' })).toBeEnabled()
  await expect(panel.getByRole('button', { name: 'Start a new run', exact: true })).toHaveCount(0)
  expect(await page.evaluate(() => window.ringcast.session)).toBe(before)
})

test('IEEE 802.15.4 has a way out on Leipzig, and keeps a generated network connected @slow', async ({
  page,
}) => {
  const leipzig = { ...MOTES, topology: { kind: 'builtin', name: 'leipzig' } }
  await openSession(page, leipzig)
  const panel = await openCondition(page, 'Radio')
  const standard = panel.getByRole('button', { name: /^IEEE 802.15.4(?! at)/ })
  await expect(standard).toContainText(/unavailable.*no positions in metres/s)
  await standard.click()
  await newRun(page, () => panel.getByRole('button', { name: 'Start a new run on a random network' }).click())
  await expect(conditions(page)).toContainText('IEEE 802.15.4')

  await openNetworks(page)
  const networks = page.getByRole('dialog', { name: 'Choose a network' })
  await networks.getByRole('button', { name: 'Generate' }).click()
  await expect(networks).toContainText(/Nodes send with \d+ dBm instead of 0 dBm/)
  await newRun(page, () => networks.getByRole('button', { name: 'Start' }).click())
  await expect(conditions(page)).toContainText(/IEEE 802.15.4 at \d+ dBm/)
  const reached = await page.evaluate(() => {
    const seen = new Set(['0'])
    for (const v of seen)
      for (const link of window.ringcast.links) if (link.includes(v)) link.forEach((w) => seen.add(w))
    return seen.size
  })
  expect(reached).toBe(100)

  await openCondition(page, 'Radio')
  await panel.getByLabel(/^Transmit power/).fill('0')
  await expect(panel.getByTestId('caution')).toContainText(/about \d+ partitions; the largest has \d+ of 100/)
  await expect(panel.getByRole('button', { name: /^Start with more power \(\d+ dBm\)/ })).toBeVisible()
  await page.keyboard.press('Escape')

  await openNetworks(page)
  await networks.getByRole('button', { name: 'Networks', exact: true }).click()
  const mesh = networks.getByRole('group', { name: '17-node mesh' })
  await newRun(page, () => mesh.getByRole('button', { name: 'Start with the ideal radio' }).click())
  expect(await page.evaluate(() => [window.ringcast.radio, window.ringcast.nodes().length])).toEqual([
    'ideal',
    17,
  ])
})

test('a real radio brings its parameters along, loses messages for a reason, and can be undone @slow', async ({
  page,
}) => {
  await openMesh(page)
  await openScenario(page, MOTES)
  expect(await page.evaluate(() => window.ringcast.radio)).toBe('ideal')
  const panel = await openCondition(page, 'Radio')
  await panel.getByRole('button', { name: /^IEEE 802.15.4(?! at)/ }).click()
  await expect(panel).toContainText('arrive 85 m away')
  await expect(panel.getByRole('checkbox', { name: /^Hello period/ })).toBeChecked()
  await panel.getByRole('checkbox', { name: /^Lease(?! per)/ }).uncheck()
  const ideal = await newRun(page, () => panel.getByRole('button', { name: 'Start a new run' }).click())
  expect(await page.evaluate(() => window.ringcast.radio)).toBe('log-distance')
  await expect(conditions(page)).toContainText('IEEE 802.15.4')

  await speed(page, 10)
  await until(page, () => (window.ringcast.dropped['fading'] ?? 0) > 0 && window.ringcast.bursts > 0)
  await showView(page, 'Messages')
  await expect(page.getByRole('list', { name: 'Lost' })).toContainText('too weak')

  await page.getByRole('button', { name: /^PSVR/ }).click()
  const protocol = page.getByRole('dialog', { name: 'Choose a protocol and its parameters' })
  await expect(protocol.getByLabel(/^Hello period/)).toHaveValue('2')
  await expect(protocol.getByLabel(/^Quality to begin/)).toHaveValue('0.95')
  await expect(protocol.getByLabel(/^Lease(?! per)/)).toHaveValue('10')
  await page.keyboard.press('Escape')

  await page.getByRole('button', { name: 'Undo', exact: true }).click()
  await page.waitForFunction((id) => window.ringcast.live && window.ringcast.session === id, ideal)
  expect(await page.evaluate(() => window.ringcast.radio)).toBe('ideal')
  await until(page, () => window.ringcast.playing)
})

test('settings are those of the schema, and numbers out of range are named @slow', async ({ page }) => {
  await openMesh(page)
  await openScenario(page, MOTES)
  const panel = await openCondition(page, 'Radio')
  // What is no preset shows its settings.
  await panel.getByLabel('Kind').selectOption('unit-disk')
  const start = panel.getByRole('button', { name: 'Start a new run' })
  await panel.getByLabel(/^Retries/).fill('1.5')
  await expect(panel).toContainText('a whole number is needed')
  await expect(start).toBeDisabled()
  await panel.getByLabel(/^Retries/).fill('1')
  await newRun(page, () => start.click())
  await expect(conditions(page)).toContainText('Unit disk')
  await openCondition(page, 'Radio')
  await expect(panel.getByLabel(/^Retries/)).toHaveValue('1')
})

test('the standard hides the settings that it fixes, and has its own defaults @slow', async ({ page }) => {
  await openMesh(page)
  await openScenario(page, MOTES)
  const panel = await openCondition(page, 'Radio')
  await panel.getByLabel('Kind').selectOption('log-distance')
  await expect(panel).toContainText('arrive 37 m away')
  await panel.getByRole('button', { name: 'Send with 8 dBm to reach as far' }).click()
  await expect(panel).toContainText('arrive 80 m away')
  await panel.getByLabel(/^Transmit power/).fill('0')
  await panel.getByLabel(/^Jitter/).fill('0.5')
  await panel.getByLabel('Medium access').selectOption('ieee802.15.4')
  await expect(panel.getByLabel(/^Jitter/)).toHaveCount(0)
  await expect(panel.getByLabel('Backoffs')).toHaveValue('4')
  await panel.getByLabel(/^Sensitivity/).fill('-95')
  await expect(panel).toContainText('arrive 46 m away')
  await newRun(page, () => panel.getByRole('button', { name: 'Start a new run' }).click())
  await openCondition(page, 'Radio')
  await expect(panel.getByLabel(/^Sensitivity/)).toHaveValue('-95')
})

test('a link tells how good it is both ways, where that is known @slow', async ({ page }) => {
  await page.goto('/')
  await live(page)
  // The picture may still be settling: look for the link anew until a click meets it.
  await expect(async () => {
    const middle = await page.evaluate(() => {
      const at = (id: string) => window.ringcast.node(id)?.screen
      const apart = (a: { x: number; y: number }, b: { x: number; y: number }): number =>
        Math.hypot(a.x - b.x, a.y - b.y)
      for (const [a, b] of window.ringcast.links) {
        const [p, q] = [at(a), at(b)]
        if (!p || !q || apart(p, q) < 50) continue
        const m = { x: (p.x + q.x) / 2, y: (p.y + q.y) / 2 }
        const free = window.ringcast.nodes().every((id) => apart(at(id) ?? { x: -99, y: -99 }, m) > 16)
        const above = document.elementFromPoint(m.x, m.y)
        if (free && above?.closest('[data-picture=network]')) return m
      }
      return null
    })
    await page.mouse.click(middle?.x ?? 0, middle?.y ?? 0)
    await expect(page.getByTestId('quality')).toHaveText(/^\s*(\d+ %|–) there, (\d+ %|–) back\s*$/, {
      timeout: 2000,
    })
  }).toPass({ timeout: 60_000 })
})

test('a radio that is chosen but not started is not dropped silently @slow', async ({ page }) => {
  await page.goto('/')
  await live(page)
  const panel = await openCondition(page, 'Radio')
  await panel.getByRole('button', { name: 'Traffic', exact: true }).click()
  await expect(panel.getByRole('heading', { name: 'Automatic traffic' })).toBeVisible()
  await expect(panel).not.toContainText('was not applied')
  await panel.getByRole('button', { name: 'Radio', exact: true }).click()
  await panel.getByRole('list', { name: 'Presets' }).getByRole('button').nth(1).click()
  await panel.getByRole('button', { name: 'Traffic', exact: true }).click()
  await expect(panel).toContainText('Your choice under Radio was not applied.')
})
