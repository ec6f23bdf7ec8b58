/** Tests a presenter with an audience: polls, lessons and hidden faults. */
import type { Locator, Page } from '@playwright/test'
import type { Lesson } from '../frontend/src/wire/messages.gen.ts'
import { test } from './fixtures.ts'
import {
  MESH,
  card,
  clickNode,
  expect,
  grown,
  live,
  newRun,
  node,
  openMesh,
  openSession,
  until,
  watcherOf,
} from './page.ts'
import { goTo, goToStep, openLesson } from './setup.ts'
import { choosePane, expectPane } from './stage.ts'
import { status, story } from './story.ts'

const PROJECTORS = [
  [1280, 720],
  [1280, 800],
  [1366, 650],
  [1024, 768],
] as const

const poll = (page: Page): Locator => page.getByRole('region', { name: 'Question for the audience' })

/** Returns the vertical extent of the nodes in a picture, and their radius, in px. */
async function drawnIn(page: Page, name: string) {
  const nodes = (await page.evaluate(() => window.ringcast.drawnNodes())).filter(
    ({ picture }) => picture === name,
  )
  const [top, bottom] = [
    Math.min(...nodes.map(({ y, r }) => y - r)),
    Math.max(...nodes.map(({ y, r }) => y + r)),
  ]
  return { top, bottom, height: bottom - top, radius: nodes[0]?.r ?? 0 }
}

test('the audience votes for a link, and the presenter cuts it @long', async ({ page }) => {
  await openMesh(page)
  const student = await watcherOf(page)
  await student.setViewportSize({ width: 390, height: 844 })
  await page.keyboard.press('a')
  await page
    .getByRole('dialog', { name: 'Ask the audience' })
    .getByRole('textbox')
    .fill('<img src=x> Which link?')
  await page.keyboard.press('Enter')
  await expect(poll(student).getByRole('heading')).toHaveText('<img src=x> Which link?')
  await expect(student.getByRole('button', { name: 'Share' })).toBeInViewport({ ratio: 1 })
  await clickNode(student, 'G')
  const link = (await poll(student).locator('label').first().innerText()).trim()
  await poll(student).getByRole('radio', { name: link }).check()
  await expect(poll(page)).toContainText('1 of 1 have answered')
  await student.reload()
  await expect(poll(student)).toContainText(`Your answer: ${link}`)

  await page.getByRole('button', { name: 'Show the answers' }).click()
  for (const each of [page, student]) {
    await expect(poll(each).locator('label')).toHaveText([/G.* 1 vote\s*$/])
    await expect(each.getByTestId('heat-map').locator('path')).toHaveAttribute('d', /^M.+L.+Z$/)
  }
  await page.getByRole('button', { name: 'Run it: cut' }).click()
  await until(student, () => window.ringcast.playing && window.ringcast.commands.includes('fail-link'))
  await expect(poll(student)).toBeHidden()
})

