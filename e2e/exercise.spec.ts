/** Tests solving the programming exercises as a student would. */
import { readFileSync } from 'node:fs'
import { PYTHON_MS, codeField, fileButton, fileMenu, withoutPython } from './editor.ts'
import { test } from './fixtures.ts'
import { MESH, expect, live, newRun, openSession, showDetails, until } from './page.ts'
import { findNode } from './palette.ts'
import { goTo, openLesson } from './setup.ts'
import { story, whyLink } from './story.ts'
import { clock, layersButton, play } from './time.ts'

test.use({ python: true, reducedMotion: 'reduce' })

test('in a lesson, Code opens the lesson’s protocol and not the draft of an exercise @long', async ({
  page,
  context,
}) => {
  await withoutPython(context)
  await page.goto('/#lesson.stop-duplicates')
  await expect(fileButton(page)).toContainText('stop-duplicates.py')
  await goTo(page, 'Learn') // from the code to the exercise's text
  const panel = await openLesson(page, 'Gone without a word')
  await expect(panel.getByRole('button', { name: 'Run it' })).toBeEnabled()
  await goTo(page, 'Code')
  await expect(fileButton(page)).toContainText('psvr.py')
})

test('a student fails an exercise, looks at the failing run, and solves it @slow', async ({ page }) => {
  test.setTimeout(300_000)
  await openSession(page, MESH)
  const panel = await openLesson(page, 'Write flooding')
  const code = codeField(page)
  await expect(code).toContainText('Flooding on a network without cycles')
  await expect(page.getByTestId('other-code')).toHaveText('Press Run to see what this code does.')
  await expect(panel).not.toContainText('must also pass it on')
  await panel.getByRole('button', { name: 'Show a hint' }).click()
  await expect(panel).toContainText('must also pass it on')

  const editor = page.getByTestId('editor')
  const check = panel.getByRole('region', { name: 'Check' })
  const start = editor.getByRole('button', { name: 'Check', exact: true })
  const search = check.getByRole('button', { name: 'Search exhaustively' })
  await start.click()
  await editor.getByRole('button', { name: 'Cancel' }).click()
  await expect(check).toBeHidden()
  await start.click()
  await expect(check.getByRole('heading')).toHaveText('Not yet: 1 goal fails', { timeout: PYTHON_MS })
  await expect(check.getByRole('listitem')).toHaveText([
    /exactly once\.\s+A subscriber does not get a publication within 1 s in a network of 3 nodes\./,
    /few messages\.\s+This is checked once the failed goal is met\./,
  ])
  await expect(search).toBeHidden()
  await check.getByRole('button', { name: 'Show me' }).click()
  await expect(page).toHaveTitle(/Counterexample: missed/)
  await expect(page.getByTestId('verdict')).toContainText(
    /Node . should deliver what . publishes at 8 s exactly once\.\s+Node . has not delivered it/,
  )
  await expect(page.getByTestId('failing-node')).toBeVisible()
  await expect(story(page)).toContainText(/fails at 9\.0 s|missed/)
  await expect(page.getByTestId('verdict').locator('[data-clamped]')).toHaveCount(0)
  await expect(layersButton(page)).toBeHidden()
  await newRun(page, () => page.getByTestId('verdict').getByRole('button', { name: 'Dismiss' }).click())
  await expect(page).toHaveTitle(/Exercise: write flooding/)
  await expect(clock(page)).toContainText('9.0')
  const stage = page.getByRole('region', { name: 'Run', exact: true })
  await play(page)
  await expect(story(page)).toContainText(/missed the publication/, { timeout: PYTHON_MS })
  await expect(stage).not.toContainText(/not checked|judge|Press Check/)
  await expect(stage).not.toContainText(/all correct|nodes are correct/i)
  for (const [width, height] of [
    [1024, 768],
    [1440, 900],
  ] as const) {
    await page.setViewportSize({ width, height })
    await expect(whyLink(page)).toBeInViewport({ timeout: PYTHON_MS })
    await expect(clock(page)).toBeInViewport()
  }

  await check.getByRole('button', { name: 'Show me' }).click()
  await expect(page.getByTestId('verdict')).toContainText('has not delivered it', { timeout: PYTHON_MS })
  await code.click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.insertText('        for peer in self.neighbours - {sender}: self.to(peer).flood(p)\n')
  await expect(check).toContainText('You have changed the code since this check.')
  await start.click()
  await expect(check.getByRole('heading')).toHaveText('Solved', { timeout: PYTHON_MS })
  await expect(check.getByRole('img', { name: 'passed' })).toHaveCount(2)
  // The stage has left the counterexample, and waits with the checked code on the exercise's network.
  await expect(page).toHaveTitle(/Exercise: write flooding/)
  await expect(clock(page)).toContainText('9.0')
  await expect(page.getByTestId('verdict')).toBeHidden()
  await expect(page.getByTestId('other-code')).toBeHidden()
  await expect(panel.getByRole('heading', { name: 'Write flooding' })).toBeInViewport()
  // Two publications over six links, and a hello of seven nodes in each of three seconds.
  await expect(check).toContainText('Your code sends 12 in this scenario.')
  await expect(check).toContainText('bring the total to 33, and 40 are allowed.')
  await expect(panel.getByText('publishes, but the news gets no further')).toBeInViewport({ ratio: 1 })
  await expect(check.getByRole('button', { name: 'Next exercise' })).toBeInViewport()
  await check.getByRole('combobox', { name: 'Largest networks' }).selectOption('up to 3 nodes')
  await search.click()
  await expect(check).toContainText(/All networks\s*\(2 to 3 nodes\): [\d,]+ cases/, { timeout: PYTHON_MS })
  await check.getByText('Details').click()
  await expect(check.getByText(/^Covered: Every tree of up to 3 nodes/)).toBeVisible()
  await editor.getByRole('button', { name: 'Run', exact: true }).click()
  await expect(page).toHaveTitle(/Exercise: write flooding/)

  await withoutPython(page.context())
  await page.reload()
  await expect(panel).toContainText('Your best answer so far needed 12 messages.')
  await expect(code).toContainText('self.neighbours - {sender}')
  await panel.getByRole('button', { name: 'Next exercise' }).click()
  await expect(code).toContainText('Flooding on any network')
  await panel.getByRole('button', { name: 'Exercise 2 of 4' }).click()
  await expect(page.getByRole('listitem').filter({ hasText: 'Write flooding' })).toContainText('12 messages')
})

