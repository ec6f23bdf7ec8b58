/** Tests the set-up panel, which chooses the network, protocol, radio, traffic, movement and seed of a run. */
import { readdir } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { checkInBothThemes } from './axe.ts'
import { test } from './fixtures.ts'
import {
  clickNode,
  conditions,
  expect,
  newRun,
  openCondition,
  openMesh,
  openNetworks,
  openScenario,
  setupPanel,
  switchOff,
  until,
} from './page.ts'
import { runCommand } from './palette.ts'
import {
  chooseProtocol,
  entry,
  goTo,
  openParameters,
  openSweepPage,
  seePsvr,
  selectProtocol,
  startButton,
  startRun,
} from './setup.ts'
import { pause } from './time.ts'
import { expectUncovered } from './uncovered.ts'

test.use({ expectedErrors: [/422/] })

test.beforeEach(({ page }) => openMesh(page))

test('the protocol form offers the declared parameters, and refuses values out of range @slow', async ({
  page,
}) => {
  const panel = await openParameters(page)
  const lease = panel.getByLabel(/^Lease(?! per)/)
  await lease.fill('100000')
  await expect(panel).toContainText(/allowed: 0.2 to/)
  await expect(startButton(page)).toBeDisabled()
  await openCondition(page, 'Seed')
  await expect(panel).toContainText('Correct the parameters under Protocol.')
  await panel.getByRole('button', { name: 'Protocol', exact: true }).click()
  // The declared lease is too long for this run's `forget_s`, but the automatic lease fits, however late it arrives.
  const declaredIsRefused = page.waitForResponse((r) => r.url().endsWith('/psvr/check') && !r.ok())
  await page.route('**/api/scenarios/propose', (route) => declaredIsRefused.then(() => route.continue()))
  await lease.fill('')
  await expect(lease).toHaveAttribute('placeholder', /^automatic: 2\b/)
  await lease.fill('5')
  await expect(panel.getByText('forgotten between two renewals')).toBeInViewport()
  await expect(startButton(page)).toBeHidden()
  await lease.fill('3')
  await panel.getByLabel('Forwarding rule').selectOption('as-printed')
  await startRun(page)
  await expect(conditions(page)).toContainText(
    'PSVR (as-printed rule) on the 17-node mesh with an ideal radio',
  )
  await openParameters(page)
  await expect(panel.getByLabel(/^Lease(?! per)/)).toHaveValue('3')
})

test('another protocol keeps the chosen root @long', async ({ page }) => {
  await seePsvr(page)
  await chooseProtocol(page, 'PSVR 2')
  await until(page, () => window.ringcast.node('a')?.depth === 3)
  expect(await page.evaluate(() => window.ringcast.node('r')?.root)).toBe(true)
})

test('the set-up panel shows the error of the server for an unknown root node @long', async ({ page }) => {
  const before = await page.evaluate(() => window.ringcast.session)
  const panel = await openParameters(page)
  await panel.getByLabel('Root').fill('nobody')
  await panel.getByLabel('Root').blur()
  await expect(panel.getByRole('alert')).toContainText('nobody')
  await expect(panel.getByRole('alert')).toContainText('Allowed')
  await expect(panel.getByRole('button', { name: 'Start a new run' })).toHaveCount(0)
  await expect(panel.getByRole('button', { name: 'Start with the default value' })).toBeEnabled()
  expect(await page.evaluate(() => window.ringcast.session)).toBe(before)
})

test('networks are generated, or taken from the catalogue with a range @slow', async ({ page }) => {
  const panel = await openCondition(page, 'Network')
  await entry(page, 'Generate').click()
  await panel.getByLabel('Kind').selectOption('grid')
  await panel.getByLabel('Rows').fill('4')
  await panel.getByLabel('Columns').fill('5')
  await startRun(page)
  expect(await page.evaluate(() => window.ringcast.nodes().length)).toBe(20)

  await openCondition(page, 'Radio')
  await expect(entry(page, 'Automatic')).toHaveAttribute('aria-pressed', 'true')
  await openCondition(page, 'Network')
  await entry(page, 'IoT-LAB Lille').click()
  await panel.getByLabel('Radio range').fill('5')
  await startRun(page)
  await expect(conditions(page)).toContainText('IoT-LAB Lille')
  await until(page, () => window.ringcast.nodes().length > 200)
  await openNetworks(page)
  await expect(panel.getByLabel('Radio range')).toHaveValue('5')
})