test('a lecturer gives a lesson with a clicker, and the phones follow and vote @slow', async ({ page }) => {
  const { steps } = (await (await page.request.get('/api/lessons/why-a-ring')).json()) as Lesson
  const title = (of: Page, step: number): Locator =>
    of.getByRole('heading', { name: steps[step]!.title, exact: true })
  const { options } = steps[0]!.prediction!
  const right = steps[0]!.prediction!.right!
  const wrong = (right + 1) % options.length
  await page.setViewportSize({ width: 1024, height: 768 })
  await openSession(page, MESH)
  const student = await watcherOf(page)
  await student.setViewportSize({ width: 390, height: 844 })
  await expect(page.getByText('1 following your map')).toBeVisible()
  await newRun(page, async () => void (await openLesson(page, 'Why a ring?')))
  await expect(title(student, 0)).toBeVisible()
  await expect(story(student)).toBeHidden()

  await page.getByRole('button', { name: 'Present' }).click()
  const bar = page.getByRole('toolbar', { name: 'Present' })
  await expect(bar.getByRole('button', { name: 'Invite 1 watching' })).toBeVisible()
  await expect(bar.getByRole('button', { name: 'Next' })).toBeEnabled()
  // An answer that is chosen before the question is asked counts, and can still be changed.
  await student.getByRole('radio').nth(right).check()
  await bar.getByRole('button', { name: 'Ask', exact: true }).click()
  await page.getByRole('button', { name: /^Ask: / }).click()
  await expect(poll(page)).toContainText('1 of 1 have answered')
  await expect(poll(student).getByRole('radio').nth(right)).toBeChecked()
  await poll(student).getByRole('radio').nth(wrong).check()
  await expect(title(page, 0)).toBeVisible()
  await expect(page.getByTestId('votes'), 'the votes are secret so far').toHaveCount(0)

  await page.keyboard.press('PageDown')
  for (const each of [page, student]) {
    await expect(each.getByTestId('votes')).toHaveText(
      options.map((_, i) => (i === wrong ? '1 vote' : '0 votes')),
    )
    await expect(poll(each)).not.toContainText('the right answer')
  }
  await expect(poll(student).getByRole('status')).toBeInViewport({ ratio: 1 })
  await page.keyboard.press('ArrowRight')
  for (const each of [page, student])
    await expect(poll(each).locator('label').nth(right)).toContainText('the right answer', {
      timeout: 30_000,
    })
  await expect(bar).toContainText('Paused')

  // Back hides the answer again, also in the first step.
  const result = (of: Page): Locator => of.getByText(/^Flooding needs/)
  await page.keyboard.press('PageUp')
  for (const each of [page, student]) await expect(result(each)).toBeHidden()
  await expect(bar.getByRole('button', { name: 'Back' })).toBeDisabled()
  await expect(bar.getByRole('button', { name: 'Next' })).toBeEnabled()
  await page.keyboard.press('PageDown')
  for (const each of [page, student]) await expect(result(each)).toBeVisible({ timeout: 30_000 })
  await expect(bar).toContainText('Paused')

  // The lecturer's own question follows the step's result.
  await bar.getByRole('button', { name: 'Ask', exact: true }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Ask', exact: true }).click()
  await expect(student.getByRole('group', { name: 'Step 1' })).toContainText(
    /Flooding needs.*Which link would you cut\?/s,
  )
  await page.getByRole('button', { name: 'Close the question' }).click()
  await expect(poll(page)).toBeHidden()

  // The second step has another protocol, and so another run.
  await newRun(page, () => page.keyboard.press('PageDown'))
  await expect(title(student, 1)).toBeVisible()
  await expect(poll(student)).toBeHidden()
  const ring = page.getByRole('application', { name: 'Virtual ring' })
  await expect
    .poll(() => ring.evaluate((one) => Math.min(one.clientWidth, one.clientHeight)))
    .toBeGreaterThan(560)
  await choosePane(page, 'network')
  await expectPane(page, 'network')
  await clickNode(page, 'K')
  await expect(card(student)).toHaveAccessibleName('Node K')
  await choosePane(page, 'overlay')
  await student.reload()
  await expect(title(student, 1), 'a late joiner gets the view').toBeVisible()
  await expectPane(student, 'overlay')
  await expect(card(student)).toHaveAccessibleName('Node K')

  await page.keyboard.press('PageUp')
  await expect(title(student, 0)).toBeVisible()

  await test.step('both pictures are legible on the projector and on the phone', async () => {
    await newRun(page, () => goToStep(page, 3))
    await expect(title(student, 2)).toBeVisible()
    await expect.poll(async () => (await drawnIn(page, 'overlay')).height).toBeGreaterThan(415)
    expect((await drawnIn(page, 'overlay')).radius).toBeGreaterThan(13)
    // Nodes of this size have their names inside.
    for (const picture of ['network', 'overlay'])
      await expect.poll(async () => (await drawnIn(student, picture)).radius).toBeGreaterThanOrEqual(9)
    expect((await drawnIn(student, 'network')).bottom).toBeLessThan((await drawnIn(student, 'overlay')).top)
  })

  // A clicker does not leave the lesson.
  await goToStep(page, steps.length)
  await expect(bar.getByRole('button', { name: 'Next lesson' })).toBeEnabled()
  await page.keyboard.press('PageDown')
  await page.keyboard.press('q')
  const invitation = page.getByRole('dialog', { name: 'QR code' })
  await expect(invitation.getByRole('textbox')).toHaveValue(/^http/)
  await expect(invitation.getByRole('button', { name: /^Copy/ })).toBeVisible()
  await invitation.getByRole('button', { name: 'Close' }).click()
  await expect(title(page, steps.length - 1)).toBeVisible()
  await bar.getByRole('button', { name: 'Exit' }).click()
  await goTo(page, 'Play')
  await expect(title(student, steps.length - 1)).toBeHidden()
  await expect(story(student)).toBeVisible()
})

test('a poll with its votes fits the projector, and leaves the pictures their room @long', async ({
  page,
}) => {
  // A window in full screen cannot be resized.
  await page.addInitScript(() => void (Element.prototype.requestFullscreen = () => Promise.resolve()))
  const button = (name: string | RegExp): Locator => page.getByRole('button', { name, exact: true })
  async function expectFit(): Promise<void> {
    await button('Show the answers').click()
    await expect(page.getByTestId('votes').first()).toBeAttached()
    for (const [width, height] of PROJECTORS) {
      await page.setViewportSize({ width, height })
      await expect(poll(page)).toBeInViewport({ ratio: 0.99 })
      const [votes, map] = [
        (await poll(page).boundingBox())!,
        (await page.getByRole('application').first().boundingBox())!,
      ]
      expect(votes.x + votes.width <= map.x || votes.y + votes.height <= map.y).toBe(true)
      expect(map.height, `at ${width}×${height}`).toBeGreaterThan(0.33 * height)
    }
  }
  await page.goto('/#lesson.leases.4')
  await live(page)
  await button('Present').click()
  await button('Ask').click()
  await button(/^Ask: /).click()
  await expectFit()

  await test.step('the most options, above both pictures', async () => {
    await button('Exit').click()
    await goTo(page, 'Play')
    await button('Present').click()
    await button('Ask').click()
    await button('A choice').click()
    const options = Array.from(
      { length: 8 },
      (_, k) => `${k}: the publication reaches only the nearest subscribers`,
    )
    await page.getByRole('textbox', { name: /choices/ }).fill(options.join('\n'))
    await page.getByRole('dialog').getByRole('button', { name: 'Ask', exact: true }).click()
    await expectFit()
  })
})

test('a student finds the hidden fault in a shared run @slow', async ({ page, context }) => {
  await openMesh(page)
  await grown(page)
  await clickNode(page, 'G')
  await page.keyboard.press('a')
  await page.getByRole('button', { name: 'Hide a fault' }).click()
  await page.getByRole('button', { name: 'A node is silent' }).click()
  await expect(status(page)).toContainText('hidden until the fault is found')
  await expect(story(page)).not.toContainText(/node G|Heal|Step \d|isolated|partitions/i)
  await page.getByRole('button', { name: 'Share' }).click()

  const student = await context.newPage()
  await student.goto(await page.getByTestId('share-url').inputValue())
  await live(student)
  const bar = student.getByRole('region', { name: 'Hidden fault' })
  await expect(bar).toContainText('Find the hidden fault', { timeout: 30_000 })
  await clickNode(student, 'G')
  await bar.getByRole('combobox').selectOption({ index: 1 })
  await bar.getByRole('button', { name: 'Guess' }).click()
  await expect(bar).toContainText('but close')
  expect(await node(student, 'G')).toMatchObject({ alive: true, wrong: false })
  await bar.getByRole('combobox').selectOption('Node G')
  await bar.getByRole('button', { name: 'Guess' }).click()
  await expect(bar).toContainText('Found with 2 guesses. Node G had failed.')
  await until(student, () => window.ringcast.node('G')?.alive === false)
})
