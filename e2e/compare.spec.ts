/** Tests comparisons, in which several runs share their faults, their clock and their link. */
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import {
  clickBetween,
  clickNode,
  conditions,
  cutLink,
  drawer,
  expect,
  grown,
  live,
  newRun,
  openCondition,
  openMesh,
  openSession,
  rested,
  showDetails,
  showView,
  speed,
  until,
  watcherOf,
} from './page.ts'
import { compareWith, entry, fromMenu, openParameters } from './setup.ts'
import { showPane } from './stage.ts'
import { sentence, story, whyDetails } from './story.ts'
import { pause, play } from './time.ts'

interface Report {
  end_s: number
  scenario: { protocol: { name: string }; events: { do: string; link?: string[] }[] }
}

/** Fetches the report of the session's first run, or of a compared run if `suffix` is, for example, ".1". */
async function report(page: Page, suffix = ''): Promise<Report> {
  const id = await page.evaluate(() => window.ringcast.session)
  return (await (await page.request.get(`/api/sessions/${id}${suffix}/report`)).json()) as Report
}

test('a link failure applies to both compared runs, and the comparison can be shared @slow', async ({
  page,
  context,
}) => {
  await openMesh(page)
  await grown(page)
  await compareWith(page, 'Flooding')
  const maps = page.getByTestId('comparison')
  await expect(maps.getByRole('heading')).toHaveText(['PSVR', 'Flooding'])
  await expect(conditions(page)).toContainText('PSVR and Flooding on the 17-node mesh')
  await expect(sentence(page)).toContainText(/PSVR reached all 3 with \d+ transmissions and Flooding with 17/)
  await expect(drawer(page)).toHaveCount(0)

  // A click on the second map acts on both.
  await rested(page)
  // This link is in PSVR's tree. After a cut of another link, both runs may heal at the same moment.
  const link = ['F', 'K'] as const
  await cutLink(page, link, 'Network with Flooding')
  await expect
    .poll(async () => (await report(page, '.1')).scenario.events.at(-1))
    .toMatchObject({ do: 'fail-link', link })
  expect((await report(page)).scenario.events.at(-1)).toMatchObject({ do: 'fail-link', link })

  // One run heals sooner than the other, and the story line leads to that moment.
  await speed(page, 10)
  await expect(sentence(page)).toContainText(/You cut .*PSVR healed in [\d.]+ s, and Flooding in/s)
  await expect(page.getByTestId('first-difference')).toContainText('was part of the tree of PSVR')
  await page.keyboard.press('Escape') // shows no longer the link
  await showView(page, 'Metrics')
  await expect(page.getByTestId('figures')).toContainText('Transmissions per publication')
  await story(page).getByRole('button', { name: 'First difference' }).click()
  await until(page, () => window.ringcast.present !== null && !window.ringcast.replaying)
  await expect
    .poll(async () => (await report(page, '.1')).end_s)
    .toBeCloseTo(await page.evaluate(() => window.ringcast.t), 3)

  await page.getByRole('button', { name: 'Share' }).click()
  const url = await page.getByTestId('share-url').inputValue()
  const friend = await context.newPage()
  await friend.goto(url)
  await live(friend)
  await expect(friend.getByTestId('comparison').getByRole('heading')).toHaveText(['PSVR', 'Flooding'])
  await until(friend, () => window.ringcast.verified === true)
  const { scenario } = await report(friend, '.1')
  expect([scenario.protocol.name, scenario.events.at(-1)]).toMatchObject([
    'flooding',
    { do: 'fail-link', link },
  ])

  await friend.getByRole('button', { name: 'End comparison' }).click()
  await expect(friend.getByTestId('comparison')).toHaveCount(0)

  // A viewer sees the same comparison, and cannot end it.
  const watched = await page.evaluate(() => window.ringcast.session)
  await friend.goto(`/#watch.${watched}`)
  await expect(friend.getByTestId('comparison').getByRole('heading')).toHaveText(['PSVR', 'Flooding'])
  await expect(friend.getByRole('button', { name: 'End comparison' })).toHaveCount(0)
})