test('the exercise on the forwarding rule shows the ring, and the tables of a node @long', async ({
  page,
  context,
}) => {
  await withoutPython(context)
  await page.addInitScript(() =>
    localStorage.setItem('ringcast.challenge.mend-the-rule.0123abcd', '{"value":9,"text":"9 messages"}'),
  )
  await openSession(page, MESH)
  const panel = await openLesson(page, 'Fix the printed rule')
  await expect(panel).toContainText('You solved an earlier version with 9 messages.')
  await expect(fileButton(page)).toContainText('mend-the-rule.py')
  await expect(page.locator('.cm-line', { hasText: 'def forward(' })).toBeInViewport()
  const stage = page.getByRole('region', { name: 'Run', exact: true })
  for (const [width, height] of [
    [1280, 720],
    [1440, 900],
  ] as const) {
    await page.setViewportSize({ width, height })
    await expect(stage.locator('[data-picture=overlay]')).toBeInViewport()
  }

  // A phone has room either for the code or for the whole task.
  await page.setViewportSize({ width: 390, height: 844 })
  await page.getByRole('button', { name: 'Enlarge the task' }).click()
  await expect(page.getByTestId('editor')).toBeHidden()
  await expect(page.getByRole('button', { name: 'Show a hint' })).toBeInViewport()
  await page.getByRole('button', { name: 'Show the code' }).click()
  await expect(page.getByTestId('editor')).toBeVisible()
  await page.setViewportSize({ width: 1440, height: 900 })

  await findNode(page, '7')
  await expect((await showDetails(page)).getByRole('table')).toBeVisible()
})

test('a draft in the declared style is checked during its run, and a reload keeps its original @long', async ({
  page,
}) => {
  test.setTimeout(400_000) // Python starts twice
  const editor = page.getByTestId('editor')
  const run = editor.getByRole('button', { name: 'Run', exact: true })
  const start = editor.getByRole('button', { name: 'Check', exact: true })
  const check = page.getByRole('region', { name: 'Check' })

  // A student began this draft when the exercise still started in the declared style.
  const earlier = new URL('../tests/backend/lessons/declared/01-write-flooding.md', import.meta.url)
  const base = /```python\r?\n(.*?)```/s.exec(readFileSync(earlier, 'utf8'))?.[1]
  await page.addInitScript(
    (draft) => {
      if (window === window.top) localStorage['ringcast.draft.exercise:write-flooding'] ??= draft
    },
    JSON.stringify({ version: 1, file: 'write-flooding.py', text: `${base}# mine\n`, base }),
  )

  // This step comes first, because Python must still be starting.
  await test.step('a check does not cancel a run that is still starting', async () => {
    await page.goto('/#lesson.write-flooding')
    await expect(editor).toContainText('from ringcast.declare import')
    await live(page)
    await run.click()
    await start.click()
    await expect(check).toContainText('Not yet: 1 goal fails', { timeout: PYTHON_MS })
    await until(page, () => window.ringcast.live && window.ringcast.protocol === 'my-flood', PYTHON_MS)
  })

  await test.step('a check keeps the lines that the run has printed', async () => {
    await editor.locator('.cm-line', { hasText: 'net.deliver(' }).click()
    await page.keyboard.press('End')
    await page.keyboard.insertText('; print(v, "delivers")')
    await newRun(page, () => run.click())
    const printed = page.getByLabel('Printed by the code')
    await expect(printed).toContainText('b delivers', { timeout: PYTHON_MS })
    const outdated = check.getByText('You have changed the code since this check.')
    await expect(outdated).toBeVisible()
    await start.click()
    await expect(outdated).toBeHidden()
    await expect(check).toContainText('Not yet: 1 goal fails', { timeout: PYTHON_MS })
    await expect(printed).toContainText('b delivers')
  })

  await test.step('after a reload, the code is still compared with the protocol of the exercise', async () => {
    await page.getByRole('button', { name: 'Exercise 1 of 4' }).click()
    await newRun(page, () => page.getByRole('button', { name: 'Survive corruption' }).click())
    await expect(fileButton(page)).toContainText('add-leases.py')
    const expectCompared = async (): Promise<void> => {
      const compare = (await fileMenu(page)).getByRole('button', { name: /^Compare with/ })
      await expect(compare).toContainText('Single tree', { timeout: PYTHON_MS })
      await page.keyboard.press('Escape')
    }
    await expectCompared()
    const isEdited = (): boolean => window.ringcast.live && window.ringcast.protocol === 'my-leases'
    await run.click()
    await until(page, isEdited, PYTHON_MS)
    await page.reload()
    await page.getByRole('button', { name: 'Run my code again' }).click()
    await until(page, isEdited, PYTHON_MS)
    await expectCompared()
  })
})
