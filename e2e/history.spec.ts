/** Tests Back and Forward. frontend/src/state/places.test.ts checks the rules for entries over all short sequences. */
import { writeFile } from 'node:fs/promises'
import { pathToFileURL } from 'node:url'
import type { Locator, Page } from '@playwright/test'
import { isRecorded } from './address.ts'
import { test } from './fixtures.ts'
import { card, clickNode, expect, live, newRun, openMesh, openNetworks, switchOff } from './page.ts'
import { openScenario, openSession, until, watcherOf } from './page.ts'
import { goTo, goToStep, measureBy, openLearn, openSweepPage } from './setup.ts'
import { latestPublication, story, undo, whyLink } from './story.ts'
import { clickMark, openTimeline, pause, play } from './time.ts'

/** Returns a scenario with this name: five nodes in a line, whose link 2–3 fails before the publication. */
const line = (name: string) => ({
  version: 1,
  name,
  topology: { kind: 'line', n: 5 },
  protocol: { name: 'flooding' },
  events: [
    { t: 0.1, do: 'subscribe', node: '4', channel: 'c' },
    { t: 0.2, do: 'fail-link', link: ['2', '3'] },
    { t: 2, do: 'publish', node: '0', channel: 'c' },
  ],
  duration_s: 600,
})

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true })
const entries = (page: Page): Promise<number> => page.evaluate(() => history.length)
const sessionOf = (page: Page): Promise<string> => page.evaluate(() => window.ringcast.session)
/** Waits until the page is connected to the session with this id. */
const shows = (page: Page, id: string): Promise<unknown> =>
  page.waitForFunction((wanted) => window.ringcast?.live && window.ringcast.session === wanted, id)

/** Moves through the history, and returns as soon as the browser has arrived. */
const go = (page: Page, by: number): Promise<unknown> =>
  page.evaluate(
    (delta) =>
      new Promise((arrived) => {
        addEventListener('popstate', () => arrived(null), { once: true })
        history.go(delta)
      }),
    by,
  )

/** Switches a node off and pauses. Returns a check that the same run is shown at the same moment. */
async function leaveWithFault(page: Page, id: string): Promise<() => Promise<unknown>> {
  await switchOff(page, id)
  await pause(page)
  await isRecorded(page)
  const t = await page.evaluate(() => window.ringcast.t)
  return () =>
    page.waitForFunction(
      ([node, left]) => {
        const view = window.ringcast
        return (
          view?.live && view.node(node)?.alive === false && Math.abs(view.t - left) < 0.01 && !view.playing
        )
      },
      [id, t] as const,
    )
}

test.use({ privateServer: true }) // the released sweep is opened from the list
test.use({ reducedMotion: 'reduce' })

test.describe('Back to Why? in another branch', () => {
  test.use({ expectedErrors: [/status of 4\d\d.*\/why/] })

  test('shows the run instead if the publication was undone or replaced @long', async ({ page }) => {
    await openSession(page, { ...line('A line'), events: line('').events.slice(0, 2) })
    await play(page)
    await until(page, () => window.ringcast.t > 0.5)
    await pause(page)
    const why = page.getByTestId('why')
    async function publishFrom(id: string): Promise<void> {
      await clickNode(page, id)
      await card(page).getByRole('menuitem', { name: 'Publish' }).click()
      await expect(latestPublication(page)).toContainText('your publication')
      await until(page, () => window.ringcast.publications.length === 1)
      expect(await page.evaluate(() => window.ringcast.publications[0]?.node)).toBe(id)
    }
    for (const replacement of [null, '1']) {
      await publishFrom('0')
      await whyLink(page)
        .or(story(page).getByRole('button', { name: 'Its route' }))
        .first()
        .click()
      await expect(why).toContainText('Node 0 publishes')
      await page.keyboard.press('Escape')
      await undo(page)
      await expect(latestPublication(page)).toContainText('Nothing has been published yet')
      if (replacement) await publishFrom(replacement)
      await go(page, -1)
      const notice = page
        .getByTestId('notice')
        .filter({ hasText: 'That publication is not part of this run' })
      await expect(notice).toBeVisible()
      await expect(why).toHaveCount(0)
      await expect(page.getByRole('application')).toBeVisible()
      if (!replacement) await expect(notice).toBeHidden()
    }
  })
})

test('Back returns to a run as it was left, and takes the viewers along @slow', async ({ page }) => {
  await openMesh(page)
  const isAsLeft = await leaveWithFault(page, 'K')
  const first = await sessionOf(page)
  const viewer = await watcherOf(page)
  const viewerEntries = await entries(viewer)
  await page.bringToFront()
  await openScenario(page, line('Second'))
  const second = await sessionOf(page)
  await openScenario(page, line('Third'))
  const third = await sessionOf(page)
  await shows(viewer, third)

  // Without waiting for the runs in between.
  for (const by of [-1, -1, 1, -1]) await go(page, by)
  await isAsLeft()
  await shows(page, first)
  await shows(viewer, first)
  await expect(viewer).toHaveURL(`/#watch.${first}`)
  expect(await entries(viewer)).toBe(viewerEntries)

  await go(page, 1)
  await shows(page, second)
  await until(page, () => window.ringcast.playing)
  await shows(viewer, second)
})

