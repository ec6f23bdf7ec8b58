/** Tests the Code view as a debugger, the time controls beside the editor, and counterexamples. */
import type { Locator, Page } from '@playwright/test'
import {
  PYTHON_MS,
  codeField,
  eventSentence as said,
  expectRoomForCode,
  fileMenu,
  fromFileMenu,
  openEditor,
  pythonReady,
} from './editor.ts'
import { test } from './fixtures.ts'
import {
  MESH,
  clickNode,
  closeDrawer,
  expect,
  followLink,
  live,
  menuItem,
  newRun,
  openSession,
  showView,
  until,
} from './page.ts'
import { editPlainClass } from './plainClass.ts'
import { goTo, seePsvr } from './setup.ts'
import { sentence, status, story, undo } from './story.ts'
import { play, timeButton } from './time.ts'

const SEND = 'net.unicast(v, j, Pub(p, goal, new_ep'
const LINE = {
  version: 1,
  topology: { kind: 'line', n: 3 },
  protocol: { name: 'flooding' },
  events: [
    { t: 1, do: 'subscribe', node: '2', channel: 'c' },
    { t: 5, do: 'publish', node: '0', channel: 'c' },
  ],
  duration_s: 600,
}
/** Node 1 broadcasts two publications to the nodes 0 and 2, and both are in flight at once. */
const TWO_IN_FLIGHT = {
  ...LINE,
  radio: { kind: 'ideal', delay_s: 0.5 },
  events: [
    { t: 1, do: 'subscribe', node: '2', channel: 'c' },
    { t: 5, do: 'publish', node: '1', channel: 'c' },
    { t: 5.25, do: 'publish', node: '1', channel: 'c' },
  ],
}

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true })
const line = (page: Page, hasText: string): Locator => page.locator('.cm-line', { hasText })

async function clickLineNumber(page: Page, text: string): Promise<void> {
  await expect(line(page, text)).toBeInViewport()
  const [row, gutter] = [
    await line(page, text).boundingBox(),
    await page.locator('.cm-lineNumbers').boundingBox(),
  ]
  await page.mouse.click((gutter?.x ?? 0) + 24, (row?.y ?? 0) + 8)
}

test.use({ reducedMotion: 'reduce' })

test('the file menu jumps to the line that sends the first PUB, and Play stops at breakpoints @slow', async ({
  page,
}) => {
  await openSession(page, MESH)
  await seePsvr(page)
  await goTo(page, 'Code')
  await expect(line(page, 'def on_pub(')).toBeInViewport()
  await fromFileMenu(page, 'First PUB')
  await expect(said(page)).toHaveText(/^Node d got the command/)
  await expect(line(page, SEND)).toBeInViewport()
  // In Fig. 5 of the paper, d has the positions 6 and 8, and the subscribers b and a have 7 and 3.
  await expect(line(page, SEND).getByRole('note')).toHaveText('sent PUB to b and c')
  await expect(line(page, 'p = pos[k]').getByRole('note')).toHaveText('p 6, then 8')
  await expect(line(page, 'new_ep = calc').getByRole('note')).toHaveText('new_ep 8, then 6')
  await expect(line(page, 'next_s = st.').getByRole('note')).toHaveText('next_s 7, then 3')
  for (const picture of await page.locator('[data-picture]').all()) await expect(picture).toBeInViewport()
  await expect(page.locator('[data-picture]')).toHaveCount(2)
  const remembered = page.getByRole('group', { name: 'Node d remembers' })
  await expect(remembered).toBeInViewport()
  await expect(remembered.getByRole('columnheader', { name: 'spare', exact: true })).toHaveCount(1)
  await expect(remembered.getByRole('columnheader', { name: 'theirs' })).toHaveCount(0)

  await fromFileMenu(page, 'on_pub')
  await clickLineNumber(page, 'net.deliver(')
  const number = await page.locator('.cm-lineNumbers .cm-breakpoint').textContent()
  // The subscriber b is a neighbour of d, and a is one hop further away.
  const stopsAt = async (node: string, sender: string): Promise<void> => {
    await expect(sentence(page)).toHaveText(`Node ${node} got publication 1 from node ${sender}.`)
    await expect(status(page)).toBeVisible()
    await expect(status(page)).toContainText(
      `The run stopped after the rule that reached your breakpoint in line ${number}.`,
    )
    expect(await page.evaluate(() => window.ringcast.playing)).toBe(false)
  }
  await play(page)
  await stopsAt('b', 'd')
  await expect(line(page, 'def on_pub(').getByRole('note')).toContainText(/j\s\d \(d\)/)
  await expect(page.getByTestId('python')).toContainText('Loading Python')
  await expectRoomForCode(page, 'at a breakpoint, while Python loads')
  await play(page)
  await stopsAt('a', 'c')
  await fromFileMenu(page, 'Previous breakpoint')
  await stopsAt('b', 'd')
  await fromFileMenu(page, 'Previous breakpoint')
  await expect(said(page)).toHaveText(/^No breakpoint is reached between 0\.0 s and/)

  await test.step('Play also stops in the past', async () => {
    await fromFileMenu(page, 'First PUB')
    await expect(said(page)).toHaveText(/^Node d got the command/)
    await play(page)
    await stopsAt('b', 'd')
    await expect(button(page, 'Back to now')).toBeVisible()
    // The step's values come after the sentence, and scroll the editor to their function.
    await expect(line(page, 'net.deliver(').getByRole('note')).toHaveText('delivered publication 1')
    await expect(line(page, 'def on_pub(')).toBeInViewport()
  })

  // By keyboard, and for one node.
  await fromFileMenu(page, 'Clear breakpoints')
  await fromFileMenu(page, 'on_sub')
  await expect(line(page, 'def on_sub(')).toBeInViewport()
  await codeField(page).focus()
  await page.keyboard.press('F9')
  await expect(page.locator('.cm-lineNumbers .cm-breakpoint')).toHaveCount(1)
  await clickNode(page, 'e')
  const menu = await fileMenu(page)
  await menu.getByLabel('Stop only at e').check()
  await menu.getByRole('button', { name: 'Previous breakpoint' }).click()
  await expect(said(page)).toHaveText(/^Node e got SUB from/)
})