test('each compared run explains its publications and shows the state of its nodes @long', async ({
  page,
}) => {
  await openMesh(page)
  await speed(page, 20)
  await until(page, () => window.ringcast.t > 25)
  await speed(page, 1)
  await compareWith(page, 'Flooding')
  for (const [title, hop] of [
    ['Flooding', /→ (node )?[A-Q]\s*Sent by the rule on_pub(lish)?\s*$/],
    ['PSVR', /In the table of/],
  ] as const) {
    await page.getByRole('region', { name: title, exact: true }).getByRole('button', { name: 'Why?' }).click()
    await expect(await whyDetails(page)).toContainText(new RegExp(`${title}: (node )?\\w+ published at`))
    await expect(page.getByTestId('why-hop')).toContainText(hop)
    await page.getByRole('button', { name: 'Back to now' }).click()
  }

  await clickNode(page, 'G')
  const inspector = await showDetails(page)
  await expect(inspector.getByRole('row').nth(1)).toBeInViewport()
  await inspector.getByRole('button', { name: 'Flooding' }).click()
  await expect(inspector).toContainText(/publications seen/i)

  // A tablet has room for the top bar and its panels, and shows the metrics.
  await page.setViewportSize({ width: 700, height: 1000 })
  await expect(page.getByRole('button', { name: 'Share' })).toBeInViewport({ ratio: 1 })
  await fromMenu(page, 'Metrics')
  await expect(page.getByTestId('figures')).toContainText('Transmissions per publication')
  await expect(await openCondition(page, 'Radio')).toBeInViewport({ ratio: 1 })
})

test('the Compare button adds runs with other parameters or radios, and keeps other changes @slow', async ({
  page,
}) => {
  await openSession(page, { ...TWO_TRACKS, protocol: { name: 'psvr' }, compare: [] })
  const plus = (title: string) => page.getByRole('button', { name: `Compare with ${title}`, exact: true })
  const titles = page.getByTestId('compared').getByRole('heading')
  const first = await page.evaluate(() => window.ringcast.session)

  await test.step('other parameters join the present run', async () => {
    const panel = await openParameters(page)
    await expect(plus('PSVR')).toHaveCount(0)
    await panel.getByLabel('Forwarding rule').selectOption('as-printed')
    await plus('PSVR').click()
    await expect(titles).toHaveText([/rule corrected/, /rule as-printed/])
    expect(await page.evaluate(() => window.ringcast.session)).toBe(first)
    await page.getByRole('button', { name: 'End comparison' }).click()
    await expect(titles).toHaveCount(0)
  })

  await test.step('a run that is asked for while another is starting joins too', async () => {
    await openCondition(page, 'Protocol')
    const buttons = plus('Shen').or(plus('Flooding'))
    await expect(buttons).toHaveCount(2)
    await buttons.evaluateAll((all) => all.forEach((one) => (one as HTMLElement).click()))
    await expect(titles).toHaveText(['PSVR', 'Shen', 'Flooding'])
    await expect(buttons).toHaveCount(0)
    await page.getByRole('button', { name: 'End comparison' }).click()
    await expect(titles).toHaveCount(0)
  })

  await test.step('with another network, both runs start anew', async () => {
    await openCondition(page, 'Network')
    await entry(page, 'PSVR Fig. 4').click()
    await newRun(page, () => compareWith(page, 'Shen'))
    await expect(conditions(page)).toContainText('PSVR and Shen on Fig. 4')
    await page.getByRole('button', { name: 'End comparison' }).click()
    await expect(titles).toHaveCount(0)
  })

  await test.step('a radio that does not suit the network offers a random network instead', async () => {
    const panel = await openCondition(page, 'Radio')
    await plus('Simple CSMA').click()
    await expect(panel.getByRole('alert')).toContainText(/Simple CSMA cannot be compared here.*in metres/s)
    await newRun(page, () => panel.getByRole('button', { name: /random network.*and compare$/ }).click())
    await expect(conditions(page)).toContainText('PSVR on a random network with 2 radios')
  })
})