test('a run whose session the server has deleted is replayed @long', async ({ page, server }) => {
  await openMesh(page)
  const isAsLeft = await leaveWithFault(page, 'K')
  const first = await sessionOf(page)
  await Promise.all([page.waitForResponse('**/link'), openScenario(page, line('Second'))])
  await newRun(page, () => server.endSessions())
  await page.goBack()
  await isAsLeft()
  expect(await sessionOf(page)).not.toBe(first)
  await expect(page.getByText('It was simulated again')).toBeVisible()
})

test('a reload keeps the view and the session if the URL changes meanwhile @long', async ({ page }) => {
  await openSession(page, line('A line'))
  await play(page)
  const isAsLeft = await leaveWithFault(page, '1')
  const id = await sessionOf(page)
  const lessons = await openLearn(page)
  await Promise.all([
    page.waitForEvent('load'),
    page.evaluate(() => {
      location.reload()
      history.replaceState(history.state, '', `${location.href}&timeline=open`)
    }),
  ])
  await shows(page, id)
  await isAsLeft()
  await expect(lessons).toBeVisible()
})

test('Forward returns to the draft of a sweep @long', async ({ page }) => {
  await openMesh(page)
  await openSweepPage(page)
  await page.getByRole('button', { name: 'Your own question' }).click()
  const seeds = page.getByRole('spinbutton', { name: 'Seeds' })
  await seeds.fill('7')
  await page.goBack()
  await expect(seeds).toBeHidden()
  await until(page, () => window.ringcast.playing)
  await page.goForward()
  await expect(seeds).toHaveValue('7')
})

test('a frame adds no entry to the history of its host page @long', async ({ page, server }) => {
  const host = test.info().outputPath('course.html')
  await writeFile(
    host,
    `<iframe src="${server.url}/?embed=#lesson.publish-subscribe" width="1400" height="850"></iframe>`,
  )
  await page.goto(pathToFileURL(host).href)
  const before = await entries(page)
  const frame = page.frameLocator('iframe')
  await goToStep(frame, 2)
  await frame.getByRole('button', { name: 'Start again' }).click()
  await expect(frame.getByRole('group', { name: 'Step 1' })).toBeVisible()
  const shownSession = (): Promise<string> => frame.locator('body').evaluate(() => window.ringcast.session)
  const used = await shownSession()
  await frame.getByRole('button', { name: 'Start again' }).click()
  await expect.poll(shownSession).not.toBe(used)
  await frame.getByRole('button', { name: 'Close the lessons' }).click()
  await expect(frame.getByRole('complementary', { name: 'Lessons' })).toBeHidden()
  expect(await entries(page)).toBe(before)
})

