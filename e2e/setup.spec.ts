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
  until,
} from './page.ts'

test.use({ expectedErrors: [/422/] })

test.beforeEach(({ page }) => openMesh(page))

test('a protocol is set up from what it declares, and numbers out of range are named @slow', async ({
  page,
}) => {
  const before = await page.evaluate(() => window.ringcast.session)
  await page.getByRole('button', { name: /^PSVR/ }).click()
  const panel = page.getByRole('dialog', { name: 'Choose a protocol and its parameters' })
  await panel.getByText(/^Parameters/).click()
  const start = panel.getByRole('button', { name: 'Start a new run' })
  const lease = panel.getByLabel(/^Lease(?! per)/)
  await lease.fill('100000')
  await expect(panel).toContainText(/allowed: 0.2 to/)
  await expect(start).toBeDisabled()
  await lease.fill('3')
  await panel.getByLabel('Forwarding rule').selectOption('as-printed')
  await start.click()
  await page.waitForFunction((id) => window.ringcast.live && window.ringcast.session !== id, before)
  await expect(page.getByRole('button', { name: /^PSVR/ })).toContainText('as-printed')
  await page.getByRole('button', { name: /^PSVR/ }).click()
  await panel.getByText(/^Parameters/).click()
  await expect(panel.getByLabel(/^Lease(?! per)/)).toHaveValue('3')
})

test('another protocol keeps the chosen root @slow', async ({ page }) => {
  await newRun(page, () => page.getByRole('button', { name: 'See PSVR' }).click())
  await page.getByRole('button', { name: /^PSVR corrected/ }).click()
  const panel = page.getByRole('dialog', { name: 'Choose a protocol and its parameters' })
  await panel.getByLabel('Protocol').selectOption('psvr2')
  await newRun(page, () => panel.getByRole('button', { name: 'Start a new run' }).click())
  await until(page, () => window.ringcast.node('a')?.depth === 3)
  expect(await page.evaluate(() => window.ringcast.node('r')?.root)).toBe(true)
})

test('what only the server can know is refused where it was asked for @slow', async ({ page }) => {
  const before = await page.evaluate(() => window.ringcast.session)
  await page.getByRole('button', { name: /^PSVR/ }).click()
  const panel = page.getByRole('dialog', { name: 'Choose a protocol and its parameters' })
  await panel.getByText(/^Parameters/).click()
  await panel.getByLabel('Root').fill('nobody')
  await panel.getByLabel('Root').blur()
  await expect(panel.getByRole('alert')).toContainText('nobody')
  await expect(panel.getByRole('alert')).toContainText('Allowed')
  await expect(panel.getByRole('button', { name: 'Start a new run' })).toHaveCount(0)
  await expect(panel.getByRole('button', { name: 'Start with the default value' })).toBeEnabled()
  expect(await page.evaluate(() => window.ringcast.session)).toBe(before)
})

test('networks are generated, or taken from the catalogue with a range @slow', async ({ page }) => {
  const picker = page.getByRole('button', { name: /nodes$/ }).first()
  const panel = page.getByRole('dialog', { name: 'Choose a network' })
  let before = await page.evaluate(() => window.ringcast.session)
  await picker.click()
  await panel.getByRole('button', { name: 'Generate' }).click()
  await panel.getByLabel('Kind').selectOption('grid')
  await panel.getByLabel('Rows').fill('4')
  await panel.getByLabel('Columns').fill('5')
  await panel.getByRole('button', { name: 'Start' }).click()
  await page.waitForFunction((id) => window.ringcast.live && window.ringcast.session !== id, before)
  expect(await page.evaluate(() => window.ringcast.nodes().length)).toBe(20)
  await expect(page.getByRole('heading', { name: 'No subscribers yet' })).toBeVisible()

  before = await page.evaluate(() => window.ringcast.session)
  await picker.click()
  await panel.getByRole('button', { name: 'Networks', exact: true }).click()
  await panel.getByRole('button', { name: /Lille/ }).click()
  await panel.getByLabel('Radio range').fill('5')
  await panel.getByRole('button', { name: 'Start' }).click()
  await page.waitForFunction((id) => window.ringcast.live && window.ringcast.session !== id, before)
  await expect(picker).toContainText('IoT-LAB Lille')
  await until(page, () => window.ringcast.nodes().length > 200)
})

test('another seed plays the same commands again @slow', async ({ page }) => {
  const before = await page.evaluate(() => window.ringcast.session)
  const panel = await openCondition(page, 'Seed')
  await panel.getByLabel('Seed').fill('1234')
  await panel.getByRole('button', { name: 'Start a new run' }).click()
  await page.waitForFunction((id) => window.ringcast.live && window.ringcast.session !== id, before)
  await expect(conditions(page)).toContainText('seed 1234')
  await until(page, () => window.ringcast.nodes().some((id) => window.ringcast.node(id)?.subscriber))
})

test('a node that is added where links follow from a range is linked to those in range @slow', async ({
  page,
}) => {
  await openScenario(page, {
    version: 1,
    topology: { kind: 'builtin', name: 'iotlab-lille', range_m: 2 },
    protocol: { name: 'psvr' },
    duration_s: 60,
  })
  await page.getByRole('button', { name: 'Act', exact: true }).click()
  await page.getByRole('button', { name: 'Add a node' }).click()
  await expect(page.getByText('all nodes in range')).toBeVisible()
  await clickNode(page, await page.evaluate(() => window.ringcast.nodes()[100] ?? ''))
  await until(page, () => window.ringcast.nodes().length === 235)
  await until(page, () => window.ringcast.links.some((link) => link.includes('new-234')))
})

test('a start that waits for its check can be cancelled, and starts only once @slow', async ({ page }) => {
  const checks: { n: number; answer: () => Promise<void> }[] = []
  await page.route('/api/scenarios/propose', (route) => {
    const { scenario } = route.request().postDataJSON() as { scenario: { topology: { n: number } } }
    checks.push({ n: scenario.topology.n, answer: () => route.continue() })
  })
  const created: string[] = []
  page.on('request', (request) => {
    if (request.url().endsWith('/api/sessions')) created.push(request.postData() ?? '')
  })
  const panel = page.getByRole('dialog', { name: 'Choose a network' })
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
  await panel.getByRole('button', { name: 'Start', exact: true }).click()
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