/** Flooding has no ring, no table and no SUB. Only the second run has the link A – C. */
const TWO_TRACKS = {
  version: 1,
  topology: {
    kind: 'explicit',
    nodes: [
      { id: 'A', x: 0, y: 0 },
      { id: 'B', x: 8, y: 6 },
      { id: 'C', x: 16, y: 0 },
    ],
    range_m: 12,
  },
  protocol: { name: 'flooding' },
  compare: [{ protocol: { name: 'psvr' }, radio: { kind: 'log-distance' } }],
  events: [
    { t: 2, do: 'subscribe', node: 'C', channel: 'weather' },
    { t: 30, do: 'publish', node: 'A', channel: 'weather' },
  ],
  duration_s: 600,
}

test('the second run has its own ring, events, messages and inspector @long', async ({ page }) => {
  await openSession(page, TWO_TRACKS)
  await play(page)
  await speed(page, 20)
  await until(page, () => window.ringcast.t > 32)
  await pause(page)
  const inspector = drawer(page)
  await showPane(page, 'both')
  await expect(page.getByRole('application', { name: /^Virtual ring/ })).toHaveCount(1)

  // A tree of three nodes has a ring of 2 · (3 − 1) positions.
  await clickBetween(page, ['C', 'C'], 'Network with PSVR')
  await showDetails(page)
  await expect(inspector.getByRole('button', { name: 'PSVR', pressed: true })).toBeVisible()
  await expect(page.getByRole('region', { name: 'Virtual ring of PSVR' })).toContainText('4 positions')
  await expect(inspector.getByRole('table')).toBeVisible()
  await page.keyboard.press('Escape')

  // The publication takes one hop here, and two with flooding.
  await showView(page, 'Totals')
  await expect(inspector.getByTestId('sent').filter({ hasText: 'SUB' })).toHaveCount(1)
  await expect(inspector.getByRole('button', { name: /^p1/ })).toContainText('1.0 hops')
  await inspector.getByRole('button', { name: 'Flooding' }).click()
  await expect(inspector.getByRole('button', { name: /^p1/ })).toContainText('2.0 hops')

  // A link that only the second run has.
  await clickBetween(page, ['A', 'C'], 'Network with PSVR')
  await showDetails(page)
  await expect(inspector.getByRole('heading', { name: 'Link A–C' })).toBeVisible()
  await expect(inspector).toContainText(/tree link/i)

  await showView(page, 'Events')
  await expect(page.getByTestId('log')).toContainText('Ring')
  await page.getByTestId('log').getByRole('button', { name: /p1/ }).click()
  await page.getByRole('button', { name: 'Explain its route' }).click()
  await expect(await whyDetails(page)).toContainText(/PSVR: (node )?\w+ published at/)
  await page.getByRole('button', { name: 'Back to now' }).click()
  await expect(inspector.getByRole('button', { name: 'PSVR', pressed: true })).toBeVisible()

  // A watcher on a phone; then before the publication.
  const watcher = await watcherOf(page)
  await watcher.setViewportSize({ width: 390, height: 844 })
  await showPane(watcher, 'overlay')
  await expect(watcher.getByRole('application', { name: 'Virtual ring of PSVR' })).toBeVisible()
  await fromMenu(watcher, 'Events')
  const log = watcher.getByTestId('log')
  await expect(log).toContainText('p1')
  await expect(log).not.toContainText('Ring')
  await watcher.getByRole('button', { name: 'PSVR', pressed: false }).click()
  await expect(log).toContainText('Ring')
  await expect(log).toContainText('p1')
  await page.keyboard.press('Shift+Home')
  await expect(log).not.toContainText('p1')
})

/** The weak radio of the second run links only A and B. */
const CUT_OFF = {
  version: 1,
  topology: {
    kind: 'explicit',
    nodes: [0, 10, 40, 70].map((x, k) => ({ id: 'ABCD'.charAt(k), x, y: 8 * (k % 2) })),
    range_m: 35,
  },
  protocol: { name: 'flooding' },
  radio: { kind: 'log-distance', mac: 'simple', shadowing_db: 0, noise_dbm: -120 },
  compare: [
    { radio: { kind: 'log-distance', mac: 'simple', shadowing_db: 0, noise_dbm: -120, tx_dbm: -10 } },
  ],
  events: [
    ...['B', 'C', 'D'].map((node) => ({ t: 2, do: 'subscribe', node, channel: 'news' })),
    { t: 30, do: 'publish', node: 'A', channel: 'news' },
  ],
  duration_s: 600,
}