test(
  'Back and Forward replay the runs of a page that was reloaded @long',
  { tag: '@static' },
  async ({ page, home }) => {
    await page.goto(`${home}#lesson.publish-subscribe`)
    await live(page)
    await goTo(page, 'Play')
    await openScenario(page, line('First'))
    const isAsLeft = await leaveWithFault(page, '1')
    await openScenario(page, line('Second'))
    await expect(page).toHaveURL(/#s1\./)
    await page.reload()
    await live(page)
    await page.goBack()
    await isAsLeft()
    await go(page, -2)
    await expect(page.getByRole('group', { name: 'Step 1' })).toBeVisible()
  },
)

test.describe('a newcomer', () => {
  test.use({ newcomer: true })

  test('visits every kind of view, and finds each again by Back, Forward, jumps and reloads @long', async ({
    page,
  }) => {
    test.setTimeout(300_000)
    const lessons = page.getByRole('complementary', { name: 'Lessons' })
    const code = page.getByTestId('editor').locator('.cm-content')
    const marks = {
      introduction: button(page, 'Skip introduction'),
      lessons: page.getByRole('main', { name: 'Learn' }).getByRole('heading', { name: 'Lessons' }),
      step1: lessons.getByRole('group', { name: 'Step 1' }),
      step2: lessons.getByRole('group', { name: 'Step 2' }),
      exercise: lessons.getByRole('group', { name: 'Exercise' }),
      code: code.filter({ hasText: '# mine' }),
      why: page.getByTestId('why'),
      drawing: page.getByRole('dialog', { name: 'New network' }),
      sweep: page.getByRole('main', { name: 'Sweep' }),
      chart: page.getByTestId('sweep-chart'),
    }
    type Mark = keyof typeof marks
    const places: { name: string; check: () => Promise<void> }[] = []

    async function showsOnly(wanted: Mark[]): Promise<void> {
      const names = Object.keys(marks) as Mark[]
      const visible = async (): Promise<Mark[]> => {
        const found = await Promise.all(names.map((name) => marks[name].isVisible()))
        return names.filter((_, i) => found[i])
      }
      await expect.poll(visible, { intervals: [50] }).toEqual(wanted)
    }

    /** Records and checks the view that the latest action opened, which must have added exactly one history entry. */
    async function arrive(
      title: RegExp,
      wanted: Mark[],
      more?: () => Promise<unknown>,
      isPaused = false,
    ): Promise<void> {
      await showsOnly(wanted)
      // An unpaused run gets a later link whenever it is shown again. A paused run keeps its link and its view.
      const address = (): string => (isPaused ? page.url() : page.url().replace(/#s1\..*/, ''))
      const url = address()
      const check = async (): Promise<void> => {
        await showsOnly(wanted)
        await live(page)
        await expect(page).toHaveTitle(title)
        await more?.()
        await expect.poll(address).toBe(url)
        expect(await entries(page)).toBe(before + places.length)
      }
      places.push({ name: `${places.length + 1}. ${title.source}`, check })
      await check()
    }
    const sameRun = async (): Promise<() => Promise<unknown>> => {
      const id = await sessionOf(page)
      return () => shows(page, id)
    }

    const before = await entries(page)
    await page.goto('/')
    await arrive(/^Introduction/, ['introduction'], () =>
      expect(button(page, 'Cut the marked link')).toBeEnabled(),
    )
    await marks.introduction.click()
    await arrive(/^(?!Introduction).+ — Ringcast/, [], await sameRun())
    await openScenario(page, line('A line'))
    await until(page, () => window.ringcast.t > 3)
    const isAsLeft = await leaveWithFault(page, '1')
    await openTimeline(page)
    await expect(page).toHaveURL(/#s1\.[\w-]+&node=1&timeline=open$/)
    await arrive(/^A line/, [], isAsLeft, true)
    const left = await page.evaluate(() => window.ringcast.t)
    await clickMark(page, 2)
    const isRewound = (): Promise<unknown> =>
      page.waitForFunction((t) => Math.abs((window.ringcast.present ?? 0) - t) < 0.01, left)
    await arrive(/^Why\? — A line/, ['why'], isRewound, true)
    await openSweepPage(page)
    await arrive(/^New sweep/, ['sweep'], isAsLeft)
    await marks.sweep.getByRole('button', { name: /^tiny/ }).click()
    await expect(marks.chart).toBeVisible() // the form of a new sweep has such a sentence too
    await measureBy(page, 'delivery ratio', /^Time until the pub/)
    await expect(page.getByTestId('finding')).toContainText('only Shen')
    await button(page, 'Table').click()
    await page.getByRole('button', { name: '3 did not heal' }).click()
    await button(page, 'Dots').click()
    await arrive(/^(?!New sweep|A line)/, ['sweep', 'chart'], () =>
      expect(page.getByTestId('sweep-run')).toHaveAttribute('data-run', '0'),
    )
    await newRun(page, () => button(page, 'Open in Play').click())
    await arrive(/ — Ringcast/, [], await sameRun())
    await openNetworks(page)
    await button(page, 'New network').click()
    await arrive(/^Network editor/, ['drawing'])
    await page.keyboard.press('Escape')
    await arrive(/^(?!Network editor)/, [], await sameRun())
    await openLearn(page)
    await arrive(/^Learn/, ['lessons'], await sameRun())
    await page.getByRole('button', { name: 'Publish and subscribe' }).click()
    await arrive(/^Publish and subscribe, step 1/, ['step1'])
    await goToStep(lessons, 2)
    await arrive(/^Publish and subscribe, step 2/, ['step2'])
    await lessons.getByRole('button', { name: /^Lesson 1 of/ }).click()
    await arrive(/^Learn/, ['lessons'])
    await page.getByRole('button', { name: 'Write flooding' }).click()
    await code.click()
    await page.keyboard.press('ControlOrMeta+Home')
    await page.keyboard.insertText('# mine\n')
    await arrive(/^Exercise/, ['exercise', 'code'])

    let at = places.length - 1
    /** Goes to the history entry with index `to`, or reloads if it is the current entry, and checks its view. */
    async function visit(to: number, how: string): Promise<void> {
      await test.step(`${how} from ${places[at]?.name} to ${places[to]?.name}`, async () => {
        await (to === at ? page.reload() : go(page, to - at))
        at = to
        await places[to]?.check()
      })
    }
    while (at > 0) await visit(at - 1, 'Back')
    while (at < places.length - 1) await visit(at + 1, 'Forward')
    // Jumps combine entries that are not adjacent. The stride reaches every entry, as it is coprime to their number.
    expect(places).toHaveLength(14)
    for (const _ of places) {
      await visit((at + 5) % places.length, 'a jump')
      await visit(at, 'a reload')
    }

    const addresses = await page.evaluate(() => JSON.stringify([history.state, location.href]))
    const tokens = await page.evaluate(() => sessionStorage.getItem('ringcast.visited') ?? '')
    for (const { token } of JSON.parse(tokens) as { token: string }[]) expect(addresses).not.toContain(token)
    await visit(0, 'a jump')
    await page.goBack()
    await expect(page, 'Back from the first place leaves the site').toHaveURL('about:blank')
  })
})
