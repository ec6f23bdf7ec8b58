/** Provides the helpers that the browser tests share: reading the run through `window.ringcast`, and clicking nodes. */
import type { Locator, Page } from '@playwright/test'
import { expect } from './fixtures.ts'

interface NodeView {
  index: number
  alive: boolean
  subscriber: boolean
  root: boolean
  wrong: boolean
  parent: string | null
  depth: number
  broker: string | null
  kept: number
  positions: number[]
  screen: { x: number; y: number } | null
}

interface Ringcast {
  readonly t: number
  readonly drawn: number
  readonly present: number | null
  readonly frame: number
  readonly replaying: boolean
  readonly digest: string | null
  readonly digestAt: number
  readonly verified: boolean | null
  readonly session: string
  readonly live: boolean
  readonly playing: boolean
  readonly hurrying: boolean
  readonly protocol: string | null
  readonly radio: string
  readonly commands: string[]
  readonly dropped: Record<string, number>
  readonly bursts: number
  readonly delivery: {
    publications: number
    expected: number
    reached: number
    onItsWay: number
    kept: number
  } | null
  readonly recovery: { t: number; seconds: (number | null)[]; rounds: (number | null)[] } | null
  readonly selected: string | null
  readonly phase: 'growing' | 'healing' | 'legitimate' | 'relapse' | 'unjudged' | null
  readonly layers: { name: string; wrong: number; since: number | null }[]
  readonly publications: {
    id: string
    node: string
    expected: number
    delivered: number
    duplicates: number
  }[]
  readonly links: (readonly [string, string])[]
  timeX(t: number): number | null
  nodes(): string[]
  /** `picture` is the `data-picture` attribute of the element that draws the node. */
  drawnNodes(): { picture: string; id: string; x: number; y: number; r: number }[]
  drawnMessages(): { picture: string; type: string; from: string; to: string; x: number; y: number }[]
  /** A point at which a click selects the link, and no node or message on it. */
  linkPoint(a: string, b: string, picture?: string): { x: number; y: number } | null
  readonly pictures: {
    element: HTMLElement
    kinds?: readonly { hidden?: boolean }[]
    paths?: { path: readonly object[] }
    spots(): { node: number; x: number; y: number }[]
    draw(pen: CanvasRenderingContext2D): void
  }[]
  node(id: string): NodeView | null
}

declare global {
  interface Window {
    ringcast: Ringcast
  }
}

/** Waits until `what` returns true. It is evaluated in the page, so it can read `window.ringcast`. */
export async function until(page: Page, what: () => boolean, timeout = 60_000): Promise<void> {
  await page.waitForFunction(what, undefined, { timeout, polling: 'raf' })
}

/** Waits until the page is connected to a run. Starting the engine in the browser takes seconds, or more under load. */
export const live = (page: Page): Promise<void> => until(page, () => window.ringcast?.live === true, 180_000)

/** Waits until all layers of the run are legitimate. */
export const legitimate = (page: Page): Promise<void> =>
  until(page, () => window.ringcast.phase === 'legitimate', 60_000)

/** Runs the start-up at high speed until all layers are legitimate, then returns to normal speed. */
export async function grown(page: Page): Promise<void> {
  await live(page)
  await speed(page, 20)
  await legitimate(page)
  await speed(page, 1)
}

/** Returns the state of a node as the page shows it, and throws if there is no such node. */
export async function node(page: Page, id: string): Promise<NodeView> {
  const found = await page.evaluate((wanted) => window.ringcast.node(wanted), id)
  if (!found) throw new Error(`no node ${id}`)
  return found
}

/** Calls `start`, waits for the new run that it opens, and returns the id of the replaced session. */
export async function newRun(page: Page, start: () => Promise<void>): Promise<string> {
  const before = await page.evaluate(() => window.ringcast.session)
  await start()
  await page.waitForFunction((id) => window.ringcast.live && window.ringcast.session !== id, before)
  return before
}

