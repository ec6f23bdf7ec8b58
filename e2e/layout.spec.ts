/** Tests that no control, caption or drawn node is covered, cut off or missing, in every view and at every size. */
import type { Locator, Page } from '@playwright/test'
import { test } from './fixtures.ts'
import {
  clickable,
  clickNode,
  closeDrawer,
  expect,
  MESH,
  newRun,
  node,
  openCondition,
  openLeipzig,
  openSession,
  rested,
  showDetails,
  showView,
  speed,
  switchOff,
  until,
  watcherOf,
} from './page.ts'
import { openPalette, runCommand } from './palette.ts'
import { RELEASED_SWEEP } from './server.ts'
import {
  compareWith,
  goTo,
  goToStep,
  openExample,
  openLesson,
  openSweepPage,
  seePsvr,
  viewLink,
} from './setup.ts'
import { expectPane, paneSwitch, showPane } from './stage.ts'
import { sentence, story } from './story.ts'
import { openTimeline, pause, play, slider, stepTo, timeButton } from './time.ts'
import {
  coveredOrCut,
  drawingShare,
  expectUncovered,
  missing,
  projectors,
  visibleControls,
  windowSizes,
} from './uncovered.ts'

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true })
/** Returns the ids and screen positions of all drawn nodes as one string, for comparison. */
const nodesOn = (page: Page): Promise<string> =>
  page.evaluate(() =>
    window.ringcast
      .drawnNodes()
      .map(({ id, x, y }) => [id, x, y].join())
      .join(' '),
  )

/** Opens Fig. 5 of the PSVR paper with its caption, and pauses after the first publication. */
async function openFigure(page: Page): Promise<void> {
  await openSession(page, MESH)
  await seePsvr(page)
  await expect(page.getByTestId('notice')).toBeVisible()
  await speed(page, 10)
  await until(page, () => window.ringcast.t > 32)
  await pause(page)
  // A busy machine pauses later. The demo publishes every 8 s from 27 s on, and a publication in flight adds text.
  const t = await page.evaluate(() => window.ringcast.t)
  if ((t - 27) % 8 < 3) await stepTo(page, t + 3)
}

/** Adds a compared run for each protocol, and waits until all runs have caught up. */
async function compareAll(page: Page, protocols: string[]): Promise<void> {
  for (const [k, title] of protocols.entries()) {
    await compareWith(page, title)
    await expect(page.getByTestId('compared')).toHaveCount(k + 2)
  }
  await expect(page.getByText('catching up')).toHaveCount(0)
}

/** Checks a view with the pictures that it shows, and then with the structure alone. */
async function expectBothUncovered(page: Page, view: string, needs: Locator[] = []): Promise<void> {
  await expectUncovered(page, view, windowSizes(), [paneSwitch(page), ...needs])
  const usual = await page.locator('.pictures').first().getAttribute('data-pane')
  await showPane(page, 'overlay')
  await expectUncovered(page, `${view}, with the structure alone`)
  await showPane(page, usual === 'both' ? 'both' : 'network')
}

const bar = (page: Page): Locator => page.getByRole('toolbar', { name: 'Present' })

/** Checks a view in Present, which needs its bar and a picture in addition to what the view `needs`. */
async function expectPresented(page: Page, view: string, needs: Locator[]): Promise<void> {
  const controls = [/^Back/, /^(Play|Pause)$/, /^Next/, /^Invite/, /^Ask/, /^Exit/].map((name) =>
    bar(page).getByRole('button', { name }),
  )
  await page.mouse.move(0, 0)
  await expectUncovered(page, `Present with ${view}`, projectors(), [
    ...controls,
    page.getByRole('application'),
    ...needs,
  ])
}