test('a dropped message runs no rule, and Undo returns to the latest rule @long', async ({ page }) => {
  await openSession(page, { ...LINE, radio: { kind: 'ideal', delay_s: 0.5 } })
  await goTo(page, 'Code')
  await fromFileMenu(page, 'First PUB')
  await expect(said(page)).toHaveText(/^Node 0 got the command/)
  await showView(page, 'In flight')
  await button(page, 'Deliver PUB from node 0 to node 1').click()
  await expect(said(page)).toHaveText(/^Node 1 got PUB/)
  await button(page, 'Drop PUB from node 1 to node 2').click()
  await expect(said(page)).toHaveText('No rule ran for the latest action.')
  await undo(page)
  await expect(said(page)).toHaveText(/^Node 1 got PUB/)
})

test('a counterexample runs to its failure and explains it @slow', async ({ page }) => {
  const events = [...LINE.events, { t: 4, do: 'fail-node', node: '1' }]
  const expected = { what: 'delivery', by_s: 8, node: '2', publication: 1 }
  await openSession(page, { ...LINE, events, expect: expected })
  await expect(page.getByTestId('verdict')).toContainText(
    'Node 2 should deliver what node 0 publishes at 5 s',
  )
  await button(page, 'Show me').click()
  await expect(page.getByTestId('verdict')).toContainText(
    'Node 2 has not delivered it to its application by 8 s.',
  )
  await expect(page.getByTestId('failing-node')).toBeVisible()
  await expect(story(page)).not.toHaveAttribute('data-topic', 'correct')
  await until(page, () => !window.ringcast.playing && window.ringcast.t === 8)

  await clickNode(page, '2')
  await menuItem(page, 'Switch off')
  await expect(page.getByTestId('verdict')).toBeHidden()
  await page.keyboard.press('ControlOrMeta+z')
  await expect(page.getByTestId('verdict')).toBeVisible()
})

