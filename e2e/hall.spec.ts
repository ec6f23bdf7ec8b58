/** A lecturer and a class: questions to everybody, and hidden faults. */
import type { Locator, Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { clickNode, expect, grown, live, newRun, node, openMesh, until, watcherOf } from './page.ts'
import { openForm } from './palette.ts'
import { openLesson } from './setup.ts'
import { status, story } from './story.ts'

const poll = (page: Page): Locator => page.getByRole('complementary', { name: 'Question for the audience' })

test('the hall chooses a link, and the presenter cuts it @slow', async ({ page }) => {
  await openMesh(page)
  const student = await watcherOf(page)
  await student.setViewportSize({ width: 390, height: 844 })
  await page.keyboard.press('a')
  await poll(page).getByRole('textbox').fill('<img src=x> Which link?')
  await page.keyboard.press('Enter')
  await expect(poll(student).getByRole('heading')).toHaveText('<img src=x> Which link?')
  await expect(student.getByRole('button', { name: 'Share' })).toBeInViewport({ ratio: 1 })
  await clickNode(student, 'G')
  const link = await poll(student).getByRole('button').first().innerText()
  await poll(student).getByRole('button', { name: link }).click()
  await expect(poll(page)).toContainText('1 of 1 have answered')
  await student.reload()
  await expect(poll(student)).toContainText(`Your answer: ${link}`)

  await page.getByRole('button', { name: 'Show the answers' }).click()
  for (const each of [page, student]) {
    await expect(poll(each).getByRole('listitem')).toHaveText([/G.* 1\s*$/])
    await expect(each.getByTestId('heat-map').locator('path')).toHaveAttribute('d', /^M.+L.+Z$/)
  }
  await page.getByRole('button', { name: 'Run it: cut' }).click()
  await until(student, () => window.ringcast.playing && window.ringcast.commands.includes('fail-link'))
  await expect(poll(student)).toBeHidden()
})

test('the class comes along into a lesson, and predicts @slow', async ({ page }) => {
  await openMesh(page)
  const student = await watcherOf(page)
  await expect(page.getByText('1 following your map')).toBeVisible()
  await newRun(page, async () => void (await openLesson(page, 'Healing from garbage')))
  await page.getByRole('button', { name: 'Ask the audience' }).click()
  await student.getByRole('button', { name: 'about 15 seconds' }).click()
  await expect(poll(page)).toContainText('1 of 1 have answered')
  await page.getByRole('button', { name: 'Show the answers' }).click()
  await expect(poll(page).getByRole('listitem').locator('b')).toHaveText(['0', '1', '0'])
  await page.getByRole('button', { name: 'Run it' }).click()
  await expect(page.getByRole('button', { name: 'Next', exact: true })).toBeVisible({ timeout: 30_000 })
})

test('a student finds the fault that a link hides @slow', async ({ page, context }) => {
  await openMesh(page)
  await grown(page)
  await clickNode(page, 'G')
  await openForm(page, 'Hide a fault')
  await page.getByRole('button', { name: 'A node is silent' }).click()
  await expect(status(page)).toContainText('hidden until the fault is found')
  await expect(story(page)).not.toContainText(/node G|Healing|isolated|partitions/i)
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
  await expect(bar).toContainText('Found with 2 guesses. G had failed.')
  await until(student, () => window.ringcast.node('G')?.alive === false)
})