/** At each size, selects a node and brings up a hint. No node may move, and the actions must appear once. */
async function expectSteady(page: Page, id: string): Promise<void> {
  for (const [width, height] of windowSizes().toReversed()) {
    await page.setViewportSize({ width, height })
    await page.mouse.move(0, 0)
    await rested(page)
    const before = await nodesOn(page)
    await clickNode(page, id)
    await expect(page.getByText('Switch off', { exact: true })).toHaveCount(1)
    await page.mouse.move(0, 0)
    await rested(page)
    expect.soft(await nodesOn(page), `selected at ${width}`).toEqual(before)
    await page.keyboard.press('m')
    await expect(page.getByText('Click where')).toBeVisible()
    await rested(page)
    expect.soft(await nodesOn(page), `with a hint at ${width}`).toEqual(before)
    await page.keyboard.press('Escape')
    await page.keyboard.press('Escape')
  }
}

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  // A window in full screen cannot be resized, so the browser refuses, and Present fills the window instead.
  await page.addInitScript(() => {
    Element.prototype.requestFullscreen = () => Promise.reject(new Error('refused'))
  })
})

test('the layout check finds planted faults, and allows scrolling and open menus @slow', async ({ page }) => {
  await openFigure(page)
  await rested(page)
  await expect.poll(() => coveredOrCut(page)).toEqual([])
  const { x, y } = (await node(page, 'b')).screen!
  const share = (await button(page, 'Share').boundingBox())!
  const patch = (left: number, top: number, more: string): string =>
    `<div style="position: fixed; z-index: 50; left: ${left}px; top: ${top}px; width: 8px; height: 8px; ${more}"></div>`
  const GHOST = 'background: red; pointer-events: none'
  const CAPTION = 'p:has(> [data-testid=sentence])'
  const css = (rule: string): string => `<style>${rule.replaceAll(';', ' !important;')}</style>`
  const planted: [html: string, found: RegExp | null][] = [
    [patch(x + 2, y + 2, GHOST), /^node b of network is covered/],
    [patch(x - 4, y - 4, ''), /^node b of network is covered/],
    [patch(share.x + 2, share.y + 2, GHOST), /"Share" is covered/],
    [
      css(`${CAPTION} { width: 90px; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }`),
      /^text ".*publication.* is cut off/,
    ],
    [
      css(
        `${CAPTION} { width: 60px; display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; overflow: hidden; }`,
      ),
      /^text ".* is cut off by <p main>/,
    ],
    [css(`${CAPTION} { width: 200px; height: 36px; overflow: auto; }`), null],
    [
      css(
        ':has([data-testid=notice]) { z-index: auto; } [data-testid=notice] { position: fixed; z-index: 50; top: 0; left: 0; right: 0; height: 52px; background: white; }',
      ),
      /^text "Ringcast" is covered/,
    ],
    [css('[data-picture=network] { translate: -600px; }'), /^node r of network is cut off/],
    [css('header.top { translate: 40px; }'), /"Share" is cut off/],
    [css('header.top { min-width: 2000px; }'), /^the page scrolls sideways/],
    [
      '<h2 style="position: fixed; top: 99px; width: 30px; overflow-wrap: anywhere">Flooding</h2>',
      /is broken/,
    ],
    ['<p aria-label="What you see" style="height: 5px; overflow: auto">A step</p>', /must be scrolled/],
    [css('select { width: 30px; }'), /^<select.* is cut off/],
  ]
  for (const [html, found] of planted) {
    await page.evaluate((text) => document.body.insertAdjacentHTML('beforeend', text), html)
    const problems = await coveredOrCut(page)
    if (found) expect.soft(problems, html).toContainEqual(expect.stringMatching(found))
    else expect.soft(problems, html).toEqual([])
    await page.evaluate(() => document.body.lastElementChild?.remove())
    await rested(page)
  }
  const needs = [button(page, 'Share')]
  expect(await missing(needs)).toEqual([])
  for (const rule of ['display: none;', 'visibility: hidden;', 'translate: 0 -40px;']) {
    await page.evaluate(
      (text) => document.body.insertAdjacentHTML('beforeend', text),
      css(`.share-button { ${rule} }`),
    )
    expect.soft(await missing(needs), rule).toEqual([expect.stringMatching(/Share.* is missing/)])
    await page.evaluate(() => document.body.lastElementChild?.remove())
  }
  await expect((await openPalette(page)).getByRole('option').first()).toBeVisible()
  expect(await coveredOrCut(page)).toEqual([])
})

