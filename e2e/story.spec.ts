/** Tests the story line, and the marks of the subscribers that missed a publication. */
import { readFileSync } from 'node:fs'
import { checkInBothThemes } from './axe.ts'
import { test } from './fixtures.ts'
import { leaving } from './leaving.ts'
import { clickNode, cutLink, expect, live, openSession, setupPanel, switchOff, watcherOf } from './page.ts'
import { runCommand } from './palette.ts'
import { caughtUp } from './pictures.ts'
import {
  backToNow,
  latestPublication,
  missedMarks,
  sentence,
  status,
  step,
  story,
  undo,
  verdict,
  whyLink,
} from './story.ts'
import { openTimeline, slider, stepTo } from './time.ts'
import { expectUncovered } from './uncovered.ts'

const { scenario } = JSON.parse(
  readFileSync(new URL('../backend/examples/psvr-fig5.json', import.meta.url), 'utf8'),
) as { scenario: object }

const CUT = /^You cut e–c \d\.\d s ago\.\s+Not healed yet\.\s*$/

test('the story line reports a cut link, the missed publication and the healing @slow', async ({ page }) => {
  await openSession(page, scenario)
  await expect(sentence(page)).toHaveText('The run is paused at its start.')
  const map = page.getByRole('application', { name: 'Network', exact: true })
  let place = await map.boundingBox()

  await test.step('a publication that reaches everybody is told, but not read aloud', async () => {
    await stepTo(page, 31)
    await expect(sentence(page)).toHaveText(
      'The publication from node d reached both subscribers with 3 transmissions.',
    )
    await expect(status(page)).toHaveText('All 6 nodes are correct.')
    await expect(whyLink(page)).toHaveText('Its route')
    await expect(page.getByTestId('story-aloud')).not.toContainText('reached')
  })

  await test.step('the cut, the step and the miss have their places, whatever is selected', async () => {
    await cutLink(page, ['e', 'c'])
    await expect(status(page)).toContainText('Nodes e and c have not noticed the cut yet.')
    await expect(step(page)).toContainText('Step 1 of 4: Update the neighbours')
    place = await map.boundingBox()
    await stepTo(page, 34)
    await expect(latestPublication(page)).toContainText('1 of 2 reachable subscribers missed the latest')
    await expect(latestPublication(page)).toContainText(/Node a missed it\. .*\bc\b/)
    await expect(sentence(page)).toHaveText(CUT)
    await expect(page.getByTestId('story-aloud')).toContainText(/You cut e–c.*missed the latest/)
    await clickNode(page, 'b')
    await expect(sentence(page)).toHaveText(CUT)
    await page.mouse.move(0, 0) // a preview of b would replace the mark of the miss
    await page.keyboard.press('Escape')
    expect(await map.boundingBox(), 'the map stays in place').toEqual(place)
    await expect(missedMarks(page)).toHaveAccessibleName('Node a missed · Why?')
    await checkInBothThemes(page, 'the story line')
    await expectUncovered(page, 'the story line')
  })

  await test.step('the mark opens the explanation', async () => {
    await missedMarks(page).click()
    await expect(page.getByTestId('why')).toContainText(
      /a missed the publication .*the link e–c failed.*You cut e–c/,
    )
    await page.keyboard.press('Escape')
    await expect(sentence(page)).toHaveText(CUT)
  })

  await test.step('only the owner is told "You cut", also after a reload', async () => {
    const watcher = await watcherOf(page)
    await expect(sentence(watcher)).toHaveText(/^The link e–c failed \d\.\d s ago/)
    await expect(story(watcher).getByRole('button', { name: 'Undo' })).toHaveCount(0)
    await watcher.close()
    await page.reload()
    await live(page)
    await expect(sentence(page)).toHaveText(CUT)
  })

  await test.step('before the miss, nobody is marked', async () => {
    await runCommand(page, '10 s back')
    await expect(page.getByTestId('moment')).toContainText('10.0 s in the past')
    await expect(sentence(page)).not.toContainText('cut')
    await expect(missedMarks(page)).toHaveCount(0)
    await backToNow(page)
    await expect(missedMarks(page)).toHaveCount(1)
  })

  await test.step('a notice takes the second line until it is dismissed', async () => {
    await page.mouse.move(0, 0)
    await page.keyboard.press('Shift+U')
    const notice = page.getByTestId('notice')
    await expect(notice).toContainText('Nothing was redone.')
    await expect(sentence(page)).toHaveText(CUT)
    expect(await map.boundingBox(), 'the map stays in place').toEqual(place)
    await notice.getByRole('button', { name: 'Dismiss' }).click()
    await expect(status(page)).toBeVisible()
  })

  await test.step('the healing is told, and undo takes the whole story back', async () => {
    await stepTo(page, 59)
    await expect(sentence(page)).toHaveText(/^You cut e–c 2\d\.\d s ago\.\s+Healed in 2\d\.\d s\.\s*$/)
    await expect(latestPublication(page)).toContainText('were missed, the last 9.0 s after the fault.')
    expect(await map.boundingBox(), 'the map stays in place').toEqual(place)
    await expect(status(page)).toContainText('The tree now uses the link c–d.')
    await undo(page)
    await expect(sentence(page)).toContainText('reached both subscribers')
    await expect(page.getByTestId('story-aloud')).not.toContainText(/cut|missed/)
    await expect(missedMarks(page)).toHaveCount(0)
  })
})

