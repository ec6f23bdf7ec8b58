/** Tests the chosen run of a sweep, which is replayed beside the chart. */
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { expect, newRun, openSession, speed, until } from './page.ts'
import { RELEASED_SWEEP as ID } from './server.ts'
import { openSweepPage } from './setup.ts'

const LINE = { version: 1, duration_s: 60, topology: { kind: 'line', n: 3 }, protocol: { name: 'psvr' } }

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const shown = (page: Page) => expect(page.getByTestId('run-stage')).toHaveAttribute('aria-busy', 'false')
const drawn = (page: Page) => page.evaluate(() => window.ringcast.drawnNodes().length)

test.use({ privateServer: true }) // the released sweep is opened from the list

test('one session replays the chosen runs, and the run in Play stays as it is @slow', async ({
  page,
  server,
}) => {
  const heading = page.getByTestId('sweep-run')
  const clock = page.getByTestId('run-clock')
  const seconds = async () => parseFloat(`${await clock.textContent()}`)
  const own = () => page.evaluate(() => [window.ringcast.session, window.ringcast.t, window.ringcast.digest])
  const restarts: { seed: number; protocol: { name: string } }[] = []
  let gate = Promise.resolve()
  await page.route('**/restart', async (route) => {
    restarts.push(route.request().postDataJSON().scenario)
    await gate
    await route.continue()
  })
  await openSession(page, LINE)
  await until(page, () => !window.ringcast.replaying)
  const [before, earlier] = [await own(), await server.sessions()]
  const others = async () => (await server.sessions()).filter((id) => !earlier.includes(id))
  await openSweepPage(page)
  const entries = await page.evaluate(() => history.length)

  await test.step('the worst run is chosen first, without a place in the address or the history', async () => {
    await page.getByRole('button', { name: /^tiny/ }).click()
    await shown(page)
    const dots = await (await page.request.get(`/api/sweeps/${ID}/dots?metric=delivery_ratio`)).json()
    const chosen = dots.run.indexOf(Number(await heading.getAttribute('data-run')))
    expect(dots.value[chosen]).toBe(Math.min(...dots.value))
    await expect(heading).toHaveText(/^Node\s\d\smissed .* delivery ratio was\s[\d.]+\s%\.$/)
    await expect(page.getByTestId('run-engine')).toContainText('its replay may differ')
    await expect.poll(() => drawn(page)).toBeGreaterThanOrEqual(10)
    await expect(page).toHaveURL(`/sweep/${ID}`)
    expect(await page.evaluate(() => history.length)).toBe(entries + 1)
  })

  await test.step('the run opens after the missed publication, which Play replays', async () => {
    const published = Number(/at\s([\d.]+)\ss/.exec(await heading.innerText())?.[1])
    await expect.poll(seconds).toBeGreaterThan(published)
    // The replay soon passes that time again, so the page itself notes the earliest time that it shows.
    const earliest = await page.evaluateHandle(() => {
      const seen = { t: Infinity }
      new MutationObserver(() => {
        const t = parseFloat(`${document.querySelector('[data-testid=run-clock]')?.textContent}`)
        if (t < seen.t) seen.t = t
      }).observe(document.body, { subtree: true, childList: true, characterData: true })
      return seen
    })
    await page.getByRole('toolbar', { name: 'Time' }).getByRole('button', { name: 'Play' }).click()
    await expect.poll(() => earliest.evaluate(({ t }) => t)).toBeLessThanOrEqual(published)
  })

  const session = await others()
  expect(session).toHaveLength(1)

  await test.step('steps during a slow answer skip the runs between, and show no earlier run', async () => {
    let answer = (): void => undefined
    gate = new Promise((resolve) => (answer = resolve))
    restarts.length = 0
    await page.getByTestId('sweep-chart').focus()
    for (const key of ['ArrowRight', 'ArrowRight', 'ArrowLeft', 'ArrowRight', 'ArrowLeft', 'ArrowLeft']) {
      const run = `${await heading.getAttribute('data-run')}`
      await page.keyboard.down(key)
      await expect(heading).not.toHaveAttribute('data-run', run)
      await expect.poll(() => restarts.length).toBe(1)
      expect(await drawn(page)).toBe(0)
      expect(await others()).toEqual(session)
    }
    answer()
    await shown(page)
    const seed = Number(await heading.getAttribute('data-seed'))
    expect(restarts[0]?.seed).not.toBe(seed)
    expect(restarts.slice(1).map((scenario) => scenario.seed)).toEqual([seed])
    expect(await (await page.request.get(`/api/sessions/${session[0]}/scenario`)).json()).toMatchObject({
      seed,
    })
    expect(await others()).toEqual(session)
  })

  await test.step('another metric opens the run at its own moment, from which it can be played', async () => {
    await page.getByTestId('sweep-sentence').getByRole('button', { name: 'delivery ratio' }).click()
    await page
      .getByRole('dialog')
      .getByText(/until the tree is stable/i)
      .first()
      .click()
    await expect(heading).toHaveText(/^Node\s5\s/)
    await expect(page.getByTestId('run-interval')).toBeVisible()
    const t = await seconds()
    expect(t).toBeGreaterThanOrEqual(32)
    await button(page, 'One second back').click()
    await expect.poll(seconds).toBeCloseTo(t - 1)
    await page.getByRole('toolbar', { name: 'Time' }).getByRole('button', { name: 'Play' }).click()
    await expect.poll(seconds).toBeGreaterThan(t - 0.8)
  })

  await test.step('leaving releases the session', async () => {
    await button(page, 'Back to the run').click()
    await expect.poll(() => others()).toEqual([])
    expect(await own()).toEqual(before)
  })

  await test.step('Enter opens the run in Play at the same moment, with its sentence and its digest', async () => {
    await page.goBack()
    await shown(page)
    await expect(clock).toHaveText(/\d/)
    const [sentence, t] = [await heading.innerText(), parseFloat(await clock.innerText())]
    await newRun(page, () => page.getByTestId('sweep-chart').press('Enter'))
    await expect(page.getByTestId('notice')).toContainText(sentence)
    await expect.poll(() => page.evaluate(() => window.ringcast.t)).toBeCloseTo(t, 0)
    await speed(page, 100)
    await page.getByRole('toolbar', { name: 'Time' }).getByRole('button', { name: 'Play' }).click()
    await until(page, () => window.ringcast.verified !== null)
    await button(page, 'Back to the sweep').click()
    await expect(heading).toHaveText(sentence)
    await expect.poll(own).toEqual(before)
  })
})