test.describe('a newcomer', () => {
  test.use({ newcomer: true, viewport: { width: 1024, height: 768 } })

  test('sees nothing covered or cut off in any step of the introduction @slow', async ({ page }) => {
    await page.goto('/')
    const caption = page.getByRole('complementary', { name: 'What you see' })
    const next = caption.getByRole('button').last()
    await expect(caption).toContainText('virtual ring')
    for (let step = 1; await button(page, 'Skip introduction').isVisible(); step++) {
      await expect(next).toBeEnabled({ timeout: 60_000 })
      // Resizing lays the caption out afresh, so it is first checked as it has appeared.
      await expect
        .configure({ soft: true })
        .poll(() => coveredOrCut(page))
        .toEqual([])
      await expectUncovered(page, `step ${step} of the introduction`)
      const label = await caption.getByRole('heading').innerText()
      // A button that moves can leave the pointer on the picture.
      await page.mouse.move(4, 200)
      await next.press('Enter')
      await expect(caption.filter({ hasText: label })).toBeHidden()
    }
  })
})

test('a run on Leipzig has few controls, fills most of the window, and has nothing covered @slow', async ({
  page,
}) => {
  await openLeipzig(page)
  await until(page, () => window.ringcast.publications.length > 0)
  await pause(page)
  await expectPane(page, 'both')
  await expect(sentence(page)).toContainText('publication')
  for (const [width, height] of [
    [1024, 768],
    [1440, 900],
  ] as const) {
    await page.setViewportSize({ width, height })
    await rested(page)
    // The story line has a link to the route, and one to the optimum once every subscriber has the publication.
    const controls = (await visibleControls(page)).filter((name) => !name.startsWith('The optimum is'))
    expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(18)
    expect(await drawingShare(page), `at ${width}`).toBeGreaterThanOrEqual(0.65)
    const [map, ring] = await Promise.all(
      ['Network', 'Virtual ring'].map((name) => page.getByRole('application', { name }).boundingBox()),
    )
    expect([map?.x, ring?.x, map?.width, ring?.width]).toEqual([0, width / 2, width / 2, width / 2])
  }
  await expectUncovered(page, 'the run on a phone that lies on its side', [[844, 390]])
  await expectBothUncovered(page, 'the run', [
    timeButton(page, 'Play'),
    button(page, 'Share'),
    sentence(page),
  ])
  await clickNode(page, await clickable(page))
  await expect((await showDetails(page)).getByRole('table').first()).toBeVisible()
  await expectUncovered(page, 'the details of a node')
  await closeDrawer(page)
  await page.keyboard.press('Escape')
  await page.keyboard.press('t')
  await expectPresented(page, 'the run', [sentence(page), paneSwitch(page)])
  await expectUncovered(page, 'Present on a phone', [[390, 844]], [button(page, 'Exit')])
})

test('nothing is covered with a caption, a selection, Present mode or the Code view @slow', async ({
  page,
}) => {
  await openFigure(page)
  await expectBothUncovered(page, 'a caption')
  await page.keyboard.press('v')
  await expect(page.locator('.cm-editor')).toBeVisible()
  await expectBothUncovered(page, 'the code')
  await clickNode(page, 'd')
  await expect(page.getByRole('menu')).toHaveCount(1)
  await expectUncovered(page, 'the code with a selected node')
  await page.keyboard.press('Escape')
  await page.keyboard.press('t')
  await expect(sentence(page)).toBeVisible()
  await expectPresented(page, 'the code', [page.locator('.cm-editor')])
  await page.keyboard.press('v')
  await button(page, 'Layers').click()
  await expectPresented(page, 'a caption and the layers', [
    sentence(page),
    slider(page),
    page.locator('[data-layer=tree]'),
  ])
  await button(page, 'Layers').click()
  await button(page, 'Ask').click()
  await button(page, 'A choice').click()
  const form = page.getByRole('dialog', { name: 'Ask the audience' })
  const ask = form.getByRole('button', { name: 'Ask', exact: true })
  await expectPresented(page, 'the form of a poll', [ask, form.getByRole('button', { name: 'Hide a fault' })])
})