const LOSSY = {
  version: 1,
  topology: { kind: 'ring', n: 4 },
  protocol: { name: 'flooding' },
  protocol_defaults: 'declared', // the automatic timeout is too long for a relapse
  radio: { kind: 'ideal', loss: 0.3 },
  events: [{ t: 21, do: 'fail-node', node: '2' }],
  duration_s: 100,
}

test('a healing time becomes final and outlasts a relapse, also after rewinding @long', async ({ page }) => {
  const lane = page.getByTestId('stabilised')
  await openSession(page, LOSSY)
  await stepTo(page, 25)
  await openTimeline(page)
  await expect(sentence(page)).toContainText(/2 .* 4\.0 s .* 3\.0 s \(unless errors return\)\./s)
  await expect(lane).toHaveText('3.0 s, not final')
  await stepTo(page, 29)
  await expect(verdict(page, 'correct')).toContainText('3.0 s')
  await expect(sentence(page)).not.toContainText('unless')
  await stepTo(page, 33)
  await expect(status(page)).toContainText(/1st .* 3\.0 s/)
  await expect(status(page)).toBeVisible()
  await expect(page.getByTestId('repair')).toContainText('1 relapse')
  await expect(verdict(page, 'wrong')).toContainText(/(0\.\d|1\.0) s/)
  await stepTo(page, 37)
  await expect(story(page)).toHaveAttribute('data-phase', 'legitimate')
  await expect(lane).toHaveText('3.0 s, 3 rounds')

  await caughtUp(page) // the scale grows with the drawn time
  const x = await page.evaluate(() => window.ringcast.timeX(33.7))
  const { y, height } = (await slider(page).boundingBox())!
  await page.mouse.click(x!, y + height / 2)
  await expect(page.getByTestId('moment')).toContainText('in the past')
  await expect(story(page)).toHaveAttribute('data-phase', 'relapse')
  await expect(sentence(page)).toContainText(/2 .* 1[23]\.\d s/)
  await expect(page.getByTestId('repair')).not.toContainText(/\bnow\b/)
})

test('after an unsubscription, the story counts the old entries and their cost, beside the timers @long', async ({
  page,
}) => {
  const chart = page.getByTestId('repair')
  await page.setViewportSize({ width: 1366, height: 650 })
  await openSession(page, leaving([45.5, 58]))
  await stepTo(page, 49)
  await expect(story(page)).toHaveAttribute('data-command', 'unsubscribe')
  await expect(step(page)).toContainText(/14 .* P: p15 to p28/)
  await expect(latestPublication(page)).toContainText(/3 of its 9 /)
  await expect(story(page).locator('[data-clamped]')).toHaveCount(0)
  await expect(chart.getByTestId('total')).toHaveText([/^4\.0 s/])
  await expect(chart.getByTestId('timers')).toHaveText([/ 4 s/, / 12 s/, / 1 s/])
  await checkInBothThemes(page, 'the story of an unsubscription')
  await expectUncovered(page, 'the story of an unsubscription')

  await stepTo(page, 61)
  await expect(step(page)).toHaveAttribute('data-sign', 'ok')
  const took = (await chart.getByTestId('total').innerText()).trim()
  await expect(verdict(page, 'correct')).toContainText(took)
  await expect(chart.getByTestId('transmissions')).toContainText(/9\D+3\D+6\D+0/)
  await chart.getByTestId('timers').nth(1).click()
  await expect(setupPanel(page).locator(':focus')).toHaveValue('12')
})

test('after an undo and a reload, the story line still knows who gave each command @long', async ({
  page,
}) => {
  await openSession(page, { ...scenario, events: [] })
  for (const id of ['a', 'b', 'd']) {
    await switchOff(page, id)
    await page.keyboard.press('Escape')
  }
  await expect(sentence(page)).toContainText(/^You .* 3 nodes/)
  await undo(page)
  const told = /^You .* a and b/
  await expect(sentence(page)).toContainText(told)
  await page.reload()
  await live(page)
  await expect(sentence(page)).toContainText(told)
})
