/** Tests that every screen tells the truth while the network or the server fails, and that each vote counts once. */
import type { Locator, Page, Route } from '@playwright/test'
import { test as base } from './fixtures.ts'
import { LATER_SCRIPT, holdLaterScript, laterScriptArrived } from './laterScript.ts'
import {
  MESH,
  card,
  clickNode,
  expect,
  linkTo,
  live,
  newRun,
  openSession,
  painted,
  rested,
  until,
} from './page.ts'
import { FailingProxy } from './proxy.ts'
import { openLesson } from './setup.ts'

const test = base.extend<{ wifi: FailingProxy }>({
  wifi: async ({ context, ownServer }, use) => {
    // The watchdog's limit is shorter than the suspension below, as its default is shorter than a minute.
    ownServer.moreSettings = { RINGCAST_STEP_S: '8' }
    await ownServer.up()
    const wifi = await FailingProxy.start(ownServer.port)
    await use(wifi)
    await Promise.all(context.pages().map((page) => page.close()))
    await wifi.dispose()
  },
})
test.use({
  expectedErrors: [
    /WebSocket|ERR_CONNECTION|ERR_SOCKET_NOT_CONNECTED|ERR_EMPTY_RESPONSE|Cross-Origin-Opener-Policy/,
  ],
})

const poll = (page: Page): Locator => page.getByRole('region', { name: 'Question for the audience' })
const outage = (page: Page): Locator => page.getByTestId('reconnecting')
const comeOnline = (page: Page): Promise<boolean> => page.evaluate(() => dispatchEvent(new Event('online')))

test.use({ reducedMotion: 'reduce' })

