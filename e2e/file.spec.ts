/** Tests opening network, movement and scenario files. */
import { test } from './fixtures.ts'
import {
  conditions,
  dropFile,
  expect,
  newRun,
  openCondition,
  openMesh,
  openNetworks,
  setupPanel,
  until,
} from './page.ts'
import { entry, seePsvr, startRun } from './setup.ts'

test.use({ expectedErrors: [/422|413/] })

test.beforeEach(async ({ page }) => {
  await openMesh(page)
  await openNetworks(page)
  await page.getByRole('button', { name: 'Open a file' }).click()
})

const WRONG = [
  [
    'same-node-twice.json',
    JSON.stringify({ nodes: [{ id: 'a' }, { id: 'a' }], links: [] }),
    /id given twice/i,
  ],
  [
    'scenario.json',
    JSON.stringify({
      version: 1,
      topology: { kind: 'line', n: 3 },
      protocol: { name: 'psvr' },
      duration_s: 9,
      events: [{ t: 1, do: 'fail-node', node: 'nobody' }],
    }),
    /events\[0\]\.node/,
  ],
  ['empty.graphml', '', /empty/i],
  ['binary.gml', '\u0000\u0001\u0002\u0003PNG', /binary data/i],
  [
    'bomb.graphml',
    '<!DOCTYPE x [<!ENTITY a "aaaa"><!ENTITY b "&a;&a;&a;">]><graphml>&b;</graphml>',
    /entities are not read/i,
  ],
] as const

test('an invalid file gets an error message, and the current run continues @slow', async ({ page }) => {
  for (const [name, content, says] of WRONG) {
    const before = await page.evaluate(() => ({ session: window.ringcast.session, t: window.ringcast.t }))
    await page
      .getByTestId('file')
      .setInputFiles({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(content) })
    const panel = setupPanel(page)
    await expect(panel).toContainText(`${name} cannot be opened`)
    await expect(panel.getByRole('alert')).toContainText(says)
    await expect(panel.getByRole('alert')).toContainText('Allowed')
    await expect(panel).toContainText('Your current run continues')
    await page.waitForFunction((t) => window.ringcast.t > t, before.t)
    expect(await page.evaluate(() => window.ringcast.session)).toBe(before.session)
  }
})

test('a file is shown before its run starts, with notes, subscribers and traffic @slow', async ({ page }) => {
  const buffer = Buffer.from('a b\nb c\nc d\nd a\nb d\nd b\nc c\n')
  await page.getByTestId('file').setInputFiles({ name: 'square.edges', mimeType: 'text/plain', buffer })
  const panel = setupPanel(page)
  await expect(panel).toContainText('4 nodes, 5 links')
  const notes = panel.getByRole('list', { name: 'Notes on this file' })
  await expect(notes.getByRole('listitem')).toHaveText([
    'Repeated links merged: 1.',
    'Links from a node to itself left out: 1.',
  ])
  await expect(panel.getByRole('spinbutton', { name: 'Subscribers' })).toHaveValue('2')
  await panel.getByRole('spinbutton', { name: 'Subscribers' }).fill('3')
  await startRun(page)
  expect(await page.evaluate(() => window.ringcast.nodes())).toEqual(['a', 'b', 'c', 'd'])
  await until(
    page,
    () => window.ringcast.nodes().filter((id) => window.ringcast.node(id)?.subscriber).length === 3,
  )
})

/** Four nodes in a row, 40 m apart. A range of 90 m gives 5 links, and a LoRa radio would link all 6 pairs. */
const ROW = 'Name,X (m),Y (m)\nGate,0,0\nBarn,40,0\nSilo,80,0\nWell,120,0\n'

