/** Tests completing the lessons as a student would, with one wrong prediction and a solved challenge. */
import type { Locator } from '@playwright/test'
import { test } from './fixtures.ts'
import { LESSONS } from './lessons.ts'
import type { Lesson } from '../frontend/src/wire/messages.gen.ts'
import {
  MESH,
  clickNode,
  expect,
  live,
  menuItem,
  newRun,
  node,
  openSession,
  rested,
  speed,
  switchOff,
  until,
} from './page.ts'
import { goToStep, openLearn, openLesson } from './setup.ts'
import { story } from './story.ts'
import { slider, timeButton } from './time.ts'
import { visibleControls } from './uncovered.ts'

const ARROW_STEP_PX = 20

/** Runs the lesson's step to its end, and presses Faster unless the step is already over. */
async function run(panel: Locator): Promise<void> {
  await panel.getByRole('button', { name: 'Run it' }).click()
  const faster = panel.getByRole('button', { name: 'Faster' })
  const next = panel.getByRole('button', { name: 'Next', exact: true })
  await expect(faster.or(next)).toBeVisible()
  await faster.click({ timeout: 1_000 }).catch(() => undefined)
  await expect(next).toBeVisible({ timeout: 60_000 })
}

test.describe('lessons', () => {
  test.setTimeout(300_000)

  for (const name of LESSONS)
    test(
      `the lesson ${name} can be completed, and its solution solves the challenge`,
      // The other lessons repeat the same steps with other data.
      { tag: name === 'publish-subscribe' ? ['@slow', '@static'] : '@long' },
      async ({ page }) => {
        const { steps, challenge } = (await (await page.request.get(`/api/lessons/${name}`)).json()) as Lesson
        await page.goto(`/#lesson.${name}`)
        const panel = page.getByRole('complementary', { name: 'Lessons' })
        let guesses = 0
        for (const { title, start, end, prediction, after } of steps.slice(0, -1)) {
          await expect(panel.getByRole('heading', { name: title, exact: true })).toBeVisible({
            timeout: 120_000, // a page without a server starts Python first
          })
          if (prediction) {
            // The first one is wrong.
            const guess = (prediction.right! + (guesses++ ? 0 : 1)) % prediction.options.length
            await panel.getByRole('radio').nth(guess).check()
          }
          if (end > start) await run(panel)
          if (prediction)
            await expect(panel.getByTestId('prediction')).toContainText(
              guesses > 1 ? 'You were right' : 'Not quite',
            )
          for (const text of after)
            await expect(panel.getByText(text.replace(/\*\*|`/g, ''), { exact: true })).toBeVisible()
          await panel.getByRole('button', { name: 'Next', exact: true }).click()
        }
        expect(guesses, 'the lesson asks for predictions').toBeGreaterThan(0)

        const judged = panel.getByTestId('challenge')
        await judged.getByRole('button', { name: 'Show a solution' }).click()
        await expect(judged).toHaveAttribute('data-state', 'solved', { timeout: 90_000 })
        await expect(judged).toContainText(`That is one solution: ${challenge?.best.text}`)
        if (!challenge?.reorders)
          for (const text of steps.at(-1)!.after)
            await expect(judged).toContainText(text.replace(/\*\*|`/g, ''))
      },
    )

  test('a student solves a challenge, and shares the result @slow', async ({ page, context }) => {
    const card = page.getByRole('listitem').getByRole('listitem').filter({ hasText: 'Publish and subscribe' })
    const earlier = [
      'ringcast.challenge.publish-subscribe.0123abcd',
      '{"value":2,"text":"2 faults"}',
    ] as const
    await test.step('the card says that an earlier version was solved', async () => {
      await page.addInitScript(([key, result]) => localStorage.setItem(key, result), earlier)
      await openSession(page, MESH)
      await openLearn(page)
      await expect(card).toContainText('Earlier version solved')
      await expect(page.getByText('Earlier version solved')).toHaveCount(1)
    })
    const panel = await openLesson(page, 'Publish and subscribe')
    await expect(panel.getByRole('button', { name: 'Run it' })).toBeEnabled()
    const controls = await visibleControls(page)
    expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(12)
    await expect(story(page)).toBeHidden()
    await expect(page.getByRole('application')).toHaveCount(1)

    await goToStep(panel, 4)
    const challenge = panel.getByTestId('challenge')
    await expect(challenge).toContainText('To match or beat: 7 transmissions')
    await expect(challenge).toContainText('You solved an earlier version with 2 faults.')
    await expect(page.getByText('8 transmissions', { exact: true }), 'the count of step 3').toHaveCount(0)
    await challenge.getByRole('button', { name: 'Run it' }).click()
    await speed(page, 1)
    await clickNode(page, 'K')
    await menuItem(page, 'Publish')
    await expect(challenge).toContainText('Solved with 7 transmissions.', { timeout: 30_000 })
    await challenge.getByRole('button', { name: 'Share the result' }).click()
    const url = await page.getByTestId('result-url').inputValue()

    const other = await context.newPage()
    await other.goto(url)
    await expect(other.getByTestId('challenge')).toContainText(
      'To beat: 7 transmissions, as shared with you',
      {
        timeout: 30_000,
      },
    )

    await test.step('the earlier result is kept, and its lower value does not beat the new result', async () => {
      await expect(challenge).toContainText('Your best: 7 transmissions.')
      await openLearn(page)
      await expect(card).toContainText('Solved: 7 transmissions')
      expect(await page.evaluate(([key]) => localStorage.getItem(key), earlier)).toBe(earlier[1])
    })

    await test.step('a shared run with another scenario, as after an edit of the lesson, is reported', async () => {
      await expect(other.getByTestId('challenge')).not.toContainText('does not count')
      await other.goto(url.replace('publish-subscribe', 'shortcuts'))
      await expect(other.getByTestId('challenge')).toContainText(
        /To match or beat: .*The shared result does not count/s,
        { timeout: 30_000 },
      )
    })
  })

  test('a prediction survives a reload, and a solved attempt an undo @slow @static', async ({ page }) => {
    await page.goto('/#lesson.from-tree-to-ring')
    const panel = page.getByRole('complementary', { name: 'Lessons' })
    await panel.getByRole('radio').first().check({ timeout: 120_000 })
    await run(panel)
    const grade = panel.getByTestId('prediction').getByRole('status')
    const text = await grade.innerText()
    await page.reload()
    await expect(grade).toHaveText(text, { timeout: 120_000 })
    await expect(panel.getByRole('radio').first()).toBeChecked()

    await test.step('Back keeps the choice, and does not show the answer while the run rewinds', async () => {
      await panel.getByRole('button', { name: 'Next', exact: true }).click()
      const back = panel.getByRole('button', { name: 'Back', exact: true })
      const shownAtOnce = await back.evaluate(async (button: HTMLElement) => {
        const lesson = button.closest('aside')!
        button.click()
        await Promise.resolve() // Svelte updates the page in a microtask, before the server can answer.
        return lesson.textContent
      })
      expect(shownAtOnce).toContain('Step 1 of')
      expect(shownAtOnce).not.toContain('the right answer')
      await expect(panel.getByRole('radio').first()).toBeChecked()
      await run(panel)
      await expect(grade).toHaveText(text)
    })

    const challenge = panel.getByTestId('challenge')
    await test.step('the commands of the solution tie with it, although they come earlier', async () => {
      await goToStep(panel, 4)
      await expect(challenge.getByRole('button', { name: 'Run it' })).toBeEnabled()
      await switchOff(page, 'r')
      await challenge.getByRole('button', { name: 'Run it' }).click()
      await speed(page, 20)
      await expect(challenge).toContainText("a tie with the lesson's solution")
    })

    await test.step('one undo takes back a command in the past', async () => {
      await until(page, () => !window.ringcast.playing)
      const bar = (await slider(page).boundingBox())!
      await page.mouse.click((await page.evaluate(() => window.ringcast.timeX(4)))!, bar.y + bar.height / 2)
      await until(page, () => window.ringcast.t < 6 && !window.ringcast.replaying)
      await switchOff(page, 'e')
      await expect(challenge).toHaveAttribute('data-state', 'other run')
      await page.keyboard.press('u')
      await expect(challenge).toHaveAttribute('data-state', 'solved')
    })
  })

  test('the verdict follows the run through undo, rewinding and reloads @long', async ({ page, context }) => {
    const challenge = page.getByTestId('challenge')
    const verdict = challenge.getByRole('status').first()
    async function attempt(failed: string): Promise<void> {
      await switchOff(page, failed)
      await clickNode(page, 'G')
      await menuItem(page, 'Publish')
      await until(page, () => window.ringcast.commands.at(-1) === 'publish')
    }
    const runIt = () => challenge.getByRole('button', { name: 'Run it' }).click()
    async function stepBack(): Promise<void> {
      await timeButton(page, 'One message back').click()
      await until(page, () => window.ringcast.present !== null && !window.ringcast.replaying)
    }
    await page.goto('/#lesson.leases.8')
    await live(page)
    await expect(challenge.getByRole('button', { name: 'Run it' })).toBeEnabled()
    await expect(story(page), 'the misses of the earlier steps').toBeHidden()

    await test.step('a command before the challenge is refused with its reason', async () => {
      await stepBack()
      await switchOff(page, 'K')
      await expect(verdict).toContainText('Not solved. The run was changed before the challenge begins')
      await newRun(page, () => challenge.getByRole('button', { name: 'Try again' }).click())
      await expect(verdict).toBeEmpty()
    })

    await test.step('after Undo, the next attempt gets its own verdict', async () => {
      await attempt('J')
      await expect(story(page)).toBeVisible()
      await runIt()
      await expect(verdict).toContainText('No subscriber in reach missed it')
      await page.keyboard.press('u')
      await expect(verdict).toContainText('So far: 1 fault.')
      await page.keyboard.press('u')
      await expect(verdict).toBeEmpty()
      await attempt('K')
      await runIt()
      await expect(verdict).toContainText('Solved with 1 fault')
    })

    await test.step('a result that is shared from the past counts, also after reloads', async () => {
      await until(page, () => !window.ringcast.playing)
      const bar = (await slider(page).boundingBox())!
      await page.mouse.click((await page.evaluate(() => window.ringcast.timeX(40)))!, bar.y + bar.height / 2)
      await until(page, () => window.ringcast.t < 42 && !window.ringcast.replaying)
      await page.reload()
      await expect(verdict).toContainText('Solved with 1 fault')
      await challenge.getByRole('button', { name: 'Share the result' }).click()
      const other = await context.newPage()
      await other.goto(await page.getByTestId('result-url').inputValue())
      const toBeat = other.getByText('To beat: 1 fault, as shared with you.')
      await expect(toBeat).toBeVisible({ timeout: 30_000 })
      await other.reload()
      await expect(toBeat).toBeVisible({ timeout: 30_000 })
    })
  })

  test('moving a hidden terminal solves its challenge, by mouse and by keyboard @long', async ({ page }) => {
    await page.goto('/#lesson.hidden-terminals.3')
    const challenge = page.getByTestId('challenge')
    const runIt = challenge.getByRole('button', { name: 'Run it' })
    const map = page.getByRole('application')
    const moves = () =>
      page.evaluate(() => window.ringcast.commands.filter((name) => name === 'move-node').length)
    /** Returns where A is drawn, and the distance to a point that is 570 m closer to B. */
    async function start(): Promise<{ x: number; y: number; dx: number }> {
      await expect.poll(moves).toBe(0)
      await expect(runIt).toBeEnabled()
      await rested(page)
      const [a, b] = [(await node(page, 'A')).screen!, (await node(page, 'B')).screen!]
      return { ...a, dx: 0.3 * (b.x - a.x) }
    }
    async function publish(): Promise<void> {
      await expect.poll(moves).toBe(1)
      await rested(page)
      await clickNode(page, 'P')
      await menuItem(page, 'Publish')
      await runIt.click()
      await expect(challenge).toHaveAttribute('data-state', 'solved', { timeout: 60_000 })
    }

    await live(page)
    const { x, y, dx } = await start()
    await page.mouse.move(x, y)
    await page.mouse.down()
    await page.mouse.move(x + dx, y, { steps: 5 })
    await expect(page.getByText(/If P then publishes, it reaches all 3/).first()).toBeAttached()
    await page.mouse.up()
    await publish()

    await challenge.getByRole('button', { name: 'Try again' }).click()
    await start()
    await clickNode(page, 'A')
    await map.press('m')
    await expect(page.getByText('Move A to see its new links').first()).toBeAttached()
    for (let px = 0; px < dx; px += ARROW_STEP_PX) await page.keyboard.press('ArrowRight')
    await page.keyboard.press('Enter')
    await publish()
  })

  test('on a phone, a failing attempt is refused and can be tried again @long', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 })
    await page.goto('/#lesson.publish-subscribe.4')
    const challenge = page.getByTestId('challenge')
    const publishAt = async (id: string): Promise<void> => {
      await challenge.getByRole('button', { name: 'Run it' }).click()
      await rested(page)
      const { screen } = await node(page, 'P')
      await clickNode(page, id)
      const publish = page.getByRole('menuitem', { name: 'Publish', exact: true })
      await expect(publish).toBeVisible()
      await rested(page)
      expect((await node(page, 'P')).screen, 'the map keeps its size').toEqual(screen)
      await publish.click()
    }
    await publishAt('F')
    await expect(challenge).toContainText('Not solved. It took 8 transmissions. You need fewer than 8.', {
      timeout: 30_000,
    })
    await expect(challenge).not.toContainText('Your best')
    await challenge.getByRole('button', { name: 'Try again' }).click()
    await publishAt('K')
    await expect(challenge).toContainText('Solved with 7 transmissions.', { timeout: 30_000 })
  })
})
