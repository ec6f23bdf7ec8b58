/** Tests editing a protocol: runs, errors, drafts, the downloaded file and the shared link. */
import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { promisify } from 'node:util'
import type { Locator, Page } from '@playwright/test'
import { checkInBothThemes } from './axe.ts'
import {
  PYTHON_MS,
  codeField,
  expectRoomForCode,
  fileButton,
  fileMenu,
  fromFileMenu,
  openEditor,
  pythonReady,
  startFrom,
  writeCode,
} from './editor.ts'
import { test } from './fixtures.ts'
import { clickNode, expect, followLink, menuItem, newRun, openScenario, openSession, until } from './page.ts'

const ROOT = resolve(import.meta.dirname, '..')
const GRID = {
  version: 1,
  name: 'Grid',
  topology: { kind: 'grid', rows: 3, cols: 4 },
  radio: { kind: 'ideal', delay_s: 0.05 },
  protocol: { name: 'psvr', params: { lease_s: 5 } },
  events: [
    { t: 0, do: 'subscribe', node: '11', channel: 'a' },
    { t: 30, do: 'publish', node: '0', channel: 'a' },
  ],
  duration_s: 600,
}
const RULE = /^def on_pub\(.*\n(?: +""".*"""\n)?/m

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true })

/** Returns PSVR's editable source, a function that inserts a statement at the top of `on_pub`, and that line's number. */
async function psvr(
  page: Page,
): Promise<{ text: string; line: number; adding: (statement: string) => string }> {
  const { text } = (await (await page.request.get('/api/protocols/psvr/editable')).json()) as { text: string }
  const adding = (statement: string): string => text.replace(RULE, `$&    ${statement}\n`)
  return { text, adding, line: adding('HERE').split('\n').indexOf('    HERE') + 1 }
}

/** Saves the download that `start` triggers in this folder, and returns its path. */
async function download(page: Page, start: () => Promise<void>, folder: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), start()])
  const path = resolve(folder, file.suggestedFilename())
  await file.saveAs(path)
  return path
}