test('a run with another seed keeps the commands @long', async ({ page }) => {
  const panel = await openCondition(page, 'Seed')
  await panel.getByRole('spinbutton', { name: 'Seed' }).fill('1234')
  await startRun(page)
  await expect(conditions(page)).toContainText('seed 1234')
  await until(page, () => window.ringcast.nodes().some((id) => window.ringcast.node(id)?.subscriber))
})

test('a node that is added to a range-based network is linked to the nodes in range @long', async ({
  page,
}) => {
  await openScenario(page, {
    version: 1,
    topology: { kind: 'builtin', name: 'iotlab-lille', range_m: 2 },
    protocol: { name: 'psvr' },
    duration_s: 60,
  })
  await runCommand(page, 'Add a node')
  await expect(page.getByText('all nodes in range')).toBeVisible()
  await clickNode(page, await page.evaluate(() => window.ringcast.nodes()[100] ?? ''))
  await until(page, () => window.ringcast.nodes().length === 235)
  await until(page, () => window.ringcast.links.some((link) => link.includes('new-234')))
  await until(page, () => window.ringcast.selected === 'new-234')
})

test('a start that waits for its check can be cancelled, and starts only once @long', async ({ page }) => {
  const checks: { n: number; answer: () => Promise<void> }[] = []
  await page.route('/api/scenarios/propose', (route) => {
    const { scenario } = route.request().postDataJSON() as { scenario: { topology: { n: number } } }
    checks.push({ n: scenario.topology.n, answer: () => route.continue() })
  })
  const created: string[] = []
  page.on('request', (request) => {
    if (request.url().endsWith('/api/sessions')) created.push(request.postData() ?? '')
  })
  const panel = setupPanel(page)
  const nodes = panel.getByLabel(/^Nodes/)
  const generateLine = async (): Promise<void> => {
    await openNetworks(page)
    await panel.getByRole('button', { name: 'Generate' }).click()
    await panel.getByLabel('Kind').selectOption('line')
  }

  await generateLine()
  await expect.poll(() => checks.length).toBe(1)
  // A large network is not checked while the form is edited, so its button does not wait.
  await nodes.fill('600')
  await startButton(page).click()
  await expect(panel.getByRole('button', { name: 'Starting…' })).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(panel).toBeHidden()

  await generateLine()
  await nodes.fill('5')
  await nodes.press('Enter')
  await nodes.press('Enter')
  await checks[0]!.answer()
  await expect.poll(() => checks.slice(1).map(({ n }) => n)).toEqual([5])
  await newRun(page, () => checks[1]!.answer())
  expect(created).toHaveLength(1)
  expect(await page.evaluate(() => window.ringcast.nodes().length)).toBe(5)
})

/** The document of the run, as the server has it. */
async function scenarioOf(page: Page): Promise<object> {
  const id = await page.evaluate(() => window.ringcast.session)
  return (await (await page.request.get(`/api/sessions/${id}/scenario`)).json()) as object
}

test('the changes of all sections go into one run @slow', async ({ page }) => {
  await pause(page)
  const panel = await selectProtocol(page, 'Flooding')
  await openCondition(page, 'Radio')
  await panel.getByLabel(/^Loss/).fill('0.1')
  await openCondition(page, 'Traffic')
  await entry(page, 'Automatic').click()
  await panel.getByLabel('Publishers', { exact: true }).fill('4')
  await openCondition(page, 'Seed')
  await panel.getByRole('button', { name: 'Take the next seed' }).click()
  await openCondition(page, 'Network')
  await entry(page, 'PSVR Fig. 4').click()
  await expect(panel.getByRole('group', { name: 'Sections' }).locator('b')).toHaveText([
    /^Fig. 4, 11\snodes$/,
    'Flooding',
    'Ideal',
    'Automatic',
    'None',
    '2',
  ])

  await test.step('the network editor asks before it discards the changes', async () => {
    await entry(page, 'New network').click()
    await expect(panel.getByRole('alert')).toContainText('under Protocol, Radio, Traffic and Seed')
  })

  await startRun(page)
  await expect(conditions(page)).toContainText(/Flooding\s+on Fig. 4\s+with 10\s% loss/)
  expect(await scenarioOf(page)).toMatchObject({
    topology: { name: 'psvr-fig4' },
    protocol: { name: 'flooding' },
    radio: { kind: 'ideal', loss: 0.1 },
    workload: { publishers: 4 },
    seed: 2,
  })
})