test('no vote is lost silently or counts twice, whatever fails @slow', async ({
  page,
  context,
  ownServer,
  wifi,
}) => {
  test.slow()
  await openSession(page, MESH, ownServer.url)
  const phone = await context.newPage()
  const errors: Error[] = []
  phone.on('pageerror', (error) => errors.push(error))
  await phone.setViewportSize({ width: 390, height: 844 })
  await phone.goto(`${wifi.lanUrl}/#watch.${await page.evaluate(() => window.ringcast.session)}`)
  await live(phone)

  const state = poll(phone).getByRole('status')
  const choose = (name: string): Promise<void> => poll(phone).getByRole('radio', { name }).check()
  const showAnswers = (): Promise<void> => page.getByRole('button', { name: 'Show the answers' }).click()
  async function ask(question: string): Promise<void> {
    await page.keyboard.press('a')
    const form = page.getByRole('dialog', { name: 'Ask the audience' })
    await form.getByRole('button', { name: 'A choice' }).click()
    await form.getByRole('textbox', { name: 'Question' }).fill(question)
    await form.getByRole('button', { name: 'Ask', exact: true }).click()
    await expect(poll(phone).getByRole('heading')).toHaveText(question)
  }
  async function repairNetwork(): Promise<void> {
    wifi.set('pass')
    await comeOnline(phone)
    await live(phone)
  }
  async function expectVotes(yes: string, no: string): Promise<void> {
    for (const each of [page, phone]) await expect(each.getByTestId('votes')).toHaveText([yes, no])
  }

  await test.step('a change on a silent connection is not claimed, and the earlier answer counts', async () => {
    await ask('Silent?')
    await choose('Yes')
    await expect(state).toContainText('Your answer: Yes. The server has it')
    wifi.set('silent')
    await choose('No')
    await expect(state).toHaveText('Sending No…')
    await expect(outage(phone)).toContainText('Waiting for the server.')
    await expect(state).toContainText('Not confirmed yet')
    await showAnswers()
    await repairNetwork()
    await expect(state).toContainText('The question closed before your change arrived.')
    await expectVotes('1 vote', '0 votes')
    await expect(poll(phone).getByRole('radio', { name: 'Yes' })).toBeChecked()
  })

  await test.step('a vote whose confirmation is lost counts once, also after a reload', async () => {
    await ask('Deaf?')
    wifi.set('deaf')
    await choose('Yes')
    await expect(poll(page)).toContainText(/1 of \d have answered/)
    await expect(state).toHaveText('Sending Yes…')
    wifi.set('refuse')
    await expect(outage(phone)).toBeVisible()
    await choose('No')
    await repairNetwork()
    await expect(state).toContainText('Your answer: No.')
    await phone.reload()
    await expect(state).toContainText('Your answer: No.')
    await showAnswers()
    await expectVotes('0 votes', '1 vote')
    await expect(state).toHaveText('1 answer. Your answer was counted.')
  })

  await test.step('a phone whose connection was refused learns that the poll has ended without it', async () => {
    await ask('Closed?')
    wifi.set('refuse')
    await choose('Yes')
    await showAnswers()
    await repairNetwork()
    await expect(state).toHaveText('0 answers. The question closed without your answer.')
    await expect(poll(phone).getByRole('radio', { checked: true })).toHaveCount(0)

    await ask('Removed?')
    wifi.set('refuse')
    await choose('Yes')
    await page.getByRole('button', { name: 'Close the question' }).click()
    await expect(poll(page)).toBeHidden()
    await repairNetwork()
    await expect(phone.getByTestId('notice')).toContainText('was closed without your answer')
  })

  await test.step('a suspended server keeps the poll, and the presenter’s action is not claimed', async () => {
    await ask('Suspended and restarted?')
    await choose('Yes')
    await expect(state).toContainText('Your answer: Yes.')
    await expect(phone.getByTestId('notice')).toBeHidden()
    const speed = page.getByRole('combobox', { name: 'Speed' })
    await ownServer.whileSuspended(async () => {
      await speed.selectOption('50')
      await expect(speed).toHaveValue('1')
      await choose('No')
      for (const each of [page, phone]) await expect(outage(each)).toBeVisible()
      await expect(page.getByRole('button', { name: 'Show the answers' })).toBeDisabled()
    })
    await expect(state).toContainText('Your answer: No.')
    // The confirmation of an action takes up to a second, so the notice may also name the preceding actions.
    await expect(page.getByTestId('notice')).toContainText(
      /Not confirmed: (.+, )?change the speed.\s+At \d\d:\d\d/,
    )
    await expect(poll(page)).toContainText(/1 of \d have answered/)
    expect(ownServer.log).not.toContain('was killed')
  })

  await test.step('after a restart, the presenter’s page reopens the poll and the phone votes again', async () => {
    const address = page.url()
    await page.goto('about:blank')
    wifi.set('refuse')
    await ownServer.restart()
    await expect(state).toHaveText('Your answer: No. It is sent again when the connection returns.')
    wifi.set('pass')
    await comeOnline(phone)
    await expect(phone.getByTestId('notice')).toContainText('is no longer on the server')
    wifi.set('refuse')
    await page.goto(address)
    await expect(poll(page)).toContainText('The server had 1 answer before it restarted.')
    await repairNetwork()
    await expect(state).toContainText('Your answer: No.')
    await expect(phone.getByTestId('notice')).toBeHidden()
    await page.reload() // It sends the poll once more.
    await expect(poll(page).getByRole('status')).toHaveText('1 of 1 have answered')
    await showAnswers()
    await expectVotes('0 votes', '1 vote')
  })

  await test.step('the presenter learns that nobody has followed, and a late phone checks its vote first', async () => {
    await ask('Left behind?')
    wifi.set('silent')
    await choose('Yes')
    await showAnswers()
    await newRun(page, async () => void (await openLesson(page, 'Why a ring?')))
    const warning = page.getByText('The audience has not followed')
    await expect(warning).toBeVisible({ timeout: 30_000 })
    await repairNetwork()
    await expect(warning).toBeHidden()
    await expect(phone.getByTestId('notice')).toContainText('was closed without your answer')
  })
  expect(errors).toEqual([])
})