test.describe('with Python', () => {
  // Share asks for the archived template, which is missing if the template has changed since the last release.
  test.use({ python: true, expectedErrors: [/404.*\/api\/originals\//] })

  test('Play, a step and Deliver run the code in the editor, and a reload offers it again @long', async ({
    page,
    context,
  }, info) => {
    test.setTimeout(400_000) // Python starts twice
    const sent: string[] = []
    context.on('request', (request) => sent.push(`${request.url()} ${request.postData()}`))
    await openSession(page, LINE)
    await openEditor(page)
    await expect(line(page, 'def on_pub(')).toBeInViewport()
    await pythonReady(page)
    const lineOfCaret = (): Promise<string | null | undefined> =>
      page.evaluate(() => getSelection()?.anchorNode?.parentElement?.closest('.cm-line')?.textContent)
    // The editor scrolls when the run pauses, so a click at that moment may hit another line.
    const goToEndOfLine = (): Promise<void> =>
      expect(async () => {
        await line(page, 'net.deliver(').click({ position: { x: 20, y: 8 } })
        await page.keyboard.press('End')
        expect(await lineOfCaret()).toContain('net.deliver(')
      }).toPass()
    const append = async (text: string): Promise<void> => {
      await goToEndOfLine()
      await page.keyboard.insertText(text)
      await expect(page.getByTestId('other-code')).toBeVisible()
    }
    await append('; print("my secret")')
    await clickLineNumber(page, 'net.deliver(')
    await newRun(page, () => play(page))
    await expect(said(page)).toHaveText('Node 2 got PUB from node 1.')
    await expect(status(page)).toContainText(
      'The run stopped after the rule that reached your breakpoint in line 77.',
    )
    await expect(page.locator('.cm-ran', { hasText: 'my secret' })).toBeInViewport()
    await expect(page.getByRole('banner')).toContainText('your code')

    await fromFileMenu(page, 'Clear breakpoints')
    await append('; print("second")')
    await button(page, 'Run').focus()
    await page.evaluate(() => (document.activeElement as HTMLElement).blur())
    await newRun(page, () => page.keyboard.press('Space'))
    await expect(page.getByLabel('Printed by the code')).toContainText('second')

    // Refused code pauses the earlier run, and the note stays. Without the error, Play starts a new run.
    await append('; (')
    expect(await page.evaluate(() => window.ringcast.playing)).toBe(true)
    await button(page, 'Run').click()
    await expect(page.getByRole('button', { name: /^Error in line/ })).toBeVisible()
    await expect(page.getByTestId('other-code')).toContainText('an earlier run')
    await until(page, () => !window.ringcast.playing)
    await goToEndOfLine()
    for (const _ of '; (') await page.keyboard.press('Backspace')
    await newRun(page, () => play(page))
    await expect(page.getByRole('button', { name: /^Error in line/ })).toBeHidden()
    await expect(page.getByLabel('Printed by the code')).toContainText('second')

    await page.reload()
    await expect(button(page, 'Run my code again')).toBeVisible()
    expect(page.frames()).toHaveLength(1)
    await button(page, 'Run my code again').click()
    await until(page, () => window.ringcast.protocol === 'my-flooding' && window.ringcast.t > 5, PYTHON_MS)
    await expect(page.getByTestId('other-code')).toBeHidden()

    await page.goBack()
    await until(page, () => window.ringcast.protocol === 'flooding')
    await expect(page.getByRole('textbox', { name: 'engine/protocols/flooding.py' })).toBeVisible()
    expect(sent.filter((request) => request.startsWith('http') && request.includes('my secret'))).toEqual([])

    await test.step('Deliver runs the code in the editor, and a step stops at its rule in both directions', async () => {
      await live(page)
      await followLink(page, TWO_IN_FLIGHT)
      await fromFileMenu(page, 'First PUB')
      await expect(said(page)).toHaveText(/^Node 1 got the command/)
      await button(page, 'Edit').click()
      await fromFileMenu(page, 'Reset')
      await expect(page.getByTestId('other-code')).toBeHidden()
      await append('; print("my code")')
      await showView(page, 'In flight')
      await button(page, 'Deliver PUB from node 1 to node 2').click()
      await expect(page.getByLabel('Printed by the code')).toContainText('my code')
      await expect(said(page)).toHaveText('Node 2 got PUB from node 1.')

      const [publishes, gets] = [/^Node 1 got the command/, 'Node 2 got PUB from node 1.']
      await timeButton(page, 'One rule back').click()
      await expect(said(page)).toHaveText(publishes)
      await timeButton(page, 'One rule forward').click()
      await expect(said(page)).toHaveText(gets)
      await timeButton(page, 'One rule forward').click()
      await expect(said(page)).toHaveText(publishes) // for the second time
      for (const text of [gets, publishes]) {
        await timeButton(page, 'One rule back').click()
        await expect(said(page)).toHaveText(text)
      }
    })

    await test.step('a class is edited, debugged, rewound and shared, with the digest of the command line', async () => {
      await closeDrawer(page)
      await expect(page.getByRole('group', { name: /remembers$/ })).toBeVisible()
      await followLink(page, TWO_IN_FLIGHT)
      await expect(codeField(page)).toBeHidden()
      await goTo(page, 'Code')
      await editPlainClass(page, info.outputDir)
    })
  })
})
