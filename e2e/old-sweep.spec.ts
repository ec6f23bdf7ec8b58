/** Tests opening a sweep that version 2.0.1 ran on a server of this version. */
import { test } from './fixtures.ts'
import { expect, live } from './page.ts'
import { RELEASED_SWEEP as ID } from './server.ts'
import { measureBy } from './setup.ts'

test.describe('a newcomer', () => {
  test.use({ newcomer: true })

  test('who opens a run of a sweep gets that run, and no introduction @long', async ({ page }) => {
    const examples: string[] = []
    page.on('request', (request) => {
      if (request.postData()?.includes('psvr-ring')) examples.push(request.url())
    })
    await page.goto('/sweep')
    await expect(page.getByRole('button', { name: 'Ask about the first example' })).toBeVisible()
    await page.goto(`/sweep/${ID}#run=0`)
    await page.getByRole('button', { name: 'Open in Play' }).click()
    await live(page)
    await expect(page.getByRole('button', { name: 'Skip introduction' })).toBeHidden()
    expect(examples, 'the sweep page starts no example').toEqual([])
  })
})

test('an old sweep names its engine, shows runs that did not heal, and is run again @slow', async ({
  page,
  ownServer,
}) => {
  await ownServer.addReleasedSweep()
  await ownServer.up()
  await page.clock.install()
  await page.goto(`${ownServer.url}/sweep/${ID}`)
  const note = page.getByTestId('other-engine')
  await expect(note).toContainText('from engine 2.0.1 or older')
  const flaws = page.getByText('old definition of the delivery ratio')
  await expect(flaws).toBeHidden()
  await page.getByText('Some metrics have an old definition').click()
  await expect(flaws).toBeVisible()
  await expect(flaws, 'each warning has its own paragraph').not.toContainText('of the healing times')
  await page.getByText('Some metrics have an old definition').click()
  await expect(page.getByTestId('sweep-chart')).toHaveAttribute('data-dots', '6')
  await expect(page.getByRole('heading', { name: /provisional: 3 seeds$/ }), 'without a goal').toBeVisible()

  await test.step('the warning about 127.0.0.1 waits until somebody copies the link', async () => {
    await page.getByRole('button', { name: 'Export' }).click()
    const copy = page.getByRole('button', { name: 'Copy: Link to this sweep' })
    await expect(copy).toBeVisible()
    await expect(page.getByText('Only this computer')).toBeHidden()
    await copy.click()
    await expect(page.getByText('Only this computer')).toBeVisible()
    await page.keyboard.press('Escape')
  })

  await test.step('a change of the question is offered as new runs, and can be discarded', async () => {
    const sentence = page.getByTestId('sweep-sentence')
    const question =
      /^Compare 2 protocols\s*by delivery ratio\s*after 2 faults\s*in .+ of 10 nodes\s*with 3 seeds\s*$/
    const start = page.getByTestId('sweep-start')
    await expect(sentence).toHaveText(question)
    await expect(start).toBeHidden()
    await measureBy(page, 'delivery ratio', 'Bytes sent')
    await expect(start).toHaveText('Run 6 runs')
    await sentence.getByRole('button', { name: '3 seeds' }).click()
    await page.getByRole('spinbutton', { name: 'Seeds' }).fill('5')
    await page.keyboard.press('Enter')
    await expect(start).toHaveText('Run 10 runs')
    await page.getByRole('button', { name: 'Discard changes' }).click()
    await expect(sentence).toHaveText(question)
    await expect(start).toBeHidden()
  })

  await test.step('a relative chart pairs the seeds, stays after a reload, and opens its runs', async () => {
    const dots = await page.request.get(`${ownServer.url}/api/sweeps/${ID}/dots?metric=delivery_ratio`)
    const { value } = (await dots.json()) as { value: number[] }
    // The runs 0 to 2 are PSVR's, and the runs 3 to 5 are Shen's with the same seeds.
    const sumFrom = (k: number) => value[k]! + value[k + 1]! + value[k + 2]!
    const gain = (100 * sumFrom(0)) / sumFrom(3) - 100
    const relateTo = async (name: RegExp) => {
      await page.getByRole('button', { name: 'Options' }).click()
      const menu = page.getByRole('combobox', { name: 'relative to' })
      await menu.selectOption({ label: await menu.getByRole('option', { name }).innerText() })
      await page.keyboard.press('Escape')
    }
    await relateTo(/^Shen/)
    await expect(page).toHaveURL(/#relative\.protocol=shen$/)
    await page.reload()
    const [finding, chart] = [page.getByTestId('finding'), page.getByTestId('sweep-chart')]
    await expect(finding).toContainText(/^Delivery ratio relative to Shen.*: PSVR is at/)
    const shown = /is at\s([−+]?[\d.]+)/.exec(await finding.innerText())?.[1] ?? ''
    expect(Number(shown.replace('−', '-'))).toBeCloseTo(gain, 1)
    await expect(chart).toContainText('Delivery ratio relative to Shen')
    await expect(chart).toHaveAttribute('data-dots', '6')
    // The selected run is the worst pair's, and its pane gives the run's own value.
    await expect(page.getByTestId('run-detail')).toContainText('PSVR')
    await expect(page.getByTestId('sweep-run')).toContainText(/delivery ratio was\s[\d.]+\s%/)
    await relateTo(/^none$/)
    await expect(page).toHaveURL(`${ownServer.url}/sweep/${ID}`)
  })

  await measureBy(page, 'delivery ratio', /^Time until the pub/)
  await expect(page.getByTestId('finding')).toContainText('only Shen')
  await page.getByRole('button', { name: 'Table', exact: true }).click()
  await page.getByRole('button', { name: '3 did not heal' }).click()
  await expect(page.getByTestId('sweep-run')).toHaveAttribute('data-run', '0')
  await page.getByRole('button', { name: 'Open in Play' }).click()
  await expect(page.getByRole('main', { name: 'Sweep' })).toBeHidden()
  await page.getByText('Engine 2.0.1 or older measured this dot').waitFor()
  await live(page)

  // A notice that went away by itself would be gone after this.
  await page.clock.fastForward('01:00')
  await page.getByRole('button', { name: 'Back to the sweep' }).click()
  await note.getByRole('button', { name: 'Run again' }).click()
  await expect(page).toHaveURL(new RegExp(`/sweep/${ID}-`))
  await expect(page.getByTestId('sweep-done')).toHaveText('0 of 6 runs')
  await expect(note).toBeHidden()
})
