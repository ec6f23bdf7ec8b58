/** An exercise, solved as a student would. */
import { PYTHON_MS, withoutPython } from './editor.ts'
import { test } from './fixtures.ts'
import { expect, live, newRun, showDetails, until } from './page.ts'
import { findNode } from './palette.ts'
import { openLesson } from './setup.ts'
import { story, whyLink } from './story.ts'
import { clock, play } from './time.ts'

test.use({ python: true })

test('a student fails an exercise, looks at the failing run, and solves it @slow', async ({ page }) => {
  test.setTimeout(300_000)
  await page.goto('/')
  await live(page)
  const panel = await openLesson(page, 'Write flooding')
  const code = page.getByTestId('editor').locator('.cm-content')
  await expect(code).toContainText('Flooding on a network without cycles')
  await expect(panel).not.toContainText('must pass the publication on')
  await panel.getByRole('button', { name: 'Show a hint' }).click()
  await expect(panel).toContainText('must pass the publication on')

  const check = page.getByRole('region', { name: 'Check' })
  const start = check.getByRole('button', { name: 'Check' })
  await start.click()
  await check.getByRole('button', { name: 'Cancel' }).click()
  await expect(check.getByRole('progressbar')).toBeHidden()
  await start.click()
  await expect(check).toContainText('Broken promise: delivery when', { timeout: PYTHON_MS })
  await expect(check).toContainText(/In the network .–., .–.: .* does not get what . publishes on . at 8 s\./)
  await check.getByRole('button', { name: 'Open the smallest failing run' }).click()
  await expect(page).toHaveTitle(/Counterexample: missed/)
  await expect(page.getByTestId('verdict')).toContainText(
    /Node . should deliver what . publishes at 8 s exactly once\.\s+Node . has not delivered it/,
  )
  await expect(page.getByTestId('failing-node')).toBeVisible()
  await expect(story(page)).toContainText(/fails at 9\.0 s|missed/)
  await page.getByTestId('verdict').getByRole('button', { name: 'Dismiss' }).click()
  const stage = page.getByRole('region', { name: 'Run', exact: true })
  await play(page)
  await expect(story(page)).toContainText(/missed (the|an earlier) publication/, { timeout: PYTHON_MS })
  await expect(stage).not.toContainText(/not checked|judge/)
  await expect(stage).not.toContainText(/all correct|nodes are correct/i)
  for (const [width, height] of [
    [1024, 768],
    [1440, 900],
  ] as const) {
    await page.setViewportSize({ width, height })
    await expect(whyLink(page)).toBeInViewport({ timeout: PYTHON_MS })
    await expect(clock(page)).toBeInViewport()
  }

  await code.click()
  await page.keyboard.press('ControlOrMeta+End')
  const passOn = [
    'def pass_on(st, net, v, j, m):',
    '    on_pub(st, net, v, j, m)',
    '    for k in slots(st, v):',
    '        if k != j:',
    '            net.unicast(v, k, m)',
    'FLOOD.on[Pub] = pass_on',
  ]
  await page.keyboard.insertText(`${passOn.join('\n')}\n`)
  await expect(check).toContainText('The code has changed since this check.')
  await start.click()
  await expect(check.getByRole('status')).toHaveText('Solved', { timeout: PYTHON_MS })
  // Two publications over six links, and a hello of seven nodes in each of three seconds.
  await expect(check.getByRole('listitem')).toHaveText([
    'Nothing fails',
    'Many publish at once',
    'Subscribers come and go',
    '33 of at most 40 messages',
  ])
  await check.getByRole('combobox', { name: 'Largest networks' }).selectOption('up to 3 nodes')
  await check.getByRole('button', { name: 'Search exhaustively' }).click()
  await expect(check).toContainText(/\d+ of \d+ parts searched/)
  await check.getByText(/^All networks \(2 to 3 nodes\): [\d,]+ cases/).click({ timeout: PYTHON_MS })
  await expect(check.getByText(/^Covered: Every tree of up to 3 nodes/)).toBeVisible()
  await panel.getByRole('button', { name: 'Run the scenario' }).click()
  await expect(page).toHaveTitle(/Exercise: write flooding/)

  await withoutPython(page.context())
  await page.reload()
  await expect(panel).toContainText('Your best answer so far needed 33 messages.')
  await expect(page.getByTestId('editor').getByRole('button', { name: 'Reset' })).toBeEnabled()
  await panel.getByRole('button', { name: 'Exercise 1 of 4' }).click()
  await expect(page.getByRole('listitem').filter({ hasText: 'Write flooding' })).toContainText('33 messages')
})