/** A scenario with 17 nodes and three subscribers, for tests that do not depend on the size of the network. */
export const MESH = {
  version: 1,
  name: 'A small mesh',
  topology: { kind: 'builtin', name: 'mesh-17' },
  radio: { kind: 'ideal', delay_s: 0.12 },
  protocol: { name: 'psvr', params: { number_s: 0.5, lease_s: 3, forget_s: 8 } },
  events: [
    { t: 2, do: 'subscribe', node: 'P', channel: 'weather' },
    { t: 2, do: 'subscribe', node: 'A', channel: 'weather' },
    { t: 3, do: 'subscribe', node: 'L', channel: 'weather' },
    { t: 20, do: 'publish', node: 'G', channel: 'weather' },
  ],
  duration_s: 600,
}

/** Opens the small mesh by a link, and presses Play. */
export async function openMesh(page: Page, url = ''): Promise<void> {
  await openSession(page, MESH, url)
  await page.getByRole('button', { name: 'Play' }).click()
}

/** Opens the playground on the 210 nodes of Leipzig, which play at once, instead of its first example. */
export async function openLeipzig(page: Page, url = ''): Promise<void> {
  await page.route('**/api/sessions', (route) =>
    route.continue(
      route.request().postData()?.includes('psvr-ring') ? { postData: { example: 'first-visit' } } : {},
    ),
  )
  await page.goto(`${url}/`)
  await live(page)
}

/** Opens and returns another tab that watches this tab's session. */
export async function watcherOf(page: Page): Promise<Page> {
  const watcher = await page.context().newPage()
  await watcher.goto(`/#watch.${await page.evaluate(() => window.ringcast.session)}`)
  await live(watcher)
  return watcher
}

/** Lifts the time limit with which *Make my own copy* measures the link, so that a busy machine does not seem slow. */
export async function onFastLink(page: Page): Promise<void> {
  await page.evaluate(() => void (AbortSignal.timeout = () => new AbortController().signal))
}

/** Fakes the LAN address that a loopback server lacks. tests/backend/http/test_addresses.py tests finding a real one. */
export async function serveClass(page: Page, lan_url: string): Promise<void> {
  const health = (await (await page.request.get('/api/health')).json()) as object
  await page.route('/api/health', (route) => route.fulfill({ json: { ...health, lan_url } }))
}

/** The paths of links by their scenarios. Making a link costs a session, and many tests open the same scenario. */
const paths = new Map<string, string>()

/** Creates a session for the scenario, and returns the URL path of its link. */
export async function linkTo(page: Page, scenario: object, url: string): Promise<string> {
  const made = await page.request.post(`${url}/api/sessions`, { data: { scenario } })
  const { id } = (await made.json()) as { id: string }
  const kept = await page.request.get(`${url}/api/sessions/${id}/link`)
  const { url_path: path } = (await kept.json()) as { url_path: string }
  return path
}

/** Opens a scenario by a link. */
export async function openSession(page: Page, scenario: object, url = ''): Promise<void> {
  const key = url + JSON.stringify(scenario)
  const path = paths.get(key) ?? (await linkTo(page, scenario, url))
  paths.set(key, path)
  await page.goto(`${url}${path}`)
  await live(page)
}

/** Follows a link to another scenario in a page that shows a run. The page is not loaded again, so its Python stays. */
export async function followLink(page: Page, scenario: object, url = ''): Promise<void> {
  await newRun(page, () => openSession(page, scenario, url))
}

/** The button of the header that says what is simulated. Its text for screen readers adds traffic, movement and seed. */
export const conditions = (page: Page): Locator => page.getByRole('banner').locator('.pick')

export const setupPanel = (page: Page): Locator => page.getByRole('dialog', { name: 'Set up a run' })

/** Shows a section of the set-up panel, which is opened if it is closed. */
export async function openCondition(
  page: Page,
  which: 'Network' | 'Protocol' | 'Radio' | 'Traffic' | 'Movement' | 'Seed',
): Promise<Locator> {
  if ((await conditions(page).getAttribute('aria-expanded')) !== 'true') await conditions(page).click()
  const sections = setupPanel(page).getByRole('group', { name: 'Sections' })
  await sections.getByRole('button', { name: new RegExp(`^${which}`) }).click()
  return setupPanel(page)
}