test('a phone that misses a whole poll is told, and carries on where it was @long', async ({
  page,
  context,
  ownServer,
  wifi,
}) => {
  test.slow()
  await page.goto(`${ownServer.url}/#lesson.why-a-ring`)
  await live(page)
  await page.getByRole('button', { name: 'Present' }).click()
  const bar = page.getByRole('toolbar', { name: 'Present' })
  const phone = await context.newPage()
  // A script that is loading when the network falls silent would hold one of the browser's connections.
  const loading = new Set<string>()
  phone.on('request', (request) => loading.add(request.url()))
  phone.on('requestfinished', (request) => loading.delete(request.url()))
  phone.on('requestfailed', (request) => loading.delete(request.url()))
  async function silenceNetwork(): Promise<void> {
    await rested(phone)
    await expect.poll(() => [...loading].filter((url) => url.includes('/assets/'))).toEqual([])
    wifi.set('silent')
  }
  await phone.setViewportSize({ width: 360, height: 740 })
  await phone.goto(`${wifi.lanUrl}/#watch.${await page.evaluate(() => window.ringcast.session)}`)
  await live(phone)
  await phone.getByRole('radio').last().check()
  await phone.reload()
  await expect(phone.getByRole('radio').last()).toBeChecked()
  await laterScriptArrived(phone)
  await clickNode(phone, 'K')
  await expect(card(phone)).toHaveAccessibleName('Node K')

  await silenceNetwork()
  await phone.getByRole('radio').first().check()
  await expect(phone.getByTestId('prediction')).toContainText('will be sent if the presenter opens a poll')
  await bar.getByRole('button', { name: 'Ask', exact: true }).click()
  await page.getByRole('button', { name: /^Ask: / }).click()
  const question = await poll(page).getByRole('heading').innerText()
  await page.getByRole('button', { name: 'Close the question' }).click()
  await expect(outage(phone)).toBeVisible()
  await expect(phone.getByRole('button', { name: 'Make my own copy' })).toBeDisabled()

  wifi.set('pass')
  await comeOnline(phone)
  await live(phone)
  const notice = phone.getByTestId('notice')
  await expect(notice).toContainText('Your latest choice was not sent.')
  await expect(notice).toContainText(question)
  await expect(card(phone)).toHaveAccessibleName('Node K')
  await expect(bar.getByRole('button', { name: 'Invite 1 watching' })).toBeVisible()

  await test.step('a request does not hang on a connection that died while it was idle', async () => {
    const statuses = await phone.evaluate(() =>
      Promise.all([1, 2, 3, 4, 5, 6].map(async (k) => (await fetch(`/api/health?${k}`)).status)),
    )
    expect(statuses).toEqual(Array(6).fill(200))
  })

  await test.step('no screen presents a step whose run has not opened as that step’s result', async () => {
    const next = bar.getByRole('button', { name: 'Next' })
    await next.click()
    await expect(phone.getByText(/^Flooding needs/)).toBeVisible()
    let request: Route | undefined
    await page.route('**/api/sessions', (route) => (request ? route.continue() : void (request = route)))
    await next.click()
    const note = page.getByText('The pictures do not show this step yet.')
    await expect(note).toContainText('Its run is being opened')
    await expect(phone.getByRole('group', { name: 'Step 1' })).toBeVisible()
    await request!.abort('connectionreset')
    await expect(note.getByRole('button')).toBeInViewport()
    await expect(phone.getByRole('group', { name: /^Step/ })).toBeHidden()
    await expect(page.getByText('(the right answer)')).toHaveCount(0)
  })

  await test.step('the notice outlasts a reload, and follows the phone to the presenter’s next run', async () => {
    await phone.reload()
    await live(phone)
    await laterScriptArrived(phone)
    await newRun(phone, () => bar.getByRole('button', { name: 'Next' }).click())
    await expect(notice).toContainText('Your latest choice was not sent.')
  })

  await test.step('a panel whose script hangs says so', async () => {
    await expect(phone.getByRole('group', { name: 'Step 2' })).toBeVisible()
    await silenceNetwork()
    await phone.keyboard.press('w')
    const late = phone.getByText('This part of the page has not arrived yet.')
    await expect(late).toBeInViewport()
    await expect(late).toContainText('Waiting for the server')
    wifi.set('pass')
    await comeOnline(phone)
    await expect(late.getByRole('button', { name: 'Reload the page' })).toBeVisible()
  })
})