test('long names and a warning are not covered, and a lesson closes the code and the warning @slow', async ({
  page,
}) => {
  await openSession(page, {
    version: 1,
    topology: { kind: 'geometric', n: 20, range_m: 300, side_m: 600 },
    radio: { kind: 'log-distance', mac: 'ieee802.15.4', tx_dbm: 19 },
    protocol: { name: 'psvr' },
    duration_s: 600,
    events: [{ t: 900, do: 'fail-node', node: '3' }],
  })
  const names = page.locator('header.top .nm')
  await expect(names).toHaveText(/^\s*PSVR\s+on a random network with .*802\.15\.4/)
  await expectUncovered(page, 'long names')
  await page.setViewportSize({ width: 1440, height: 900 })
  const tallest = (): Promise<number> =>
    names.evaluateAll((all) => Math.max(...all.map((one) => one.clientHeight)))
  await expect.poll(tallest).toBeLessThan(24)

  await goTo(page, 'Code')
  await expect(page.locator('.cm-editor')).toBeVisible()
  const conditions = await openCondition(page, 'Radio')
  await page.keyboard.press('Escape')
  await expect(conditions).toBeHidden()
  await expect(page.getByTestId('editor')).toBeVisible()
  await expect(story(page)).toContainText('warning')
  await expect.poll(async () => (await story(page).boundingBox())?.width).toBeGreaterThan(300)

  await newRun(page, async () => void (await openLesson(page, 'From a tree to a ring')))
  await expect(page.getByTestId('editor')).toBeHidden()
  expect(await page.getByText(/This run has (a )?warning/).count()).toBe(0)
})

test('nothing is covered in a past moment, with the events or totals open, or with a hint @slow', async ({
  page,
}) => {
  await openFigure(page)
  await showView(page, 'Events')
  await page.keyboard.press('j')
  await expect(page.getByTestId('moment')).toBeVisible()
  await expectUncovered(page, 'the past, with the events')
  await showView(page, 'Totals')
  await page.keyboard.press('b')
  await openTimeline(page)
  await expect(page.getByRole('list', { name: 'Branches' })).toBeVisible()
  await expectUncovered(page, 'a branch, with the totals')

  await openSession(page, {
    version: 1,
    topology: { kind: 'grid', rows: 3, cols: 3 },
    protocol: { name: 'shen' },
    duration_s: 600,
  })
  await expect(page.getByRole('group', { name: 'No subscribers' })).toBeVisible()
  await expectBothUncovered(page, 'a hint beside a tree')
})

test('nothing is covered in comparisons of two and four runs @slow', async ({ page }) => {
  await openFigure(page)
  for (const [k, title] of ['Flooding', 'RingPS', 'Shen'].entries()) {
    await compareWith(page, title)
    await showView(page, 'Metrics')
    await expect(page.getByTestId('figures').getByRole('columnheader')).toHaveCount(k + 2)
    if (k === 1) continue
    await expectUncovered(page, `the metrics of ${k + 2} runs`)
    await closeDrawer(page)
    await expectBothUncovered(page, `a comparison of ${k + 2}`)
  }
  await showView(page, 'Metrics')
  await page.setViewportSize({ width: 1280, height: 720 })
  await expect(page.getByTestId('figures').getByRole('row').last()).toBeInViewport({ ratio: 0.99 })
  await closeDrawer(page)
  await page.keyboard.press('t')
  await expectPresented(page, 'a comparison', [paneSwitch(page), page.getByTestId('compared').last()])
})