test('automatic values follow later edits, and typed values stay @long', async ({ page }) => {
  const panel = await selectProtocol(page, 'Flooding')
  const field = (name: string) => panel.locator(`#${name}`)
  const expectAutomatic = async (name: string, value: string): Promise<void> => {
    await expect(field(name)).toHaveValue('')
    await expect(field(name)).toHaveAttribute('placeholder', `automatic: ${value}`)
  }
  async function chooseLine(nodes: number): Promise<void> {
    await openCondition(page, 'Network')
    await entry(page, 'Generate').click()
    await panel.getByLabel('Kind').selectOption('line')
    await panel.getByLabel(/^Nodes/).fill(String(nodes))
  }
  await chooseLine(5)
  await openCondition(page, 'Radio')
  await entry(page, 'Automatic').click()
  await startRun(page)
  const first = await scenarioOf(page)
  expect(first).not.toHaveProperty('radio')
  expect(first).not.toHaveProperty('workload.start_s')
  expect(first).toMatchObject({ duration_s: 40 + 3600 })

  await test.step('a longer line starts later', async () => {
    await openCondition(page, 'Traffic')
    await expectAutomatic('traffic-start_s', '40 s')
    await chooseLine(30)
    await openCondition(page, 'Traffic')
    await expectAutomatic('traffic-start_s', '60 s')
    await field('traffic-rate_per_s').fill('0.1')
    await startRun(page)
  })

  await test.step('a slow radio has other timers and times, but keeps the typed rate', async () => {
    await openCondition(page, 'Radio')
    await entry(page, 'LoRa Long Fast').click()
    await openParameters(page)
    await expectAutomatic('param-hello_s', '60 s')
    await openCondition(page, 'Traffic')
    await expect(field('traffic-rate_per_s')).toHaveValue('0.1')
    await expect(panel.getByTestId('caution')).toContainText('too frequent')
    await field('traffic-rate_per_s').fill('')
    await expectAutomatic('traffic-rate_per_s', '0.01 /s')
  })

  await test.step('a duration before the start has a remedy', async () => {
    await field('traffic-duration_s').fill('100')
    await expect(panel.getByRole('checkbox', { name: /^Keep publishing/ })).not.toBeChecked()
    await newRun(page, () =>
      panel.getByRole('button', { name: 'Start with automatic times for the traffic' }).click(),
    )
    expect(await scenarioOf(page)).toMatchObject({ protocol: { name: 'flooding' }, radio: { kind: 'lora' } })
    expect(await scenarioOf(page)).not.toHaveProperty('protocol.params.hello_s')
  })
})

test('the ideal radio of an example does not hide the losses of a measured network', async ({ page }) => {
  const radio = { kind: 'ideal', delay_s: 0.12 }
  await openScenario(page, {
    version: 1,
    topology: { kind: 'line', n: 3 },
    radio,
    protocol: { name: 'flooding' },
  })
  const panel = await openCondition(page, 'Network')
  await entry(page, 'Leipzig mesh').click()
  await expect(panel.getByRole('button', { name: /^Radio/ })).toContainText('Automatic: As measured')
})

test('recorded paths move the nodes of the present network @long', async ({ page }) => {
  const topology = { kind: 'geometric', n: 2, range_m: 50, side_m: 20 }
  await openScenario(page, { version: 1, topology, protocol: { name: 'flooding' }, duration_s: 60 })
  const panel = await openCondition(page, 'Movement')
  await entry(page, 'Recorded paths').click()
  const buffer = Buffer.from('0 0 0 30 50 0\n0 10 0 30 10 40\n')
  await page.getByTestId('movements').setInputFiles({ name: 'two.movements', mimeType: 'text/plain', buffer })
  const keepsNetwork = panel.getByRole('checkbox', { name: /^Move the nodes of this network/ })
  await expect(keepsNetwork).toBeChecked()
  // The choice outlasts a command that is given while the panel is closed.
  await keepsNetwork.uncheck()
  await page.keyboard.press('Escape')
  await switchOff(page, '1')
  await openCondition(page, 'Movement')
  await expect(keepsNetwork).not.toBeChecked()
  await keepsNetwork.check()
  await startRun(page)
  expect(await scenarioOf(page)).toMatchObject({ topology, mobility: { kind: 'trace' } })
})