test('a viewer whose later script hangs or fails sees the run, votes, and is told @long', async ({
  page,
  context,
  ownServer,
}) => {
  await ownServer.up()
  await page.goto(`${ownServer.url}/#lesson.why-a-ring`)
  await live(page)
  const watch = `${ownServer.url}/#watch.${await page.evaluate(() => window.ringcast.session)}`
  const phone = await context.newPage()
  const errors: Error[] = []
  phone.on('pageerror', (error) => errors.push(error))
  await phone.setViewportSize({ width: 390, height: 844 })
  const note = phone.getByTestId('missing-parts')
  async function vote(option: number): Promise<void> {
    await expect.poll(() => painted(phone)).toBeGreaterThan(0)
    await poll(phone).getByRole('radio').nth(option).check()
    await expect(poll(phone).getByRole('status')).toContainText('The server has it')
  }

  await test.step('the note about a late script leaves when the script arrives', async () => {
    const release = await holdLaterScript(phone)
    await phone.goto(watch)
    await page.getByRole('button', { name: 'Ask the audience' }).click()
    await vote(0)
    await expect(note).toContainText('Parts of the page have not arrived yet')
    await expect(note).toBeInViewport()
    await phone.keyboard.press('?')
    release()
    await expect(note).toBeHidden()
    await expect(phone.getByRole('dialog')).toBeVisible()
  })

  await test.step('a reload repairs a script that has failed', async () => {
    let fails = true
    await phone.route(LATER_SCRIPT, (route) => (fails ? route.abort() : route.continue()))
    await phone.reload()
    await expect(note).toContainText('Parts of the page could not be loaded')
    await vote(1)
    await phone.getByRole('button', { name: 'Menu' }).click()
    await expect(phone.getByText('This part of the page could not be loaded')).toBeVisible()
    await phone.keyboard.press('Escape')
    fails = false
    await Promise.all([
      phone.waitForEvent('load'),
      note.getByRole('button', { name: 'Reload the page' }).click(),
    ])
    await live(phone)
    await phone.keyboard.press('?')
    await expect(phone.getByRole('dialog')).toBeVisible()
    await expect(note).toBeHidden()
  })
  expect(errors).toEqual([])
})