test('the run of a dot is in sight, and the page scrolls over the chart @long', async ({ page }) => {
  const [chart, stage] = [page.getByTestId('sweep-chart'), page.getByTestId('run-stage')]
  await page.setViewportSize({ width: 1024, height: 768 })
  await page.goto(`/sweep/${ID}#y=hops_per_delivery`)
  await shown(page)
  await expect(stage).toBeInViewport({ ratio: 0.99 })
  await expect(page.getByTestId('run-detail')).toContainText(/^\s*(PSVR|Shen),/)
  await expect(stage).toContainText(/The route to node\s\d/)

  await page.setViewportSize({ width: 390, height: 844 })
  const spare = () => chart.evaluate(({ parentElement: frame }) => frame!.scrollHeight - frame!.clientHeight)
  await expect.poll(spare).toBe(0)
  await chart.hover()
  await page.mouse.wheel(0, 300)
  await expect.poll(() => page.getByRole('main').evaluate((main) => main.scrollTop)).toBeGreaterThan(250)
  await page.getByRole('main').evaluate((main) => main.scrollTo(0, 0))
  const dot = (await chart.locator('svg circle').last().boundingBox())!
  await page.mouse.click(dot.x + dot.width / 2, dot.y + dot.height / 2)
  await expect(stage).toBeInViewport({ ratio: 0.9 })
})

test.describe('a full server', () => {
  test.use({ expectedErrors: [/status of 503/] })

  test('leaves the results of the chosen run, whose miss is explained later @long', async ({ page }) => {
    let isFull = true
    const error = { path: 'sessions', value: '', allowed: '', message: 'all 1 session slots are taken' }
    await page.route('**/api/sessions', (route) =>
      isFull && route.request().postDataJSON().scenario
        ? route.fulfill({ status: 503, headers: { 'Retry-After': '60' }, json: { error } })
        : route.continue(),
    )
    await page.goto(`/sweep/${ID}#run=1`)
    await expect(page.getByTestId('run-problem')).toContainText('session slots are taken')
    await expect(page.getByTestId('sweep-run')).toHaveAttribute('data-run', '1')
    await expect(page.getByText('Rank, best first')).toBeVisible()
    isFull = false
    await button(page, 'Try again').click()
    await newRun(page, () => button(page, 'Why?').click())
    await expect(page.getByTestId('step-marks')).toBeAttached()
    await expect(page.getByRole('list', { name: 'Steps' })).toBeVisible()
    await expect(button(page, 'Back to the sweep')).toBeVisible()
  })
})