test.use({ python: true, expectedErrors: [/404.*\/api\/originals\//], reducedMotion: 'reduce' })

test('edited code is run, restored by Back, fixed, compared, downloaded and shared @slow', async ({
  page,
  context,
}, info) => {
  test.setTimeout(500_000)
  page.setDefaultTimeout(30_000)
  await test.step('Back into an edited run shows its code, also from another protocol', async () => {
    await openSession(page, { ...GRID, protocol: { name: 'flooding' } })
    await openEditor(page)
    await pythonReady(page)
    await codeField(page).click()
    await page.keyboard.press('ControlOrMeta+Home')
    await page.keyboard.insertText('# my edit\n')
    await newRun(page, () => page.keyboard.press('Control+Enter'))
    await openScenario(page, GRID)
    await expect(fileButton(page)).toContainText('my-psvr.py')
    await newRun(page, async () => void (await page.goBack()))
    await expect(fileButton(page)).toContainText('my-flooding.py')
    // The editor draws only the lines in view.
    await codeField(page).click()
    await page.keyboard.press('ControlOrMeta+Home')
    await expect(codeField(page)).toContainText('# my edit')
  })

  await test.step('an error message formats its code, and the result of a check leaves room for the editor', async () => {
    const { text } = (await (await page.request.get('/api/protocols/flooding/editable')).json()) as {
      text: string
    }
    await writeCode(page, 'from ringcast import Protocol\n\nclass Shared(Protocol):\n    seen = set()\n')
    await page.keyboard.press('Control+Enter')
    await expect(page.getByTestId('mistake').locator('code').first()).toHaveText('start')
    await expect(page.getByTestId('mistake')).not.toContainText('`')
    await writeCode(page, text.replace('net.deliver(v, m.channel, m.publication)', 'pass'))
    await button(page, 'Check').click()
    await expect(page.getByRole('region', { name: 'Check' })).toContainText('A promise is broken', {
      timeout: PYTHON_MS,
    })
    await expectRoomForCode(page, 'after a check')
  })

  await followLink(page, GRID)
  await expect(codeField(page)).toBeHidden()
  const { text: original, adding, line } = await psvr(page)
  // A link holds a patch only if its original is archived, and PSVR may have changed since the last release.
  await page.route('**/api/originals/psvr/*', (route) => route.fulfill({ json: original }))
  const changed = adding('if v == 11: return print("<b>lost</b> at", v)  # secret \u202e')
  await openEditor(page)
  await expect(fileButton(page)).toContainText('my-psvr.py')
  const sent: string[] = []
  context.on('request', (request) => sent.push(`${request.url().split('#')[0]} ${request.postData()}`))

  for (const [statement, says] of [
    ['if v = 5: pass', /Compare with ==/],
    ['print(hops)', /hops/],
    ['while True: pass', /loop/i],
  ] as const)
    await test.step(`"${statement}" is reported at its source line`, async () => {
      await writeCode(page, adding(statement))
      await page.keyboard.press('Control+Enter')
      await expect(page.getByTestId('mistake')).toContainText(says, { timeout: 30_000 })
      // A line that has run ends with a note of what it did.
      await expect(page.locator('.cm-mistakeLine')).toContainText(statement)
      await expect(button(page, `Error in line ${line}`)).toBeVisible()
    })
  await checkInBothThemes(page, 'the editor')

  await test.step('the edited protocol runs the same scenario beside the original', async () => {
    await writeCode(page, changed)
    await newRun(page, () => page.keyboard.press('Meta+Enter'))
    await expect(page.getByTestId('mistake')).toBeHidden()
    await expect(page.getByLabel('Printed by the code')).toContainText(`line ${line}<b>lost</b> at 11`)
    expect(await page.evaluate(() => [window.ringcast.protocol, ...window.ringcast.commands])).toEqual([
      'my-psvr',
      'subscribe',
      'publish',
    ])
    await clickNode(page, '2')
    await menuItem(page, 'Switch off')
    await until(page, () => window.ringcast.commands.includes('fail-node'))
    await newRun(page, () => fromFileMenu(page, 'Compare with the original'))
    expect(await page.evaluate(() => window.ringcast.commands)).toEqual(['subscribe', 'publish', 'fail-node'])
    await expect(page.getByTestId('comparison').getByRole('heading')).toHaveText(['My PSVR', 'PSVR'])
    await until(page, () => window.ringcast.t > 31)
    await button(page, 'Pause').click()
    await until(page, () => !window.ringcast.playing)
  })

  await button(page, 'Share').click()
  const link = await page.getByTestId('share-url').inputValue()
  expect(link).toMatch(/\/#c1\.[\w-]{1,450}\.s1\.[\w-]+&then=pause$/)

  await test.step('the command line gives the same digest as the web UI', async () => {
    await button(page, 'Cite').click()
    const cited = await page.getByTestId('bibtex').inputValue()
    const [, digest, end_s = ''] = /Digest (\w+) .*until ([\d.]+) -\{\}-plugin my-psvr\.py/.exec(cited) ?? []
    expect(digest).toBe(await page.evaluate(() => window.ringcast.digest))
    const scenario = await download(page, () => button(page, 'Scenario').click(), info.outputDir)
    await page.keyboard.press('Escape')
    const plugin = await download(page, () => fromFileMenu(page, 'Download my-psvr.py'), info.outputDir)
    const flags = ['--until', end_s, '--plugin', plugin, '--report', resolve(info.outputDir, 'report.json')]
    const { stderr } = await promisify(execFile)(
      '.venv/bin/python',
      ['-m', 'ringcast', 'run', scenario, ...flags],
      { cwd: ROOT },
    )
    expect(stderr).toContain('<b>lost</b> at 11')
    expect(JSON.parse(await readFile(resolve(info.outputDir, 'report.json'), 'utf8'))).toMatchObject({
      digest,
    })
  })

  await test.step('on a phone the link shows its change, and starts no Python', async () => {
    const phone = await context.newPage()
    await phone.setViewportSize({ width: 390, height: 844 })
    await phone.goto(link)
    const shared = phone.getByTestId('shared-change')
    await expect(shared.locator('.cm-changedLine')).toHaveText(/if v == 11: .* # secret U\+202E$/)
    await expect(shared).toContainText('invisible characters')
    await checkInBothThemes(phone, 'a link with a change')
    expect(phone.frames()).toHaveLength(1)
    await phone.close()
  })

  // This tab has Python already. released-link.spec.ts runs a link in a new tab.
  await test.step('in a tab with an edited run, the link opens its own code and keeps the draft', async () => {
    await writeCode(page, '# my own draft')
    await page.setViewportSize({ width: 390, height: 844 })
    await page.goto(link)
    await newRun(page, () => button(page, 'Run this code').click())
    await until(page, () => window.ringcast.verified === true, PYTHON_MS)
    await expect(page, 'a reload would offer the code again').toHaveURL(link)
    await expect(page.getByLabel('Printed by the code')).toContainText('lost')
    await expect((await fileMenu(page)).getByLabel('Start from')).toHaveValue(/^link\./)
    await page.keyboard.press('Escape')
    await newRun(page, () =>
      page.getByTestId('editor').getByRole('button', { name: 'Run', exact: true }).click(),
    )
    await expect(codeField(page)).toContainText('if v == 11: return print(')
    await startFrom(page, 'psvr')
    await expect(codeField(page)).toHaveText('# my own draft')
  })
  const payload = link.split('#c1.')[1]?.slice(0, 30) ?? ''
  expect(
    sent.filter(
      (request) => /^http/.test(request) && (request.includes('secret') || request.includes(payload)),
    ),
  ).toEqual([])

  await test.step('a newer original is noticed, and a cut link is refused', async () => {
    // As if the link's original were not kept. released-link.spec.ts has the other case.
    await page.route('**/api/originals/**', (route) => route.fulfill({ status: 404, json: {} }))
    let newer = `# newer\n${adding('')}`.replace('    \n', '')
    await page.route('**/psvr/editable', (route) =>
      route.fulfill({ json: { file: 'my-psvr.py', text: newer } }),
    )
    await page.goto(link)
    await expect(
      page.getByText(/another version of the original\. It applies to this version too/),
    ).toBeVisible()
    newer = 'pass\n'
    await page.reload()
    await expect(page.getByText('Open the link in a newer Ringcast')).toBeVisible()
    await expect(page.locator('.cm-changedLine')).toContainText('if v == 11')
    await expect(button(page, 'Run this code')).toBeHidden()
    await page.goto(link.replace(/.{5}(?=&then=)/, ''))
    await expect(page.getByRole('alert')).toContainText('cut off or altered')
  })
})

test.describe('without Python', () => {
  test.use({ python: false })

  test('the first screen has Algorithm 2, and a change that the rule skips is pointed out @long', async ({
    page,
  }) => {
    await page.setViewportSize({ width: 1440, height: 900 })
    await openSession(page, {
      ...GRID,
      events: [],
      protocol: { name: 'psvr', params: { rule: 'as-printed' } },
    })
    await openEditor(page)
    const line = (text: string): Locator => page.locator('.cm-line', { hasText: text }).first()
    for (const text of ['def on_pub(', 'erratum 2a', 'erratum 2b', 'else max_ep'])
      await expect(line(text)).toBeInViewport({ ratio: 0.9 })
    await line('p = pos[k]').click()
    await page.keyboard.press('End')
    await page.keyboard.insertText(' + 1')
    await expect(page.getByTestId('caution')).toContainText('this run uses handle_pub_as_printed')
    await page.keyboard.press('ControlOrMeta+z')
    await expect(page.getByTestId('caution')).toBeHidden()
  })

  test('drafts survive a reload, a second tab, a reset and a newer original @slow', async ({
    page,
    context,
  }) => {
    await openSession(page, GRID)
    await openEditor(page)
    await expect(page.getByTestId('python')).toContainText('Loading Python')
    await writeCode(page, '# of PSVR')
    await startFrom(page, 'template')
    await expect(codeField(page)).toContainText('passes each publication')

    await test.step('keys go into the code, and Tab can leave it', async () => {
      await codeField(page).click()
      await page.keyboard.press('ControlOrMeta+Home')
      await page.keyboard.type('# v t ? w\n')
      await page.keyboard.press('Tab')
      await expect(codeField(page)).toBeFocused()
      await page.keyboard.press('Shift+Tab')
      await page.keyboard.press('Escape')
      await page.keyboard.press('Tab')
      await expect(page.getByRole('group', { name: 'Below the code' })).toBeFocused()
      await page.keyboard.press('Shift+Tab')
      await expect(codeField(page)).toBeFocused()
      await page.keyboard.press('Shift+Tab')
      await expect(button(page, 'Check')).toBeFocused()
      expect(await page.evaluate(() => window.ringcast.playing)).toBe(false)
    })

    const { text } = (await (await page.request.get('/api/protocols/template/editable')).json()) as {
      text: string
    }
    await page.route('**/template/editable', (route) =>
      route.fulfill({ json: { file: 'my-flood.py', text: `${text}# newer\n` } }),
    )
    await page.reload()
    await openEditor(page)
    await fromFileMenu(page, 'Show the difference')
    await expect(page.locator('.cm-deletedLine')).toHaveText('# newer')
    await button(page, 'Apply my change to the new original').click()
    await expect(page.locator('.cm-deletedLine')).toHaveCount(0)
    await expect(page.locator('.cm-changedLine')).toHaveText('# v t ? w')
    await fromFileMenu(page, 'Reset')
    await expect(codeField(page)).not.toContainText('# v t ? w')
    await fromFileMenu(page, 'Undo the reset')
    await expect(codeField(page)).toContainText('# v t ? w')
    await fromFileMenu(page, 'Hide the difference')

    const other = await context.newPage()
    await openSession(other, GRID)
    await openEditor(other)
    await expect(codeField(other)).toHaveText('# of PSVR')
    await startFrom(page, 'PSVR (edited)')
    await writeCode(other, '# from the other tab')
    await expect(codeField(page)).toHaveText('# from the other tab')

    await page.evaluate(() => {
      for (let size = 1 << 22; size >= 1; size >>= 1)
        try {
          localStorage.setItem(`filling ${size}`, 'x'.repeat(size))
        } catch {
          // try half as much
        }
    })
    await writeCode(page, `# ${'long '.repeat(30)}`)
    await expect(page.getByRole('alert')).toContainText('This draft is not saved')
    await startFrom(page, 'template')
    await expect(codeField(page)).toContainText('# v t ? w')
    await startFrom(page, 'psvr')
    await expect(codeField(page)).toContainText('long long')
  })
})