test('the class stays with a presenter who reloads, or whose connection fails @slow', async ({
  page,
  context,
  ownServer,
  wifi,
}) => {
  test.slow()
  const sessionOf = (each: Page): Promise<string> => each.evaluate(() => window.ringcast.session)
  const next = page.getByRole('toolbar', { name: 'Present' }).getByRole('button', { name: 'Next' })
  const phone = await context.newPage()
  async function expectTogether(step: number): Promise<void> {
    for (const each of [page, phone])
      await expect(each.getByRole('group', { name: `Step ${step}` })).toBeVisible()
    await live(page)
    await expect.poll(async () => (await sessionOf(phone)) === (await sessionOf(page))).toBe(true)
  }
  async function repairNetwork(): Promise<void> {
    wifi.set('refuse')
    await expect(outage(page)).toBeVisible()
    wifi.set('pass')
    await comeOnline(page)
    await live(page)
  }
  // Here it is the presenter who uses the Wi-Fi.
  await page.goto(wifi.lanUrl + (await linkTo(page, MESH, ownServer.url)))
  await live(page)

  await test.step('an invitation to an earlier run leads to the lesson, although nobody had watched', async () => {
    const invited = await sessionOf(page)
    await page.keyboard.press('q')
    await page.getByRole('dialog', { name: 'QR code' }).getByRole('button', { name: 'Close' }).click()
    await newRun(page, () => page.evaluate(() => void (location.hash = '#lesson.why-a-ring')))
    await phone.goto(`${ownServer.url}/#watch.${invited}`)
    await expectTogether(1)
  })
  const first = await sessionOf(page)

  await test.step('a reload resumes the session with its poll', async () => {
    await page.getByRole('button', { name: 'Ask the audience' }).click()
    await poll(phone).getByRole('radio').first().check()
    await expect(poll(page)).toContainText('1 of 1 have answered')
    await page.reload()
    await expect(poll(page)).toContainText('1 of 1 have answered')
    expect(await sessionOf(page)).toBe(first)
    // As after a reload that fails, the page is loaded without the state of its history entry.
    await page.goto('about:blank')
    await page.goto(`${wifi.lanUrl}/#lesson.why-a-ring`)
    await expect(poll(page)).toContainText('1 of 1 have answered')
    await page.getByRole('button', { name: 'Present' }).click()
    await next.click()
    await expect(poll(phone)).toContainText('Your answer was counted.')
    await expect(page.getByTestId('votes').first()).toHaveText('1 vote')
  })

  await test.step('a step that is running during a reload still stops at its end', async () => {
    const lesson = await page.request.get(`${ownServer.url}/api/lessons/why-a-ring`)
    const { end } = ((await lesson.json()) as { steps: { end: number }[] }).steps[0]!
    await next.click()
    await page.waitForFunction(
      (t) => sessionStorage.getItem('ringcast.visited')?.includes('"playing":true') || window.ringcast.t > t,
      end - 0.01,
    )
    await page.reload()
    await live(page)
    await expect(phone.getByText(/^Flooding needs/)).toBeVisible()
    await expect.poll(() => page.evaluate(() => window.ringcast.playing)).toBe(false)
    expect(await page.evaluate(() => window.ringcast.t)).toBeCloseTo(end, 2)
    await page.getByRole('button', { name: 'Present' }).click()
  })

  await test.step('a step that is entered on a dead connection does not show the previous poll', async () => {
    await expect(next).toBeEnabled()
    wifi.set('silent')
    await next.click()
    await expect(page.getByRole('group', { name: 'Step 2' })).toBeVisible()
    expect(await poll(page).count()).toBe(0)
    await repairNetwork()
    await expectTogether(2)
    await expect(poll(phone)).toBeHidden()
    await expect(page.getByText('The lesson cannot continue')).toBeHidden()
  })

  await test.step('the class follows to a newly loaded page, although the first request is lost', async () => {
    await page.addInitScript(() => {
      const { send } = WebSocket.prototype
      WebSocket.prototype.send = function (this: WebSocket, data) {
        if (!String(data).startsWith('{"type":"lead"')) return send.call(this, data)
        WebSocket.prototype.send = send
        this.close()
      }
    })
    await page.goto('about:blank')
    await page.goto(`${wifi.lanUrl}/#lesson.why-a-ring.3`)
    await expectTogether(3)
  })

  await test.step('the previous step’s poll is removed even if the request is lost before a reload', async () => {
    await page.getByRole('button', { name: 'Ask the audience' }).click()
    await expect(poll(phone)).toBeVisible()
    await page.getByRole('button', { name: 'Present' }).click()
    await page.getByRole('button', { name: 'Show the answers' }).click()
    await expect(page.getByTestId('votes').first()).toBeVisible()
    await next.click()
    await expect(page.getByText('(the right answer)')).toBeAttached()
    const before = await sessionOf(page)
    wifi.set('silent')
    await next.click()
    await expect(page).toHaveURL(/why-a-ring\.4/)
    await page.goto('about:blank')
    wifi.set('refuse')
    wifi.set('pass')
    await page.goBack()
    await expectTogether(4)
    expect(await sessionOf(page)).toBe(before)
    for (const each of [page, phone]) await expect(poll(each)).toBeHidden()
  })

  await test.step('a reload starts the step again if its session has been deleted', async () => {
    const address = page.url()
    await phone.goto('about:blank')
    const deleted = await sessionOf(page)
    await page.goto('about:blank')
    await ownServer.endSessions()
    await page.goBack()
    await expect(page.getByRole('group', { name: 'Step 4' })).toBeVisible()
    await live(page)
    expect(page.url()).toBe(address)
    expect(await sessionOf(page)).not.toBe(deleted)
  })

  await test.step('Run it, pressed twice while its confirmation is lost, is applied once', async () => {
    const path = await linkTo(page, MESH, ownServer.url)
    await newRun(page, async () => void (await page.goto(wifi.lanUrl + path)))
    await laterScriptArrived(page)
    await phone.route(LATER_SCRIPT, (route) => route.abort())
    await phone.goto(`${ownServer.url}/#watch.${await sessionOf(page)}`)
    await live(phone)
    await page.keyboard.press('a')
    const form = page.getByRole('dialog', { name: 'Ask the audience' })
    await form.getByRole('button', { name: 'A node' }).click()
    await form.getByRole('button', { name: 'Ask', exact: true }).click()
    await expect(poll(phone)).toBeVisible()
    await clickNode(phone, 'K')
    await expect(poll(page)).toContainText('1 of 1 have answered')
    await phone.evaluate(() => {
      const { send } = WebSocket.prototype
      WebSocket.prototype.send = function (this: WebSocket, data) {
        if (!String(data).startsWith('{"type":"vote"')) return send.call(this, data)
        addEventListener('deliver', () => send.call(this, data))
      }
    })
    await clickNode(phone, 'F')
    await expect(poll(phone)).toContainText('Sending F…')
    await page.getByRole('button', { name: 'Show the answers' }).click()
    await expect(phone.getByText('Parts of the page could not be loaded')).toBeVisible()
    // The map does not mark a change that has come too late.
    await phone.evaluate(() => dispatchEvent(new Event('deliver')))
    await expect(poll(phone)).toContainText('The question closed before your change arrived.')
    await until(phone, () => !window.ringcast.selected)
    const runIt = page.getByRole('button', { name: /^Run it/ })
    await expect(runIt).toBeVisible()
    wifi.set('deaf')
    await runIt.click()
    await poll(page).getByRole('button', { name: 'Sending…' }).click()
    await expect(poll(phone)).toBeHidden()
    await repairNetwork()
    await expect(poll(page)).toBeHidden()
    await expect(page.getByText('Not confirmed: switch')).toBeVisible()
    const commands = await page.evaluate(() => window.ringcast.commands)
    expect(commands.filter((name) => name === 'fail-node')).toHaveLength(1)
  })
})