/** Opens the set-up panel, which begins with the networks. */
export const openNetworks = (page: Page): Promise<void> => conditions(page).click()

/** Opens a scenario document as a visitor would: as a file. */
export async function openScenario(page: Page, scenario: Record<string, unknown>): Promise<void> {
  const buffer = Buffer.from(JSON.stringify(scenario))
  await openNetworks(page)
  await page.getByRole('button', { name: 'Open a file' }).click()
  await newRun(page, () =>
    page.getByTestId('file').setInputFiles({ name: 'scenario.json', mimeType: 'application/json', buffer }),
  )
}

/** Selects the simulation speed. */
export async function speed(page: Page, value: number): Promise<void> {
  await page.getByRole('combobox', { name: 'Speed' }).selectOption(String(value))
}

/**
 * Waits until the canvases are painted again. A click on a canvas hits what was painted last. Playwright's own waiting does
 * not cover that, because it counts the browser's frames and not the slower ones of fixtures.ts.
 */
export async function repainted(page: Page): Promise<void> {
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
}

/** Waits until the camera rests: every node stays where it is for five frames. */
export async function rested(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const look = (): string =>
      JSON.stringify(window.ringcast.nodes().map((id) => window.ringcast.node(id)?.screen))
    for (let before = '', still = 0, pictures = 0; pictures < 300; pictures++) {
      await new Promise(requestAnimationFrame)
      const now = look()
      still = now === before ? still + 1 : 0
      if (still === 5) return
      before = now
    }
    throw new Error('the camera does not come to rest')
  })
}

/**
 * Returns the id of a live node that has children and is neither the root nor a subscriber. No other node is near it and
 * nothing lies above it, so a click hits it.
 */
export async function clickable(page: Page, skip: readonly string[] = []): Promise<string> {
  await rested(page)
  const found = await page.evaluate((not) => {
    const view = window.ringcast
    const all = view.nodes().map((id) => ({ id, at: view.node(id) }))
    const parents = new Set(all.map(({ at }) => at?.parent))
    const apart = (a: { x: number; y: number }, b: { x: number; y: number }): number =>
      Math.hypot(a.x - b.x, a.y - b.y)
    return all.find(({ id, at }) => {
      if (!at?.screen || !at.alive || at.root || at.subscriber || !parents.has(id) || not.includes(id))
        return false
      const { screen } = at
      const free = all.every(
        ({ id: other, at: o }) => other === id || !o?.screen || apart(o.screen, screen) > 9,
      )
      const above = document.elementFromPoint(screen.x, screen.y)
      return free && above instanceof HTMLElement && above.closest('[data-picture=network]') !== null
    })?.id
  }, skip)
  if (found === undefined) throw new Error('no node stands free')
  return found
}

export async function clickNode(page: Page, id: string): Promise<void> {
  await rested(page)
  const { screen } = await node(page, id)
  if (!screen) throw new Error(`${id} is not on the screen`)
  await page.mouse.click(screen.x, screen.y)
}

/** Selects the link between two nodes in the map of this name, or the node if both are the same. */
export async function clickBetween(
  page: Page,
  ends: readonly [string, string],
  map = 'Network',
): Promise<void> {
  const picture = page.getByRole('application', { name: map, exact: true })
  await rested(page)
  const found = await page.waitForFunction(
    ([a, b, name]) =>
      a === b
        ? window.ringcast.drawnNodes().find((one) => one.picture === name && one.id === a)
        : window.ringcast.linkPoint(a, b, name),
    [...ends, (await picture.getAttribute('data-picture')) ?? ''] as const,
  )
  const { x, y } = (await found.jsonValue())!
  await page.mouse.click(x, y)
}

/** Counts the pixels that are not transparent on the map's canvas of nodes. */
export async function painted(page: Page): Promise<number> {
  return page.evaluate(() => {
    const canvas = document.querySelector<HTMLCanvasElement>(
      '[data-picture=network] canvas[data-layer=nodes]',
    )
    const context = canvas?.getContext('2d')
    if (!canvas || !context || !canvas.width) return 0
    const { data } = context.getImageData(0, 0, canvas.width, canvas.height)
    let ink = 0
    for (let i = 3; i < data.length; i += 4) if ((data[i] ?? 0) > 0) ink++
    return ink
  })
}

