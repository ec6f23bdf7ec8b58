/** Tests setting up, running, cancelling and viewing sweeps on Spark. */
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { violations } from './axe.ts'
import { test as base } from './fixtures.ts'
import {
  MESH,
  conditions,
  expect,
  live,
  newRun,
  openNetworks,
  openScenario,
  openSession,
  setupPanel,
  speed,
  until,
} from './page.ts'
import { SERVER_MS, Server } from './server.ts'
import { measureBy, startRun } from './setup.ts'
import { play } from './time.ts'
import { expectUncovered } from './uncovered.ts'
import { expectFewWords } from './words.ts'

/** Spark takes its time to start: once for all of these tests, on a server that no other test waits for. */
const test = base.extend({
  server: [
    async ({}, use) => {
      const server = await Server.start({ RINGCAST_MASTER: 'local[1]' })
      await use(server)
      await server.dispose()
      expect(server.died).toBe('')
      expect(server.log, 'the server prints no traceback').not.toContain('Traceback')
    },
    { scope: 'worker', timeout: SERVER_MS },
  ],
})

/** Small enough to be simulated by the interpreted engine, which needs no compiler. */
const SCENARIO = {
  version: 1,
  name: 'Two densities',
  seed: 1,
  topology: { kind: 'geometric', n: 12, mean_degree: 4 },
  protocol: { name: 'psvr' },
  workload: { publishers: 1, subscribers: 3, rate_per_s: 3, start_s: 15, end_s: 20 },
  duration_s: 24,
}

/** Where the ring around the selected dot is on the screen. */
async function ring(page: Page): Promise<{ x: number; y: number }> {
  const box = await page.getByTestId('sweep-chart').locator('svg circle').last().boundingBox()
  if (!box) throw new Error('no dot is selected')
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 }
}

test.use({ reducedMotion: 'reduce' })