test('nothing is covered in four runs with mobile nodes, their brokers and their routes @long', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  await openSession(page, MESH)
  await openExample(page, /^A passenger/)
  await speed(page, 10)
  await until(page, () => window.ringcast.t > 70)
  // At a high speed, the pause could come so late that the next publication is on its way.
  await speed(page, 2)
  await until(page, () => window.ringcast.t > 84.9)
  await pause(page)
  await compareAll(page, ['Simple Routing', 'MFT-PubSub', 'AODV'])
  await expectBothUncovered(page, 'four mobile runs')

  await page.getByTestId('compared').first().getByRole('button', { name: 'Why?', exact: true }).click()
  await expect(page.getByTestId('why-card')).toBeVisible()
  await until(page, () => window.ringcast.present !== null && !window.ringcast.replaying)
  await rested(page)
  const xOf = (id: string): Promise<number> =>
    page.evaluate((one) => window.ringcast.node(one)!.screen!.x, id)
  // The publisher is at 4 m and s2 at 110 m. The passenger has passed the last broker, which is at 154 m.
  const pixelsPerMetre = ((await xOf('s2')) - (await xOf('p'))) / (110 - 4)
  expect(4 + ((await xOf('s1')) - (await xOf('p'))) / pixelsPerMetre).toBeGreaterThan(154)
})

test('the ring of one of four runs is legible beside the code @long', async ({ page }) => {
  await openFigure(page)
  await compareAll(page, ['Flooding', 'RingPS', 'Shen'])
  await showPane(page, 'overlay')
  await page.keyboard.press('v')
  await expect(page.locator('.cm-editor')).toBeVisible()
  // The sentence depends on the moment of the pause. It is longest while a publication is on its way.
  await sentence(page).evaluate((words) => {
    words.textContent =
      'Flooding reached both subscribers with 6 transmissions. PSVR has used 2, RingPS has used 1 and Shen has used 2, and none of them is finished.'
  })
  await expectUncovered(page, 'four runs with the code')
  const ring = page.getByRole('application', { name: /^Virtual ring of PSVR/ })
  for (const [width, height] of windowSizes().filter(([wide]) => wide > 640)) {
    await page.setViewportSize({ width, height })
    await expect
      .poll(() => ring.evaluate((one) => Math.min(one.clientWidth, one.clientHeight)))
      .toBeGreaterThanOrEqual(190)
  }
})

test('the story line stays visible beside the code, and the ring stays large @slow', async ({ page }) => {
  await openFigure(page)
  await page.keyboard.press('v')
  await expect(button(page, 'Check')).toBeVisible()
  for (const [width, height] of windowSizes()) {
    await page.setViewportSize({ width, height })
    await expect(sentence(page)).toBeVisible()
  }

  await page.setViewportSize({ width: 1440, height: 900 })
  await showPane(page, 'overlay')
  await expect(page.locator('.cm-editor')).toBeVisible()
  const ring = page.getByRole('application', { name: 'Virtual ring' })
  for (const [width, height] of windowSizes()) {
    await page.setViewportSize({ width, height })
    await rested(page)
    await expect
      .poll(() => ring.evaluate((one) => Math.min(one.clientWidth, one.clientHeight)), `at ${width}`)
      .toBeGreaterThanOrEqual(width > 640 ? 380 : 300)
  }
})