test('refused WebSockets are named, and a very slow link is not cut @long', async ({
  page,
  ownServer,
  wifi,
}) => {
  const path = await linkTo(page, { ...MESH, topology: { kind: 'line', n: 600 }, events: [] }, ownServer.url)
  const refusal = page.getByTestId('no-websockets')
  wifi.set('no-websockets')

  await test.step('the web UI offers the same run in the browser', async () => {
    // The status 204 keeps the browser on this page, so that Python does not start.
    await page.route('**/page/', (route) => route.fulfill({ status: 204 }))
    await page.goto(wifi.lanUrl + path)
    await expect(refusal).toContainText('This network blocks WebSockets')
    const destination = page.evaluate(
      () =>
        new Promise((resolve) => navigation.addEventListener('navigate', (e) => resolve(e.destination.url))),
    )
    await refusal.getByRole('button', { name: 'Simulate in this browser' }).click()
    expect(await destination).toMatch(/\/page\/#.{20,}/)
  })

  await test.step('a first message that takes longer than the limit of silence arrives', async () => {
    const bytesPerSecond = 3000
    const announced: number[] = []
    page.on('websocket', (socket) =>
      socket.on('framereceived', ({ payload }) => {
        if (typeof payload === 'string' && payload.startsWith('{"type":"pieces"'))
          announced.push((JSON.parse(payload) as { size: number }).size)
      }),
    )
    wifi.limit = { bitsPerSecond: 8 * bytesPerSecond, delayMs: 150 }
    wifi.set('pass')
    await comeOnline(page)
    await expect(refusal).toBeHidden({ timeout: 60_000 })
    await live(page)
    expect(announced[0]).toBeGreaterThan(12 * bytesPerSecond)
  })
})

test('the progress of a sweep says when its connection is silent, and recovers @long', async ({
  page,
  ownServer,
}) => {
  await ownServer.up()
  const scenario = { version: 1, topology: { kind: 'line', n: 3 }, protocol: { name: 'flooding' } }
  const started = await page.request.post(`${ownServer.url}/api/sweeps`, {
    data: { version: 1, base: scenario, repetitions: 5 },
  })
  const job = (await started.json()) as { id: string }
  // This server has no Spark, so the test speaks for a sweep that keeps running. It answers no ping.
  let done: number | null = 1
  await page.routeWebSocket(/\/live\?/, (socket) => {
    if (done !== null) socket.send(JSON.stringify({ ...job, state: 'running', done }))
    done = null
  })
  await page.goto(`${ownServer.url}/sweep/${job.id}`)
  await expect(page.getByTestId('sweep-done')).toHaveText('1 of 5 runs')
  await comeOnline(page)
  await expect(page.getByTestId('sweep-away')).toBeVisible({ timeout: 20_000 })
  done = 2
  await page.getByRole('button', { name: 'Try now' }).click()
  await expect(page.getByTestId('sweep-done')).toHaveText('2 of 5 runs')
  await expect(page.getByTestId('sweep-away')).toBeHidden()
})