test('looking changes no setting, and closing the panel loses none @long', async ({ page }) => {
  const panel = setupPanel(page)
  const facts = page.getByTestId('network-facts')
  const changed = panel.getByRole('group', { name: 'Sections' }).getByRole('button', { name: /changed/ })
  const discard = panel.getByRole('button', { name: 'Discard changes' })
  await page
    .getByTestId('file')
    .setInputFiles({ name: 'row.csv', mimeType: 'text/csv', buffer: Buffer.from(ROW) })
  await panel.getByLabel(/^Radio range/).fill('90')
  await panel.getByLabel('Subscribers').fill('3')

  await test.step('the preview shows the range of a radio, and the typed range returns', async () => {
    await openCondition(page, 'Radio')
    await entry(page, 'LoRa Long Fast').click()
    await openCondition(page, 'Network')
    await expect(facts).toContainText('The radio reaches 1.34 km')
    await openCondition(page, 'Radio')
    await entry(page, 'Ideal').click()
    await openCondition(page, 'Network')
    await expect(facts).toContainText('4 nodes, 5 links')
  })

  await test.step('the file and the changes outlast Escape, a click beside the panel, and another run', async () => {
    await openCondition(page, 'Seed')
    await panel.getByRole('spinbutton').fill('7')
    await page.keyboard.press('Escape')
    await openNetworks(page)
    await expect(facts).toContainText('4 nodes, 5 links')
    await expect(page.getByTestId('earlier-changes')).toHaveCount(0)
    await page.mouse.click(5, 400)
    await expect(panel).toBeHidden()
    await seePsvr(page)
    await openNetworks(page)
    await expect(page.getByTestId('earlier-changes')).toBeVisible()
    await expect(panel.getByLabel('Subscribers')).toHaveValue('3')
    const sent = page.waitForRequest(
      (request) =>
        request.postData()?.includes('"scenario"') === true && /\/api\/sessions/.test(request.url()),
    )
    await startRun(page)
    expect((await sent).postDataJSON()).toMatchObject({
      scenario: { seed: 7, topology: { range_m: 90 }, workload: { subscribers: 3 } },
    })
  })

  await test.step('a start uses the changes up, and a button discards them', async () => {
    await openNetworks(page)
    await expect(entry(page, 'Generate')).toBeVisible()
    await expect(discard).toHaveCount(0)
    await dropFile(page, 'path.edges', 'a b\nb c\n')
    await expect(facts).toContainText('3 nodes, 2 links')
    await entry(page, 'Generate').click()
    await page.keyboard.press('Escape')
    await openNetworks(page)
    await expect(entry(page, 'Generate')).toHaveAttribute('aria-pressed', 'true')
    await expect(changed).toHaveCount(1)
    await discard.click()
    await expect(changed).toHaveCount(0)
    await entry(page, 'Open a file').click()
    await expect(page.getByTestId('file')).toBeAttached()
    await expect(facts).toHaveCount(0)
  })
})

test('a movement file gives nodes that move, and its range can be changed first @long', async ({ page }) => {
  const buffer = Buffer.from('0 0 0 30 50 0\n0 10 0 30 10 40\n0 20 0 30 60 0\n')
  await page.getByTestId('file').setInputFiles({ name: 'walk.movements', mimeType: 'text/plain', buffer })
  const panel = setupPanel(page)
  await expect(panel).toContainText('This is a movement file, BonnMotion')
  await expect(panel).toContainText('Its nodes move for 30 seconds')
  await expect(panel).toContainText('3 nodes, 2 links')
  await panel.getByRole('spinbutton', { name: 'Radio range' }).fill('25')
  await expect(panel).toContainText('3 nodes, 3 links')
  await startRun(page)
  await expect(conditions(page)).toContainText('nodes move')
})

test('a map with link qualities can be run with its measured loss and only its largest partition @long', async ({
  page,
}) => {
  const links = [
    { source: 'a', target: 'b', source_tq: 0.4, target_tq: 0.9 },
    { source: 'b', target: 'c', source_tq: 1, target_tq: 1 },
  ]
  const buffer = Buffer.from(JSON.stringify({ nodes: ['a', 'b', 'c', 'offline'], links }))
  await page.getByTestId('file').setInputFiles({ name: 'map.json', mimeType: 'text/plain', buffer })
  const panel = setupPanel(page)
  await expect(panel).toContainText(
    '1 link delivers less than half of the messages in at least one direction',
  )
  await panel.getByRole('checkbox', { name: 'Only the largest partition, 3 nodes' }).check()
  await expect(panel.getByRole('button', { name: /^Radio/ })).toContainText('Automatic: As measured')
  await startRun(page)
  expect(await page.evaluate(() => window.ringcast.radio)).toBe('measured')
  expect(await page.evaluate(() => window.ringcast.nodes())).toEqual(['a', 'b', 'c'])
  await until(page, () => (window.ringcast.dropped['loss'] ?? 0) > 0)
})

test('a file that is dropped on the page opens, as a network or as a run @slow', async ({ page }) => {
  await page.keyboard.press('Escape')
  await expect(setupPanel(page)).toBeHidden()
  await dropFile(page, 'path.edges', 'a b\nb c\n')
  await expect(page.getByTestId('network-facts')).toContainText('3 nodes, 2 links')
  await startRun(page)
  await expect(conditions(page)).toContainText('PSVR on path with an ideal radio')

  const scenario = {
    version: 1,
    topology: { kind: 'line', n: 4 },
    protocol: { name: 'shen' },
    duration_s: 60,
  }
  await newRun(page, () => dropFile(page, 'line.json', JSON.stringify(scenario)))
  await expect(conditions(page)).toContainText('Shen on a line')
  await expect(setupPanel(page)).toBeHidden()
})