test.describe('a sweep', () => {
  test.describe.configure({ timeout: 300_000 }) // Spark starts cold

  test('runs, draws its chart, and opens the run of a dot with the same digest @slow', async ({ page }) => {
    await openSession(page, SCENARIO)

    await page.getByRole('button', { name: 'Sweep' }).click()
    await expect(page.getByRole('button', { name: /runs: How does loss/ })).toBeVisible()
    await expectFewWords(page, 'the start page')
    await page.getByRole('button', { name: 'Your own question' }).click()
    await expect(page).toHaveURL(/\/sweep$/)
    await expect(page.getByRole('button', { name: /^Mean degree/ })).toBeVisible()
    await expectFewWords(page, 'the form')
    await page.getByRole('searchbox', { name: 'Search parameters' }).fill('degree')
    await page.getByRole('button', { name: /^Mean degree/ }).click()
    const values = page.getByRole('textbox', { name: 'Values of Mean degree' })
    const start = page.getByTestId('sweep-start')
    await values.fill('8…4 step 1')
    await expect(page.getByText('the range is empty')).toBeVisible()
    await expect(start).toBeDisabled()
    await values.fill('4, 8')
    await page.getByRole('spinbutton', { name: 'Seeds' }).fill('6')
    await expect(page.getByTestId('sweep-start')).toHaveText('Run 12 runs')

    await page.getByRole('button', { name: 'Edit as JSON' }).click()
    const text = page.getByRole('textbox', { name: 'Sweep document' })
    const document = JSON.parse(await text.inputValue()) as Record<string, unknown>
    await text.fill('{"base": ')
    await expect(start).toBeDisabled()
    await text.fill(JSON.stringify({ ...document, repetitions: 9 }))
    await expect(start).toHaveText('Run 18 runs')
    await page.reload()
    await expect(start).toHaveText('Run 18 runs')
    await text.fill(JSON.stringify({ ...document, method: 'interpreted' }))
    await expect(page.getByTestId('sweep-sentence')).toContainText('across mean degree from 4 to 8')
    await start.click()

    await expect(page).toHaveURL(/\/sweep\/[\w-]+$/)
    await expect(page.getByTestId('sweep-done')).toContainText('of 12 runs')
    await expect(page.getByTestId('sweep-state')).toHaveAttribute('data-state', 'done', { timeout: 200_000 })
    await expect(page.getByTestId('sweep-done')).toHaveText('12 of 12 runs')
    const chart = page.getByTestId('sweep-chart')
    await expect(chart).toHaveAttribute('data-dots', '12')
    await expect(page.getByTestId('run-detail')).toBeVisible()
    await expectFewWords(page, 'a chart')
    await page.getByRole('button', { name: 'Table', exact: true }).click()
    await expect(page.getByRole('row', { name: /delivery ratio/ })).toBeVisible()
    await page.getByRole('button', { name: 'Lines' }).click()

    // Everything arrives everywhere, so the dots lie apart only by another measure.
    await measureBy(page, 'delivery ratio', 'Hops per delivery')
    await expect(page.getByTestId('finding')).toContainText(/hops per delivery/i)
    await expect(chart).toHaveAttribute('data-dots', '12')

    // Keys select a dot and another one; then the first is clicked where it was.
    const picked = page.getByTestId('sweep-run')
    await chart.focus()
    await expect(page.getByTestId('run-detail')).toContainText(/degree\s4/) // the worst run
    await page.keyboard.press('ArrowRight')
    await expect(page.getByTestId('run-detail')).toContainText(/degree\s8/)
    const first = `${await picked.getAttribute('data-run')}`
    const at = await ring(page)
    await page.keyboard.press('ArrowLeft')
    await expect(picked).not.toHaveAttribute('data-run', first)
    await page.mouse.click(at.x, at.y)
    await expect(picked).toHaveAttribute('data-run', first)
    const seed = await picked.getAttribute('data-seed')
    const digest = await picked.getAttribute('data-digest')
    expect(digest).toMatch(/^[0-9a-f]{16}$/)
    await expect(page.getByTestId('run-stage')).toHaveAttribute('aria-busy', 'false')
    const address = page.url()
    expect(address).toContain(`run=${first}`)

    await newRun(page, () => page.getByRole('button', { name: 'Open in Play' }).click())
    await expect(conditions(page)).toContainText(`seed ${seed}`)
    await speed(page, 100)
    await play(page)
    await until(page, () => window.ringcast.verified !== null, 60_000)
    await expect(page.getByTestId('identical')).toHaveAttribute('title', new RegExp(`${digest}`))

    await page.goBack()
    await expect(page).toHaveURL(address)
    await expect(page.getByTestId('sweep-chart').locator('svg').first()).toBeVisible()
    await expect(picked).toHaveAttribute('data-digest', `${digest}`)
  })

  test('answers a ready question after two clicks, also after a reload @slow', async ({ page }) => {
    const events = [{ t: 0, do: 'fail-node', node: '3' }]
    await openSession(page, { ...SCENARIO, workload: undefined, events })

    await page.getByRole('button', { name: 'Sweep' }).click()
    const questions = page.getByRole('region', { name: 'Ask about your run' }).getByRole('listitem')
    await expect(questions.nth(1)).toContainText('Only PSVR 2 is tuned.')
    for (const k of [0, 1, 3]) await questions.nth(k).getByRole('heading').getByRole('button').click()
    await expect(questions).toHaveText([
      /How does loss affect delivery\?.*\d+ runs.*adds a publisher/s,
      /Which protocol heals fastest after this fault\?.*3 fails.*tuned PSVR delivers/s,
      /How does cost grow with size\?/,
      /Which failure hurts most\?.*\d+ runs.*fails in turn/s,
      /Where do the deliveries and bytes go\?.*\d+ runs/s,
    ])
    await expect(page.getByRole('searchbox', { name: 'Search parameters' })).toBeHidden()
    await page.getByRole('button', { name: /runs: How does loss affect delivery\?/ }).click()

    await expect(page.getByTestId('sweep-state')).toHaveText('Complete. No run failed.', { timeout: 200_000 })
    const finding = page.getByTestId('finding')
    await expect(finding).toHaveText(
      /^Delivery ratio falls from\s100\s% to\s[\d.]+\s% as loss grows from\s0\s% to\s50\s%$/,
    )
    await page.getByRole('button', { name: 'Details' }).click()
    await expect(page.getByTestId('finding-details')).toContainText('±')
    const answer = await finding.innerText()
    await page.goBack()
    await page.getByRole('button', { name: 'Answered: How does loss affect delivery?' }).click()
    await expect(finding).toHaveText(answer)
    await page.reload()
    await expect(finding).toHaveText(answer)
    await expectUncovered(page, 'the answer')
  })

  test('maps the winners of a goal, keeps a changed goal in the address, and grows @slow', async ({
    page,
  }) => {
    const axes = [
      { path: 'radio.loss', values: [0, 0.95] },
      { path: 'workload.subscribers', values: [1, 2] },
      { path: 'protocol', values: [{ name: 'flooding' }, { name: 'single-tree' }] },
      { path: 'protocol.params.hello_s', values: [0.5, 1] },
    ]
    const bounds = [{ metric: 'delivery_ratio', at_least: 0.95 }]
    const goal = { minimise: 'bytes', bounds, choose: ['protocol', 'protocol.params.hello_s'] }
    const small = {
      ...SCENARIO,
      topology: { kind: 'line', n: 5 },
      protocol: { name: 'flooding' },
      radio: { kind: 'ideal' },
    }
    const data = {
      version: 1,
      name: 'Who is cheapest?',
      base: small,
      axes,
      metrics: ['missed_by', 'bytes_for'],
      goal,
      repetitions: 3,
      method: 'interpreted',
    }
    const { id } = (await (await page.request.post('/api/sweeps', { data })).json()) as { id: string }
    const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
    const [map, sentence] = [page.getByTestId('winner-map'), page.getByTestId('goal-sentence')]
    const [finding, explanation] = [page.getByTestId('finding'), page.getByTestId('cell-explanation')]
    const cells = map.getByRole('button')
    await page.goto(`/sweep/${id}`)

    await test.step('the sweep opens with its map, and the keys choose a cell', async () => {
      // Flooding needs no tree, and nothing gets through a line that loses most frames.
      await expect(finding).toHaveText(/^Fewest bytes sent: Flooding wins with/, { timeout: 200_000 })
      await expect(sentence).toContainText(/for\s*fewest bytes sent\s*with\s*95\s% delivered/)
      await expect(cells).toHaveCount(4)
      await expect(page.getByRole('heading', { name: /provisional: 3 seeds$/ })).toBeVisible()
      await expect(page.getByText('The costs include 15 s before the traffic')).toBeVisible()
      await expectFewWords(page, 'the winner map')
      await expect(explanation.getByTestId('cell-bars')).toHaveAccessibleName(
        /Flooding.* delivered 100 %, met/,
      )
      await cells.first().press('ArrowRight')
      await expect(cells.nth(2)).toBeFocused()
      await expect(explanation).toContainText(/Loss 95\s%.*Nobody meets the bound/is)
      expect(await violations(page)).toEqual([])
    })

    await test.step('the map has a text form, and is exported under the title of the sweep', async () => {
      await button('Export').click()
      const [download] = await Promise.all([page.waitForEvent('download'), button('This chart, SVG').click()])
      expect(readFileSync(await download.path(), 'utf8')).toMatch(/Flooding wins.*>Flooding<.*>Nobody</s)
      await button('Export').click()
      const [rows] = await Promise.all([
        page.waitForEvent('download'),
        page.getByText('All runs, CSV').click(),
      ])
      expect(rows.suggestedFilename()).toMatch(/^who-is-cheapest.*\.csv$/i)
      await button('Show as text').click()
      await page
        .getByRole('row', { name: /Winner: Flooding/ })
        .first()
        .getByRole('button')
        .click()
      await expect(explanation).toContainText('Flooding wins')
      expect(await violations(page)).toEqual([])
      await button('Show as a map').click()
    })

    await test.step('a cell and a chart stack the misses by cause and the bytes by layer', async () => {
      const stacks = page.getByTestId('stacks')
      await expect(explanation.getByTestId('stacks')).toContainText(/Flooding.*Publications/s)
      await button('Stacks').click()
      await page.reload()
      await expect(finding).toContainText(
        /Flooding’s bytes went to .*, and\s100\s% of its misses stopped at a loss/,
      )
      await expectFewWords(page, 'the stacks')
      await button('Export').click()
      const [download] = await Promise.all([page.waitForEvent('download'), button('This chart, SVG').click()])
      expect(readFileSync(await download.path(), 'utf8')).toMatch(/went to.*by layer.*by cause/s)
      await button('Show as text').click()
      await expect(stacks.getByRole('row', { name: /^All 0\.0 %/ })).toBeVisible()
      expect(await violations(page)).toEqual([])
      await page.goto(`/sweep/${id}`)
    })

    await test.step('a changed goal simulates nothing, and survives a reload and a visit to Play', async () => {
      await button('95 % delivered').click()
      await page.getByRole('spinbutton', { name: 'Limit in %' }).fill('90')
      expect(await violations(page)).toEqual([])
      await page.keyboard.press('Enter')
      await expect(page).toHaveURL(new RegExp(`${id}#.*at_least.delivery_ratio=0.9(&|$)`))
      await page.goBack()
      await expect(sentence).toContainText('95 % delivered')
      await page.goForward()
      await expect(sentence).toContainText('90 % delivered')
      await page.reload()
      await button('Open 2 rivals side by side').click()
      await live(page)
      await expect(conditions(page)).toContainText('2 protocols')
      await page.goBack()
      await expect(sentence).toContainText('90 % delivered')
      expect((await (await page.request.get(`/api/sweeps/${id}/document`)).json()).goal).toEqual(goal)
      await button('Export').click()
      const [saved] = await Promise.all([
        page.waitForEvent('download'),
        button('Sweep document, JSON').click(),
      ])
      expect(JSON.parse(readFileSync(await saved.path(), 'utf8')).goal.bounds[0].at_least).toBe(0.9)
    })

    await test.step('the slowest timer wins, so its axis grows', async () => {
      await button('Also try 2 s (24 more runs)').click()
      await expect(page.getByTestId('sweep-done')).toHaveText('72 of 72 runs', { timeout: 200_000 })
      await expect(sentence).toContainText(/3 values of .*90\s% delivered/s)
      const grown = await page.request.get(
        `/api${new URL(page.url()).pathname.replace('sweep', 'sweeps')}/document`,
      )
      expect((await grown.json()).goal.bounds[0].at_least).toBe(0.9)
    })

    await test.step('fewer choices give a row of maps, also on a phone, and the charts stay', async () => {
      await page.setViewportSize({ width: 375, height: 700 })
      await button(/^2 protocols/).click()
      await page.getByRole('checkbox', { name: /^Hello/ }).uncheck()
      await page.keyboard.press('Escape')
      await expect(cells).toHaveCount(12)
      await cells.last().click()
      await expect(explanation.getByRole('heading')).toBeInViewport()
      await button('Lines').click()
      await expect(page.getByTestId('sweep-chart')).toBeVisible()
    })

    await test.step('a phone folds a warning into one line', async () => {
      const warnings = [{ kind: 'limit', runs: 1, points: 1, message: 'Raise it.', text: 'Raise it.' }]
      await page.route('**/summary', async (route) =>
        route.fulfill({ json: { ...(await (await route.fetch()).json()), warnings } }),
      )
      await page.reload()
      const line = page.getByText('A warning in 1 run')
      await expect(line).toBeVisible()
      await expect(page.getByTestId('sweep-warnings')).toBeHidden()
      await line.click()
      await expect(page.getByTestId('sweep-warnings')).toBeVisible()
    })
  })

  test('maps the failures of single nodes, and explains the run of a node @long', async ({ page }) => {
    const TAIL = '<b>x</b>'
    const places = { a: [0, 1], b: [1, 0], c: [1, 2], d: [2, 1], e: [3, 1], f: [4, 1] }
    const nodes = Object.entries(places).map(([id, [x, y]]) => ({ id, x, y, name: id === 'e' ? TAIL : id }))
    const links = ['ab', 'ac', 'bd', 'cd', 'de', 'ef'].map((ends) => ends.split(''))
    const workload = { publishers: ['a'], subscribers: ['b', 'c', 'd', 'f'], start_s: 15 }
    const button = (name: string) => page.getByRole('button', { name, exact: true })
    const [map, heading] = [page.getByTestId('failure-map'), page.getByTestId('sweep-run')]
    const row = (name: string) => page.getByRole('row').filter({ has: button(name) })
    await openSession(page, { ...SCENARIO, topology: { kind: 'explicit', nodes, links }, workload })
    await page.getByRole('button', { name: 'Sweep' }).click()
    await page.getByRole('button', { name: /runs: Which failure hurts most\?/ }).click()
    await expect(page.getByTestId('sweep-state')).toHaveText('Complete. No run failed.', { timeout: 200_000 })

    await test.step('the map answers, names nodes as text, and can be exported', async () => {
      await expect(map).toBeVisible()
      await expectFewWords(page, 'the map of failures')
      await expect(page.getByTestId('finding')).toHaveText(
        /hurts? most: PSVR loses\s.* of the deliveries in the next\s20\ss/,
      )
      await expect(page.getByTestId('map-details')).toContainText('incomplete for a, because no delivery')
      await expect(map).toContainText(TAIL)
      await expect(page.getByTestId('run-stage')).toHaveAttribute('aria-busy', 'false')
      expect(await violations(page)).toEqual([])
      await button('Export').click()
      const [download] = await Promise.all([page.waitForEvent('download'), button('This chart, SVG').click()])
      const svg = readFileSync(await download.path(), 'utf8')
      for (const text of [
        'most: PSVR',
        'cut off: no route is left',
        '&lt;b&gt;x',
        '>publisher<',
        '>subscriber<',
      ])
        expect(svg).toContain(text)
      // The legend has one more mark of each role.
      const marks = (role: string) => svg.split(`data-role="${role}"`).length - 2
      expect([marks('publisher'), marks('subscriber')]).toEqual([1, 4])
    })

    await test.step('a click opens the run of a node, and Why? explains its first miss', async () => {
      // Node b is the topmost node.
      const at = await map.locator('circle').evaluateAll((circles) =>
        circles
          .map((circle) => ({ x: Number(circle.getAttribute('cx')), y: Number(circle.getAttribute('cy')) }))
          .filter((_, k) => !circles[k]?.closest('g'))
          .reduce((top, point) => (point.y < top.y ? point : top)),
      )
      await map.click({ position: at })
      await expect(heading).toHaveText(/^After b failed,\s\d+\sof\s\d+\sdeliveries were lost although/)
      await newRun(page, () => button('Why?').click())
      await expect(page.getByRole('list', { name: 'Steps' })).toBeVisible()
      await button('Back to the sweep').click()
      await expect(map.getByRole('status')).toHaveText(/^b:\s\d+\s%$/)
    })

    await test.step('the table opens runs with the keyboard, and the address keeps both', async () => {
      await button('Table').press('Enter')
      // Without e, one of the four subscribers has no route.
      await expect(row(TAIL).getByRole('cell').nth(1)).toHaveText('25 %')
      await expect(row('a')).toContainText('not measured')
      await page.getByRole('region', { name: 'Table of results' }).press('Tab')
      await expect(button('b')).toBeFocused()
      for (const key of ['Home', 'ArrowDown', 'End', 'Enter']) await page.keyboard.press(key)
      const last = page.getByRole('rowheader').last().getByRole('button')
      await expect(last).toHaveAttribute('aria-current', 'true')
      await expect(heading).toContainText(`After ${(await last.innerText()).trim()} failed`)
      expect(await violations(page)).toEqual([])
      const sentence = await heading.innerText()
      await page.reload()
      await expect(last).toHaveAttribute('aria-current', 'true')
      await expect(heading).toHaveText(sentence)
    })
  })

  test('shows Fig. 7 relative to a tree for each publisher after one click on its card @long', async ({
    page,
  }) => {
    // Three seeds instead of 100 keep the test short.
    await page.route('**/api/examples/psvr-fig7', async (route) => {
      const document = (await (await route.fetch()).json()) as object
      await route.fulfill({ json: { ...document, repetitions: 3 } })
    })
    await openSession(page, MESH)
    await page.getByRole('button', { name: 'Sweep' }).click()
    await page.getByRole('button', { name: /runs: Are PSVR’s routes longer\?/ }).click()
    await expect(page.getByTestId('sweep-state')).toHaveText('Complete. No run failed.', { timeout: 200_000 })
    await expect(page).toHaveURL(/relative\.protocol=Tree\+per\+publisher/)
    await expect(page.getByTestId('sweep-chart')).toContainText(/relative to Tree per publisher/i)

    await test.step('a ready map opens with the verdicts', async () => {
      // PSVR and Shen's protocol, for one subscriber at two densities.
      await page.route('**/api/examples/map-shortcuts', async (route) => {
        const document = (await (await route.fetch()).json()) as { axes: { values: unknown[] }[] }
        const kept = [[0], [1, 2], [0, 1]]
        const axes = document.axes.map((axis, k) => ({
          ...axis,
          values: kept[k]!.map((j) => axis.values[j]),
        }))
        await route.fulfill({ json: { ...document, axes, repetitions: 2 } })
      })
      await page.goBack()
      await page.getByRole('button', { name: /runs: Where do PSVR’s shortcuts pay\?/ }).click()
      await expect(page.getByTestId('sweep-state')).toHaveText('Complete. No run failed.', {
        timeout: 200_000,
      })
      await expect(page.getByTestId('winner-map').getByRole('button')).toHaveCount(2)
    })
  })

  test('opens a ready question in the form, and returns to the questions @long', async ({ page }) => {
    await openSession(page, SCENARIO)
    await page.getByRole('button', { name: 'Sweep' }).click()

    await test.step('pointing at a question starts Spark, and its fault can be chosen in the sentence', async () => {
      const prepared = page.waitForResponse(/sweeps\/prepare/)
      await page.getByRole('button', { name: /^Which protocol heals fastest/ }).click()
      await page.getByRole('button', { name: 'Edit question 2' }).click()
      expect((await prepared).status()).toBe(200)
      await page.getByRole('button', { name: 'a random node fails' }).click()
      await page.getByLabel('What happens').selectOption('A link fails')
      const where = page.getByLabel('Where it happens')
      const link = (await where.locator('option').nth(2).textContent()) ?? ''
      await where.selectOption({ index: 2 })
      await expect(page.getByRole('button', { name: `${link} fails`, exact: true })).toBeVisible()
      await page.keyboard.press('Escape')
      await page.getByRole('button', { name: 'Edit as JSON' }).click()
      const edited = JSON.parse(await page.getByRole('textbox', { name: 'Sweep document' }).inputValue())
      expect(edited.base.events.filter((event: { do: string }) => event.do.startsWith('fail'))).toMatchObject(
        [{ do: 'fail-link', link: link.match(/\d+/g) }],
      )
      await page.getByRole('button', { name: 'Show the ready questions' }).click()
    })

    await page.getByRole('button', { name: /^How does cost grow/ }).click()
    await page.getByRole('button', { name: 'Edit question 3' }).click()
    await expect(page.getByTestId('sweep-start')).toBeEnabled()
    await expect(page.getByRole('button', { name: 'Show the ready questions' })).toBeFocused()
    await page.getByRole('button', { name: '10 to 80 nodes' }).click()
    await expect(page.getByRole('textbox', { name: 'Values of Nodes' })).toHaveValue('10, 20, 40, 80')
    await page.keyboard.press('Escape')
    await page.getByRole('button', { name: 'All settings' }).click()
    await page.getByRole('button', { name: 'Back to the run' }).click()
    await page.getByRole('button', { name: 'Sweep' }).click()
    await expect(page.getByRole('button', { name: 'Edit question 3' })).toBeVisible()
    await expectUncovered(page, 'the questions')
    await page.getByRole('button', { name: 'Your own question' }).click()
    await expectUncovered(page, 'the form')
    const sentence = page.getByTestId('sweep-sentence')
    await expect(sentence).not.toContainText('10 to 80 nodes')
    await sentence.getByRole('button', { name: 'PSVR' }).click()
    await sentence.getByRole('checkbox', { name: 'Flooding', exact: true }).check()
    await sentence.getByRole('checkbox', { name: 'MPL', exact: true }).check()
    await expect(sentence).toContainText('Compare 3 protocols')
    await page.keyboard.press('Escape')

    await test.step('a run without a storm can vary unstable links, and get a goal', async () => {
      const search = page.getByRole('searchbox', { name: 'Search parameters' })
      await expect(page.getByRole('button', { name: /^Delay/ })).toBeVisible()
      await expect(page.getByRole('button', { name: /^Worst delay|^Free copies/ })).toHaveCount(0)
      await search.fill('flap')
      await page.getByRole('button', { name: /^Link flaps/ }).click()
      await expect(page.getByRole('textbox', { name: 'Values of Link flaps' })).toHaveValue('0, 0.1, 0.3, 1')
      await page.getByRole('button', { name: 'Add a goal' }).click()
      await expect(page.getByTestId('goal-sentence')).toContainText(/3 protocols.*95 % delivered/s)
      await expect(page.getByText(/^12 × 60 seeds, (compiled|interpreted), /)).toBeVisible({
        timeout: 60_000,
      })
    })
  })

  test('of an imported network gets traffic, and adjusts parameters that depend on the swept one @long', async ({
    page,
  }) => {
    await openSession(page, MESH)
    await openScenario(page, { ...SCENARIO, workload: undefined })
    await openNetworks(page)
    await page.getByRole('button', { name: 'Open a file' }).click()
    const buffer = Buffer.from('a b\nb c\nc d\nd e\ne f\nf a\nb e\n')
    await page.getByTestId('file').setInputFiles({ name: 'mine.edges', mimeType: 'text/plain', buffer })
    const panel = setupPanel(page)
    await panel.getByRole('spinbutton', { name: 'Subscribers' }).fill('0')
    await panel.getByRole('spinbutton', { name: 'Publishers' }).fill('0')
    await startRun(page)

    await page.getByRole('button', { name: 'Sweep' }).click()
    await page.getByRole('button', { name: 'Your own question' }).click()
    await expect(page.getByRole('button', { name: 'Run 60 runs without traffic' })).toBeVisible()
    await expect(page.getByText('Nobody subscribes in this run')).toBeVisible()
    await page.getByRole('button', { name: 'Add traffic' }).click()
    await page.getByRole('button', { name: /^Lease s\b/ }).click()
    const lease = page.getByRole('textbox', { name: 'Values of Lease' })
    await expect(lease).toHaveValue('1, 2, 4, 8')
    await lease.fill('2, 4')
    await expect(page.getByText('times as much: 5, 10')).toBeVisible()
    await page.getByRole('spinbutton', { name: 'Seeds' }).fill('3')
    await page.getByRole('spinbutton', { name: 'A run lasts' }).fill('60')
    await expect(page.getByTestId('sweep-start')).toHaveText('Run 6 runs')
    await page.getByTestId('sweep-start').click()

    const state = page.getByTestId('sweep-state')
    await expect(state).toHaveAttribute('data-state', 'done', { timeout: 200_000 })
    await expect(page.getByTestId('sweep-done')).toHaveText('6 of 6 runs')
    await expect(state).toHaveText('Complete. No run failed.')
    await expect(page.getByTestId('finding')).toHaveText('Every subscriber is reached, in every run')
    await expect(page.getByTestId('sweep-chart')).toHaveAttribute('data-dots', '6')

    // The server reuses finished runs only if nothing but the repetitions differs.
    const stored = async (): Promise<object> => {
      const id = new URL(page.url()).pathname.split('/').pop()
      return (await (await page.request.get(`/api/sweeps/${id}/document`)).json()) as object
    }
    const before = await stored()
    // The button counts the runs of the sentence, with its changes.
    await page.getByRole('button', { name: '3 seeds' }).click()
    await page.getByRole('spinbutton', { name: 'Seeds' }).fill('7')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('button', { name: 'Add seeds (22 more runs)' })).toBeEnabled()
    await page.getByRole('button', { name: 'Discard changes' }).click()
    await page.getByRole('button', { name: 'Add seeds (18 more runs)' }).click()
    await expect(page.getByTestId('sweep-done')).toHaveText('24 of 24 runs', { timeout: 200_000 })
    expect(await stored()).toEqual({ ...before, repetitions: 12 })
    await page.getByRole('button', { name: '12 seeds' }).click()
    await page.getByRole('spinbutton', { name: 'Seeds' }).fill('13')
    await page.keyboard.press('Enter')
    await expect(page.getByText('24 finished runs kept')).toBeVisible()
    await page.getByRole('button', { name: 'Run 2 more runs' }).click()
    await expect(page.getByTestId('sweep-done')).toHaveText('26 of 26 runs', { timeout: 200_000 })
    expect(await stored()).toEqual({ ...before, repetitions: 13 })
  })

  test('keeps its traffic automatic, so that a longer run gets more publications @long', async ({ page }) => {
    const workload = { publishers: ['0'], subscribers: ['2'], publications: 'periodic' }
    const field = (name: string) => page.getByRole('spinbutton', { name })
    /** Runs the form's sweep, and returns its stored scenario and the deliveries that its first run expects. */
    const runFor = async (seconds: number): Promise<[object, number]> => {
      await field('A run lasts').fill(String(seconds))
      await page.getByTestId('sweep-start').click()
      await expect(page.getByTestId('sweep-state')).toHaveText('Complete. No run failed.', {
        timeout: 200_000,
      })
      const at = `/api/sweeps/${new URL(page.url()).pathname.split('/').pop()}`
      const { base: stored } = await (await page.request.get(`${at}/document`)).json()
      const [header, row] = (await (await page.request.get(`${at}/rows.csv`)).text())
        .replaceAll('"', '')
        .split('\n')
      return [stored, Number(row!.split(',')[header!.split(',').indexOf('expected')])]
    }
    const line = { version: 1, topology: { kind: 'line', n: 3 }, protocol: { name: 'flooding' }, workload }
    await openSession(page, MESH)
    await openScenario(page, line)
    await page.getByRole('button', { name: 'Sweep' }).click()
    await page.getByRole('button', { name: 'Your own question' }).click()
    await field('Seeds').fill('2')
    await expect(field('Traffic starts at')).toHaveAttribute('placeholder', 'automatic: 40 s')
    await expect(field('A run lasts')).toHaveAttribute('placeholder', 'automatic: 340 s')

    // One publication every 10 s, from 40 s on.
    expect(await runFor(60)).toEqual([{ ...line, events: [], duration_s: 60 }, 2])
    await expect(page.getByTestId('sweep-automatic')).toContainText('traffic from 40 s')
    await page.getByRole('button', { name: 'All settings' }).click()
    expect(await runFor(900)).toEqual([{ ...line, events: [], duration_s: 900 }, 86])
  })

  test('is cancelled while it runs, keeps what is done, and goes on from there @long', async ({ page }) => {
    const runs = 240 // seconds on any machine, so that it can be interrupted
    const values = [SCENARIO.topology, { kind: 'gnp', n: 12, mean_degree: 6 }]
    const axes = [{ path: 'topology', values, labels: ['Sparse', 'Random'] }]
    const data = { version: 1, base: SCENARIO, axes, repetitions: runs / 2, method: 'interpreted' }
    const { id } = (await (await page.request.post('/api/sweeps', { data })).json()) as { id: string }
    await page.goto(`/sweep/${id}`)
    const state = page.getByTestId('sweep-state')
    const done = page.getByTestId('sweep-done')
    const chart = page.getByTestId('sweep-chart')
    const cancel = page.getByRole('button', { name: 'Cancel' })
    await expect(done).toHaveText(new RegExp(`^[1-9]\\d* of ${runs} runs$`), { timeout: 200_000 })
    await cancel.click()

    await expect(state).toHaveAttribute('data-state', 'cancelled')
    await expect(state).toHaveText('Cancelled. The finished runs are kept.')
    await expect(cancel).toBeHidden()
    // What was being written at that moment may come on top of what was counted.
    const kept = Number.parseInt(await done.innerText())
    const dots = async (): Promise<number> => Number(await chart.getAttribute('data-dots'))
    await expect.poll(dots).toBeGreaterThanOrEqual(kept)
    await page.reload()
    await expect(done).toHaveText(`${kept} of ${runs} runs`)
    await expect.poll(dots).toBeGreaterThanOrEqual(kept)
    expect(await dots()).toBeLessThan(runs)
    await chart.focus()
    await page.keyboard.press('ArrowRight')
    await expect(page.getByTestId('sweep-run')).toBeVisible()

    await page.getByRole('button', { name: 'Resume' }).click()
    await expect(state).toHaveAttribute('data-state', 'done', { timeout: 200_000 })
    await expect(done).toHaveText(`${runs} of ${runs} runs`)
    await expect(chart).toHaveAttribute('data-dots', `${runs}`)
    await expect(page.getByTestId('finding')).not.toContainText('too few')
    // Whole networks go by their labels.
    await page.getByRole('button', { name: 'Table', exact: true }).click()
    await expect(page.getByRole('columnheader', { name: 'Random' })).toBeVisible()
  })

  test('varies the networks and radios that are ticked in a list @long', async ({ page }) => {
    await openSession(page, SCENARIO)
    await page.getByRole('button', { name: 'Sweep' }).click()
    await page.getByRole('button', { name: 'Your own question' }).click()
    const listed = (group: string) => page.getByRole('region', { name: group }).getByRole('button')
    await listed('Network').filter({ hasText: 'Leipzig mesh' }).click()
    const form = page.locator('form')
    await form.getByRole('button', { name: /^Network/ }).click()
    await form.getByRole('checkbox', { name: /^Grid/ }).uncheck()
    await form.getByRole('checkbox', { name: /^17-node mesh/ }).check()
    await listed('Radio').filter({ hasText: 'Unit disk' }).click()
    await form.getByRole('button', { name: /^Radio/ }).click()
    await form.getByRole('checkbox', { name: /^IEEE 802.15.4(?! at)/ }).uncheck()
    await expect(page.getByTestId('sweep-start')).toHaveText('Run 360 runs')
    // The server accepts the sweep. Its engine depends on the cache.
    await expect(page.getByText(/^6 × 60 seeds, (compiled|interpreted), /)).toBeVisible({ timeout: 60_000 })

    await page.getByRole('button', { name: 'Edit as JSON' }).click()
    const text = await page.getByRole('textbox', { name: 'Sweep document' }).inputValue()
    const { axes } = JSON.parse(text) as { axes: unknown }
    expect(axes).toMatchObject([
      {
        path: 'radio',
        values: [{ kind: 'ideal' }, { kind: 'unit-disk' }],
        labels: ['Ideal', 'Unit disk'],
      },
      {
        path: 'topology',
        values: [
          SCENARIO.topology,
          { kind: 'gnp', n: 12, mean_degree: 4 },
          { kind: 'builtin', name: 'mesh-17' },
        ],
        labels: ['Random geometric', 'Random', '17-node mesh'],
      },
    ])
  })
})

test.describe('a sweep that is not there', () => {
  test.use({ expectedErrors: [/404/] })

  test('shows an error and leads back to the run @long', async ({ page }) => {
    await page.goto('/sweep/0123456789abcdef')
    const obstacle = page.getByTestId('sweep-obstacle')
    await expect(obstacle).toContainText('no longer exists')
    await expect(obstacle.getByRole('alert')).not.toBeEmpty()
    await page.getByRole('button', { name: 'Back to the run' }).click()
    await live(page)
    await expect(page).toHaveURL(/\/#s1\./)
  })
})