test('nothing is covered in a lesson, also with its code @slow', async ({ page }) => {
  await page.goto('/#lesson.leases')
  await expect(button(page, 'Run it')).toBeEnabled({ timeout: 60_000 })
  await expectSteady(page, 'B')
  await page.setViewportSize({ width: 1440, height: 900 })
  await clickNode(page, 'B')
  await expectUncovered(page, 'a lesson with a selected node', windowSizes(), [button(page, 'Run it')])
  await expect((await showDetails(page)).getByRole('table').first()).toBeVisible()
  await expectUncovered(page, 'a lesson with the details of a node')
  await closeDrawer(page)
  await page.keyboard.press('Escape')
  await button(page, 'Run it').click()
  await speed(page, 100)
  await expect(page.getByText('Lines of clean that ran')).toBeVisible({ timeout: 60_000 })
  await expect(viewLink(page, 'Learn')).toHaveAttribute('aria-current', 'page')
  await expect(page.getByRole('combobox', { name: 'Step', exact: true })).toBeInViewport()
  await expectUncovered(page, 'a lesson with code', windowSizes(), [
    button(page, 'Next'),
    page.locator('.cm-editor'),
  ])
  await button(page, 'Present').click()
  await expectPresented(page, 'a lesson with code', [...(await textsOf(page)), page.locator('.cm-editor')])
  await button(page, 'Exit').click()
  await runCommand(page, '10 s back')
  await expectUncovered(page, 'the past of a lesson', windowSizes(), [button(page, 'Run it')])
})

/** The title, the paragraphs and the options that the lesson's step shows now. */
async function textsOf(page: Page): Promise<Locator[]> {
  const step = page.getByRole('group', { name: /^Step \d/ })
  await expect(step).toBeVisible()
  return step.locator('h2, .text > p, label').filter({ visible: true }).all()
}

test('nothing is covered in a presented lesson with a poll, a challenge or messages in flight @slow', async ({
  page,
}) => {
  await page.goto('/#lesson.why-a-ring.3')
  await expect(button(page, 'Run it')).toBeEnabled({ timeout: 60_000 })
  await button(page, 'Present').click()
  await expect(bar(page)).toBeVisible()
  const texts = await textsOf(page)
  await button(page, 'Ask').click()
  await page.getByRole('button', { name: /^Ask: / }).click()
  await expect(button(page, 'Show the answers')).toBeVisible()
  await expectPresented(page, 'a lesson and its poll', [
    ...texts,
    paneSwitch(page),
    button(page, 'Show the answers'),
  ])

  await goToStep(page, 4)
  const challenge = [button(page, 'Run it'), button(page, 'Show a solution')]
  await expectPresented(page, 'a challenge', [...(await textsOf(page)), ...challenge])

  await page.goto('/#lesson.out-of-order.3')
  const hold = button(page, 'Hold UNSUB from B to A')
  await expect(hold).toBeVisible({ timeout: 60_000 })
  await expectPresented(page, 'the messages in flight', [...(await textsOf(page)), ...challenge, hold])
})

test('nothing is covered in an exercise @slow', async ({ page }) => {
  await page.goto('/#lesson.mend-the-rule')
  await expect(page.getByTestId('editor').locator('.cm-content')).toBeVisible({ timeout: 60_000 })
  const needs = [button(page, 'Check'), page.locator('.cm-editor')]
  await expectBothUncovered(page, 'an exercise', needs)
  await button(page, 'Present').click()
  await expectPresented(page, 'an exercise', [
    ...needs,
    page.getByRole('heading', { name: 'Fix the printed rule' }),
  ])
})

test('nothing is covered in the form and the result of a sweep @slow', async ({ page }) => {
  await openSession(page, MESH)
  await openSweepPage(page)
  await expect(page.getByRole('region', { name: 'Ask about your run' })).toBeVisible()
  await expectUncovered(page, 'the questions of a sweep')
  await page.getByRole('button', { name: 'Your own question' }).click()
  await expect(page.getByTestId('sweep-start')).toBeVisible()
  await expectUncovered(page, 'the form of a sweep')
  await page.goto(`/sweep/${RELEASED_SWEEP}#run=0`)
  await expect(page.getByTestId('sweep-chart')).toHaveAttribute('data-dots', '6')
  await test.step('the chart and the chosen run have at least 60 % of the window', async () => {
    await page.setViewportSize({ width: 1440, height: 900 })
    let area = 0
    for (const part of [
      page.getByTestId('sweep-chart'),
      page.getByRole('region', { name: 'Chosen run', exact: true }),
    ]) {
      await expect(part).toBeInViewport({ ratio: 0.99 })
      const box = await part.boundingBox()
      area += (box?.width ?? 0) * (box?.height ?? 0)
    }
    expect(area / (1440 * 900)).toBeGreaterThanOrEqual(0.6)
  })
  await expectUncovered(page, 'the result of a sweep')
})