/** The card of the selected node, link or message. It is not shown while the drawer shows the selection. */
export const card = (page: Page): Locator => page.getByTestId('card')

export const drawer = (page: Page): Locator => page.getByRole('complementary', { name: 'Drawer' })

/** Opens the drawer, if it is closed, and chooses one of its tabs. */
export async function showView(
  page: Page,
  name: 'In flight' | 'Events' | 'Totals' | 'Metrics',
): Promise<void> {
  if (!(await drawer(page).isVisible())) {
    await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur())
    await page.keyboard.press('i')
  }
  await drawer(page).getByRole('tab', { name, exact: true }).click()
}

/** Shows everything about the selected node or link, and returns the drawer. */
export async function showDetails(page: Page): Promise<Locator> {
  await expect(page.getByTestId('node-menu').or(drawer(page)).first()).toBeVisible()
  if (await drawer(page).isVisible()) await drawer(page).getByRole('tab').first().click()
  else await clickInCard(page, 'Details')
  await expect(drawer(page).getByRole('tab').first()).toHaveAttribute('aria-selected', 'true')
  return drawer(page)
}

export async function closeDrawer(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Close the drawer' }).click()
  await expect(drawer(page)).toHaveCount(0)
}

const clickInCard = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByTestId('node-menu').getByRole('menuitem', { name }).click()

const UNDER_MORE = ['Corrupt', 'Move', 'Attach to a router', 'Link', 'Remove']

/** Chooses an action on the selection. If the card does not offer that action, this opens the drawer and leaves it open. */
export async function menuItem(page: Page, name: string | RegExp): Promise<void> {
  const matches = (label: string): boolean => (typeof name === 'string' ? name === label : name.test(label))
  const isRare = UNDER_MORE.some(matches) || (typeof name === 'string' && name.includes('→'))
  const { width = Infinity, height = Infinity } = page.viewportSize() ?? {}
  const isPhone = width <= 640 || height < 500
  const menu = page.getByTestId('node-menu')
  await expect(menu).toBeVisible()
  const isOffered = (await menu.getByRole('menuitem', { name }).count()) > 0
  if (!isOffered && (isRare || (isPhone && ['Publish', 'Subscribe', 'Unsubscribe'].some(matches))))
    await showDetails(page)
  const more = drawer(page).getByRole('button', { name: 'More actions' })
  if (!isRare || !(await more.isVisible())) return clickInCard(page, name)
  await more.click()
  await page.getByRole('dialog', { name: 'More actions' }).getByRole('button', { name, exact: true }).click()
}

/** Fails a node as a visitor would, and waits until the run shows that. */
export async function switchOff(page: Page, id: string): Promise<void> {
  await clickNode(page, id)
  await menuItem(page, 'Switch off')
  await page.waitForFunction((failed) => window.ringcast.node(failed)?.alive === false, id)
}

/** Fails a link as a visitor would, in the map of this name, and waits until the run has the command. */
export async function cutLink(page: Page, ends: readonly [string, string], map?: string): Promise<void> {
  await clickBetween(page, ends, map)
  await cutSelectedLink(page)
}

/** Fails the selected link, and waits until the run has the command. */
export async function cutSelectedLink(page: Page): Promise<void> {
  const cuts = (): Promise<number> =>
    page.evaluate(() => window.ringcast.commands.filter((name) => name === 'fail-link').length)
  const before = await cuts()
  await menuItem(page, /^Cut( link)?$/)
  await expect.poll(cuts).toBe(before + 1)
}

export { expect }

/** Drops a file with this text on the page. */
export async function dropFile(page: Page, name: string, text: string): Promise<void> {
  const dataTransfer = await page.evaluateHandle(
    (file) => {
      const data = new DataTransfer()
      data.items.add(new File([file.text], file.name))
      return data
    },
    { name, text },
  )
  await page.getByRole('main').dispatchEvent('drop', { dataTransfer })
}
