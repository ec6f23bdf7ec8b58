/** Takes the manual's labelled picture of the screen: `make picture`. The tour explains its numbers. */
import { readFileSync } from 'node:fs'
import type { Locator, Page, WebSocketRoute } from '@playwright/test'
import { makePicture } from './manualPicture.ts'
import { card, clickNode, conditions, openSession, rested } from './page.ts'
import { sentence } from './story.ts'

const FRAMES = 'build/screen'
const { scenario } = JSON.parse(readFileSync('backend/examples/psvr-ring.json', 'utf8')) as {
  scenario: { events: object[] }
}
const CUT = { t: 41, do: 'fail-link', link: ['A', 'H'] }
/** The repair is under way, and a subscriber has missed a publication. */
const SHOWN_S = 44.4

/** The parts in the order of their numbers, each with the offset of its number from its top left corner, in px. */
const parts = (page: Page): [Locator, number, number][] => [
  [page.getByRole('navigation', { name: 'Views' }), 133, 46],
  [conditions(page), 345, 18],
  [page.getByRole('button', { name: 'Actions and search' }), -14, 18],
  [sentence(page), 395, 12],
  [page.getByTestId('repair'), -18, 14],
  [card(page), 250, 19],
  [page.getByRole('application', { name: 'Network', exact: true }), 30, 80],
  [page.getByRole('application', { name: 'Virtual ring' }), 30, 80],
  [page.getByRole('toolbar', { name: 'Time' }), 295, 14],
]

function drawNumber(part: Element, [number, dx, dy]: readonly [number, number, number]): void {
  const { x, y } = part.getBoundingClientRect()
  const disc = document.body.appendChild(document.createElement('b'))
  disc.textContent = String(number)
  disc.style.cssText = `position: fixed; left: ${x + dx - 15}px; top: ${y + dy - 15}px; z-index: 99; width: 30px;
    border-radius: 50%; background: #5b21b6; color: white; font-size: 19px; line-height: 30px; text-align: center`
}

async function take(page: Page, url: string): Promise<void> {
  let socket: WebSocketRoute | undefined
  await page.routeWebSocket(/\/ws\//, (route) => void (socket = route.connectToServer()))
  await openSession(page, { ...scenario, events: [...scenario.events, CUT] }, url)
  await page.getByRole('button', { name: 'Both', exact: true }).click()
  socket?.send(JSON.stringify({ type: 'until', what: 'time', name: '', t: SHOWN_S }))
  await page.waitForFunction((t) => window.ringcast.t > t - 1e-6 && !window.ringcast.playing, SHOWN_S)
  await clickNode(page, 'D')
  await page.mouse.move(0, 0)
  await rested(page)
  for (const [k, [part, dx, dy]] of parts(page).entries())
    await part.evaluate(drawNumber, [k + 1, dx, dy] as const)
  await page.screenshot({ path: `${FRAMES}/screen.png`, animations: 'disabled' })
}

const viewport = { width: 1280, height: 760 }
await makePicture('docs/images/screen.png', FRAMES, { viewport, reducedMotion: 'reduce' }, take)