test('the exercise on the forwarding rule shows the ring, and the tables of a node @slow', async ({
  page,
  context,
}) => {
  await withoutPython(context)
  await page.goto('/')
  await live(page)
  await openLesson(page, 'Fix the printed rule')
  await expect(page.getByTestId('editor')).toContainText('PSVR with the forwarding rule')
  const stage = page.getByRole('region', { name: 'Run', exact: true })
  for (const [width, height] of [
    [1280, 720],
    [1440, 900],
  ] as const) {
    await page.setViewportSize({ width, height })
    await expect(stage.locator('[data-picture=overlay]')).toBeInViewport()
  }
  await findNode(page, '7')
  await expect((await showDetails(page)).getByRole('table')).toBeVisible()
})

test('a check leaves the run alone, and a reload keeps the protocol of the exercise @slow', async ({
  page,
}) => {
  test.setTimeout(400_000) // Python starts twice
  const editor = page.getByTestId('editor')
  const run = editor.getByRole('button', { name: 'Run', exact: true })
  const check = page.getByRole('region', { name: 'Check' })

  // This step comes first, because Python must still be starting.
  await test.step('a check does not cancel a run that is still starting', async () => {
    await page.goto('/#lesson.write-flooding')
    await expect(editor).toContainText('Flooding on a network without cycles')
    await live(page)
    await run.click()
    await check.getByRole('button', { name: 'Check' }).click()
    await expect(check).toContainText('Broken promise', { timeout: PYTHON_MS })
    await expect(page.getByRole('banner')).toContainText('your code')
  })

  await test.step('a check keeps the lines that the run has printed', async () => {
    await editor.locator('.cm-line', { hasText: 'net.deliver(' }).click()
    await page.keyboard.press('End')
    await page.keyboard.insertText('; print(v, "delivers")')
    await newRun(page, () => run.click())
    const printed = page.getByLabel('Printed by the code')
    await expect(printed).toContainText('b delivers', { timeout: PYTHON_MS })
    const outdated = check.getByText('The code has changed since this check.')
    await expect(outdated).toBeVisible()
    await check.getByRole('button', { name: 'Check' }).click()
    await expect(outdated).toBeHidden()
    await expect(check).toContainText('Broken promise', { timeout: PYTHON_MS })
    await expect(printed).toContainText('b delivers')
  })

  await test.step('after a reload, the code is still compared with the protocol of the exercise', async () => {
    await page.getByRole('button', { name: 'Exercise 1 of 4' }).click()
    await newRun(page, () => page.getByRole('button', { name: 'Survive corruption' }).click())
    await expect(editor.getByRole('button', { name: 'Download add-leases.py' })).toBeVisible()
    const compare = editor.getByRole('button', { name: /^Compare with/ })
    await expect(compare).toContainText('Single tree', { timeout: PYTHON_MS })
    const isEdited = (): boolean => window.ringcast.live && window.ringcast.protocol === 'my-leases'
    await run.click()
    await until(page, isEdited, PYTHON_MS)
    await page.reload()
    await page.getByRole('button', { name: 'Run my code again' }).click()
    await until(page, isEdited, PYTHON_MS)
    await expect(compare).toContainText('Single tree')
  })
})