test('no node moves when a caption or a selection comes or goes, and the actions appear once @slow', async ({
  page,
}) => {
  await openFigure(page)
  await expectSteady(page, 'e')
  await page.keyboard.press('v')
  await expect(page.locator('.cm-editor')).toBeVisible()
  await expectSteady(page, 'e')
  await rested(page)
  const before = await nodesOn(page)
  await button(page, 'Dismiss').click()
  await rested(page)
  expect(await nodesOn(page)).toEqual(before)
  await switchOff(page, 'e')
})

test('a viewer switches the pictures, and finds the digest with the totals @slow', async ({ page }) => {
  await openFigure(page)
  const viewer = await watcherOf(page)
  const pictures = (): Promise<(string | null)[]> =>
    viewer.getByRole('application').evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel))
  await viewer.emulateMedia({ reducedMotion: 'reduce' })
  await expect(paneSwitch(viewer).getByRole('button')).toHaveText(['Map', 'Both', 'Ring'])
  await expect.poll(pictures).toEqual(['Network', 'Virtual ring'])
  await showPane(viewer, 'overlay')
  expect(await pictures()).toEqual(['Virtual ring'])
  await viewer.keyboard.press('o')
  await expect.poll(pictures).toEqual(['Network'])
  await expect(paneSwitch(viewer).getByRole('button', { pressed: true })).toHaveText('Map')
  await viewer.keyboard.press('o')
  await expect.poll(pictures).toEqual(['Network', 'Virtual ring'])

  const digest = (await page.evaluate(() => window.ringcast.digest)) ?? ''
  await expect(viewer.getByText(digest)).toHaveCount(0)
  await showView(viewer, 'Totals')
  await expect(viewer.getByTestId('digest')).toHaveText(digest)
  await expect(viewer.getByTestId('events')).toHaveText(/^[\d,]+ events/)
})

test('the picture switch, legend entries and Fit appear only where they apply @slow', async ({ page }) => {
  const open = (name: string): Promise<void> =>
    openSession(page, {
      version: 1,
      topology: { kind: 'grid', rows: 3, cols: 3 },
      protocol: { name },
      duration_s: 600,
    })
  const legend = page.getByTestId('symbols')
  await open('shen')
  await expect(paneSwitch(page).getByRole('button')).toHaveText(['Map', 'Both', 'Tree'])
  await expect(legend).toContainText('does not subscribe')
  await expect(legend, 'the nodes have no tree yet').not.toContainText('tree link')
  await play(page)
  await expect(legend).toContainText('tree link')
  await pause(page)
  await expect(legend).not.toContainText(/subscriber|switched off/)

  await expect(button(page, 'Fit')).toHaveCount(0)
  await expect(page.getByRole('application', { name: 'Tree' })).toBeVisible()
  await rested(page)
  const whole = (await node(page, '0')).screen
  await runCommand(page, 'Zoom in')
  await expect(button(page, 'Fit')).toHaveCount(2)
  await page.getByRole('region', { name: 'Network' }).getByRole('button', { name: 'Fit' }).click()
  await expect(button(page, 'Fit')).toHaveCount(1)
  await expect.poll(async () => (await node(page, '0')).screen).toEqual(whole)

  await newRun(page, () => open('flooding'))
  await expect(paneSwitch(page)).toHaveCount(0)
  await expect(page.getByRole('application')).toHaveCount(1)
  await expect(legend).not.toContainText('tree link')
  await switchOff(page, '4')
  await expect(legend).toContainText('switched off')
})
