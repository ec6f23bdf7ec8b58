/** Tests that a panel which a viewer has opened never keeps the viewer from following a lesson or voting. */
import type { Locator, Page } from '@playwright/test'
import type { Lesson } from '../frontend/src/wire/messages.gen.ts'
import { test } from './fixtures.ts'
import { LESSONS } from './lessons.ts'
import { expect, live, openSession, watcherOf } from './page.ts'
import { textsOf } from './pictures.ts'
import { lettersOf } from './saved.ts'
import { goToStep } from './setup.ts'

const modal = (page: Page): Locator => page.locator('dialog:modal')

/** Opens a panel of the story if the step shows one, or else the palette. Returns whether it was the story's. */
async function openPanel(page: Page): Promise<boolean> {
  const more = page.getByTestId('story').locator('button[aria-haspopup=dialog]:visible').first()
  // The story's words change by themselves, and its button may go with them.
  const hasMore = await more.dispatchEvent('click', {}, { timeout: 300 }).then(
    () => true,
    () => false,
  )
  if (!hasMore) {
    await page.keyboard.press('/')
    await expect(modal(page)).toBeVisible()
  }
  return hasMore
}

/** What the ring writes after those steps of the lesson on leases whose text describes it, by the step's index. */
const DESCRIBED: Record<number, RegExp[]> = {
  1: [/aatp3/, /candidate:batp7/, /r’sentryatp0/, /staleat4s/, /p9/],
  2: [/batp7/, /r’sentryatp0/, /p5/],
}

test.use({ reducedMotion: 'reduce', hasTouch: true })

for (const name of LESSONS)
  test(
    `a phone with an open panel follows every step of the lesson ${name}, and votes`,
    { tag: name === 'leases' ? '@slow' : '@long' },
    async ({ page }) => {
      test.setTimeout(300_000)
      const { steps, challenge } = (await (await page.request.get(`/api/lessons/${name}`)).json()) as Lesson
      await page.goto(`/#lesson.${name}`)
      await live(page)
      const student = await watcherOf(page)
      await student.setViewportSize({ width: 390, height: 700 })
      const lesson = page.getByRole('complementary', { name: 'Lessons' })
      const next = lesson.getByRole('button', { name: 'Next', exact: true })
      const follows = (k: number) =>
        expect(student.getByRole('heading', { name: steps[k]!.title, exact: true })).toBeVisible({
          timeout: 30_000,
        })
      const panels: boolean[] = []
      /** The palette stays open at a new step, so the student closes it. Any other panel must have closed by itself. */
      async function expectUsable(): Promise<void> {
        if (panels.at(-1) === false && (await modal(student).isVisible()))
          await student.keyboard.press('Escape')
        await expect(modal(student)).toHaveCount(0)
      }

      for (const [k, { start, end, prediction }] of steps.slice(0, -1).entries()) {
        await follows(k)
        await expectUsable()
        if (prediction) {
          panels.push(await openPanel(student))
          await lesson.getByRole('button', { name: 'Ask the audience' }).click()
          const poll = student.getByRole('region', { name: 'Question for the audience' })
          await expect(poll).toBeVisible()
          await expect(modal(student)).toHaveCount(0)
          await poll.getByRole('radio').first().check()
          await expect(lesson).toContainText('1 of 1 have answered')
        }
        if (end > start) {
          await lesson.getByRole('button', { name: 'Run it' }).click()
          const faster = lesson.getByRole('button', { name: 'Faster' })
          await expect(faster.or(next)).toBeVisible()
          await faster.click({ timeout: 1_000 }).catch(() => undefined)
          await expect(next).toBeVisible({ timeout: 60_000 })
        }
        for (const words of (name === 'leases' && DESCRIBED[k]) || [])
          await expect
            .poll(async () => lettersOf((await textsOf(student, 'overlay')).join('')))
            .toMatch(words)
        panels.push(await openPanel(student))
        await next.click()
      }
      await follows(steps.length - 1)
      await expectUsable()
      await lesson.getByRole('button', { name: 'Show a solution' }).click()
      await expect(
        student.getByText(`has solved the challenge with ${challenge?.best.text}.`),
      ).toBeInViewport({
        timeout: 90_000,
      })
      if (name !== 'leases') return

      await test.step('a dialog closes when something around it is hidden', async () => {
        expect(panels, 'the story has offered a panel').toContain(true)
        await goToStep(page, 4)
        await follows(3)
        await student.keyboard.press('/')
        await modal(student).evaluate((dialog) => void (dialog.parentElement!.style.display = 'none'))
        await expect(modal(student)).toHaveCount(0)
      })
    },
  )

test('a new poll comes before everything that a phone’s menu and header open @slow', async ({ page }) => {
  await openSession(page, {
    version: 1,
    topology: { kind: 'line', n: 3 },
    protocol: { name: 'psvr' },
    duration_s: 60,
  })
  const student = await watcherOf(page)
  await student.setViewportSize({ width: 390, height: 700 })
  const poll = student.getByRole('region', { name: 'Question for the audience' })
  const header = student.getByRole('banner')
  const menu = student.getByRole('dialog', { name: 'Menu' })

  /** Asks a question after the student has opened something, and lets the student answer it by touch and by keys. */
  const expectPollAfter = (name: string, open: () => Promise<unknown>): Promise<void> =>
    test.step(name, async () => {
      await open()
      await page.keyboard.press('a')
      const form = page.getByRole('dialog', { name: 'Ask the audience' })
      await form.getByRole('button', { name: 'A choice' }).click()
      await form.getByRole('button', { name: 'Ask', exact: true }).click()
      await expect(poll.getByRole('heading')).toBeInViewport({ ratio: 1 })
      await expect(student.getByRole('dialog')).toHaveCount(0)
      await expect(student.locator('.pictures [data-picture]').first()).toBeInViewport()
      await poll.getByRole('radio', { name: 'Yes' }).tap()
      await expect(poll).toContainText('Your answer: Yes')
      await student.keyboard.press('Tab') // In Present, the arrow keys belong to a clicker until then.
      await poll.getByRole('radio', { name: 'Yes' }).press('ArrowDown')
      await expect(poll).toContainText('Your answer: No')
      await page.getByRole('button', { name: 'Close the question' }).click()
      await expect(poll).toBeHidden()
      await student.keyboard.press('Escape') // leaves Present
    })
  async function choose(name: string): Promise<void> {
    await header.getByRole('button', { name: 'Menu' }).tap()
    await menu.getByText(name, { exact: true }).tap()
  }

  let entries: string[] = []
  await expectPollAfter('the menu', async () => {
    await header.getByRole('button', { name: 'Menu' }).tap()
    await expect(menu).toContainText('Set up a run')
    entries = await menu.locator('button').allInnerTexts()
  })
  for (const entry of entries) await expectPollAfter(entry, () => choose(entry.trim()))
  for (const button of await header.locator('[aria-haspopup=dialog]:visible').all())
    await expectPollAfter((await button.getAttribute('aria-label')) ?? 'a button of the header', async () => {
      await button.tap()
      await expect(student.getByRole('dialog')).toBeVisible()
    })
  await expectPollAfter('the editor for networks, which is modal', async () => {
    await choose('Set up a run')
    await student.getByText('New network', { exact: true }).tap()
    await expect(modal(student)).toBeVisible()
  })
})