test('the panel is usable on a projector and on a phone @long', async ({ page }) => {
  await pause(page)
  await runCommand(page, 'Choose a radio')
  await expect(setupPanel(page).getByRole('button', { name: /^Radio/, pressed: true })).toBeFocused()
  await selectProtocol(page, 'Hash')
  await expect(startButton(page)).toBeEnabled()
  await expectUncovered(page, 'the protocols', [
    [1024, 768],
    [844, 390],
    [390, 844],
  ])
  await checkInBothThemes(page, 'the set-up panel')
  await page.keyboard.press('Escape')
  await expect(conditions(page)).toBeFocused()
})

test('the sweep page lists every prepared sweep @slow', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  // Every request that simulates, including an estimate, is a POST. Asking for automatic values simulates nothing.
  const posted: string[] = []
  page.on('request', (request) => request.method() === 'POST' && posted.push(request.url()))
  await openSweepPage(page)
  await expect(page.getByRole('button', { name: /runs: How does loss/ })).toBeVisible()
  const files = (await readdir(new URL('../examples/sweeps', import.meta.url))).filter((name) =>
    name.endsWith('.json'),
  )
  const maps = page.getByRole('region', { name: 'Where does PSVR win?' }).getByRole('listitem')
  await expect(maps).toHaveText([/omits control overhead/, /overhead counts/, /our reconstruction/])
  await expect(maps.first().getByRole('row').first().getByRole('cell').first()).toHaveText(/^PSVR\s*−\d+\s%$/)
  // Other tests leave their sweeps and errors on this server.
  const sections = page.getByRole('region', { name: /^(Where does PSVR|Ask about your run|The papers’)/ })
  await expect(sections).toHaveCount(3)
  const text = (await sections.allInnerTexts()).join(' ')
  const words = text.split(/\s+/).filter((word) => /\p{L}/u.test(word))
  expect(words.length).toBeLessThan(230)
  const others = files.length - (await maps.count())
  const prepared = page.getByRole('region', { name: 'The papers’ experiments' })
  await expect(prepared.getByRole('listitem')).toHaveText([/Fig\. 7/, /Fig\. 8/, /§1/, /MFT-PubSub/])
  await prepared.getByRole('button', { name: `${others - 4} other experiments` }).click()
  await expect(prepared.getByRole('listitem')).toHaveCount(others)
  await prepared.getByRole('button', { name: /^Do mobile brokers scale/ }).click()
  await expect(prepared).toContainText(/MFT-PubSub, Figs\. 2 to 5: of our \d+ verdicts/)
  await prepared.getByRole('button', { name: 'What does a larger network cost?' }).click()
  await expect(prepared).toContainText('tuned PSVR delivers')
  expect(posted.filter((url) => /\/api\/sweeps(?!\/automatic$)/.test(url))).toEqual([])
  await prepared.getByRole('button', { name: 'Edit and run' }).click()
  await expect(page.getByRole('textbox', { name: 'Title of the sweep' })).toHaveValue(
    'All protocols on 64 nodes',
  )
  await expect(page.getByTestId('sweep-start')).toBeEnabled()
  await page.getByRole('button', { name: 'Show the ready questions' }).click()
  await page.getByRole('button', { name: /^Does PSVR match Shen/ }).click()
  await page.getByRole('button', { name: 'Edit PSVR, Fig. 8' }).click()
  await expect(page.getByRole('textbox', { name: 'Title of the sweep' })).toHaveValue(/^PSVR, Fig\. 8/)
  await goTo(page, 'Play')
  await expect(page.getByRole('application', { name: 'Network', exact: true })).toBeVisible()
})