test('a run that cuts off subscribers is judged by all subscribers, and wins nothing @long', async ({
  page,
}) => {
  await openSession(page, CUT_OFF)
  await play(page)
  await speed(page, 20)
  await until(page, () => window.ringcast.t > 32)
  await pause(page)
  await expect(page.getByTestId('news').last()).toHaveText('reached 1 of 3')
  await showView(page, 'Metrics')
  const figures = page.getByTestId('figures')
  await expect(figures.getByRole('heading')).toContainText(/most subscribers:\s100\s% of all, against\s33\s%/)
  const cells = (name: RegExp) => figures.getByRole('row', { name }).getByRole('cell')
  await expect(cells(/^Delivery ratio of all/)).toHaveText(['100 %', '33 %'])
  await expect(cells(/^Transmissions per publication/)).toHaveText(['4', '2*'])
  await expect(figures.locator('td:last-child b')).toHaveCount(0)
  await expect(figures).toContainText('can lose, but cannot win')
})

const FOUR_TRACKS = {
  ...TWO_TRACKS,
  topology: { kind: 'grid', rows: 3, cols: 3 },
  compare: [
    { protocol: { name: 'psvr' } },
    { protocol: { name: 'shen' } },
    { radio: { kind: 'ideal', loss: 0.1 } },
  ],
  events: [{ t: 0, do: 'subscribe', node: '2', channel: 'news' }],
}

test('four compared runs fit the metrics table, Present mode and a phone @long', async ({ page }) => {
  await openSession(page, FOUR_TRACKS)
  await showView(page, 'Metrics')
  const columns = page.getByTestId('figures').getByRole('columnheader')
  await expect(columns.nth(3)).toBeInViewport({ ratio: 1 })
  await play(page)
  await page.keyboard.press('t')
  await page.getByRole('toolbar', { name: 'Present' }).getByRole('button', { name: 'Layers' }).click()
  await expect(page.getByRole('list', { name: 'Layers' }).locator('li > b')).toHaveText([
    /^Flooding/,
    /^PSVR/,
    /^Shen/,
    /^Flooding/,
  ])

  const watcher = await watcherOf(page)
  await watcher.setViewportSize({ width: 390, height: 844 })
  const map = watcher.getByRole('application', { name: 'Network with Shen' })
  await expect.poll(async () => (await map.boundingBox())?.width).toBeLessThan(200)
  expect((await map.boundingBox())?.height).toBeGreaterThan(120)
})

test.describe(() => {
  test.use({ expectedErrors: [/WebSocket|ERR_CONNECTION|Failed to load resource/] })

  test('the inspector stays on its run when the server restarts @long', async ({ page, ownServer }) => {
    await ownServer.up()
    await openSession(page, FOUR_TRACKS, ownServer.url)
    await page.getByRole('button', { name: 'Stop comparing with PSVR' }).click()
    await expect(page.getByTestId('compared')).toHaveCount(3)
    await showView(page, 'Totals')
    await page.getByRole('button', { name: 'Shen', exact: true }).click()
    await ownServer.restart()
    await live(page)
    await play(page)
    await expect(page.getByTestId('events')).toHaveText(/Shen: [1-9][\d,]{2,} events/)
    await expect(page.getByRole('button', { name: 'Shen', exact: true, pressed: true })).toBeVisible()
  })
})

test('compared runs with an automatic start have the same publications @slow', async ({ page }) => {
  await openSession(page, {
    version: 1,
    topology: { kind: 'line', n: 3 },
    protocol: { name: 'psvr' },
    workload: { rate_per_s: 1 },
    compare: [{ protocol: { name: 'shen' } }],
  })
  await speed(page, 10)
  await play(page)
  await expect(page.getByTestId('first-difference')).toContainText('how many subscribers got the first')
})
