/** Finds and checks the story line above the pictures. */
import type { Locator, Page } from '@playwright/test'
import { expect } from './fixtures.ts'

/**
 * The whole story. `data-phase` is the phase of the stopwatch, `data-topic` the topic of the headline, and
 * `data-command` the command that the main sentence tells.
 */
export const story = (page: Page): Locator => page.getByTestId('story')

/** The main sentence, without its link. A short name reads "node a" in it. */
export const sentence = (page: Page): Locator => page.getByTestId('sentence')

/** The state of the layers. It is hidden while a notice is shown, but keeps its text. */
export const status = (page: Page): Locator => page.getByTestId('status')

/** The words after the main sentence that say whether the network has recovered. */
export const verdict = (page: Page, tone: 'wrong' | 'correct'): Locator =>
  sentence(page).locator(`[data-verdict=${tone}]`)

/** Beside a chart: the places of the current step and of the latest publication. `data-sign` names their symbols. */
export const step = (page: Page): Locator => page.getByTestId('story-step')
export const latestPublication = (page: Page): Locator => page.getByTestId('story-publication')

const button = (page: Page, name: string): Locator => story(page).getByRole('button', { name, exact: true })

export const undo = (page: Page): Promise<void> => button(page, 'Undo').click()
export const backToNow = (page: Page): Promise<void> => button(page, 'Back to now').click()

/** The link to the explanation of a publication: *Why?* after a miss, else *Its route*. */
export const whyLink = (page: Page): Locator =>
  story(page).getByRole('button', { name: /^(Why\?|Its route)$/ })

/** The story line of *Why?*, and the card of its step. */
export const explanation = (page: Page): Locator => page.getByTestId('why')
export const stepCard = (page: Page): Locator => page.getByTestId('why-card')

/** Opens the details of *Why?* in the drawer, and returns them. */
export async function whyDetails(page: Page): Promise<Locator> {
  await stepCard(page).getByRole('button', { name: 'Details' }).click()
  return page.getByTestId('why-details')
}

/** The buttons on the map beside the subscribers that have missed a publication. */
export const missedMarks = (page: Page): Locator => page.getByTestId('missed')

/** After a fault has healed: all nodes are correct, and the line names the missed deliveries and the nodes that are cut off. */
export async function expectHealed(page: Page): Promise<void> {
  await expect(async () => {
    const { hasMissed, isSplit, text } = await page.evaluate(() => {
      const view = window.ringcast
      const { expected = 0, reached: arrived = 0, onItsWay = 0, kept = 0 } = view.delivery ?? {}
      const [alive, { links }] = [new Set(view.nodes().filter((id) => view.node(id)?.alive)), view]
      const reached = new Set([...alive].slice(0, 1))
      for (const id of reached)
        for (const link of links)
          if (link.includes(id)) for (const end of link) if (alive.has(end)) reached.add(end)
      return {
        hasMissed: arrived + onItsWay + kept < expected,
        isSplit: reached.size < alive.size,
        text: document.querySelector('[data-testid=story]')?.textContent ?? '',
      }
    })
    expect(await step(page).getAttribute('data-sign')).toBe('ok')
    if (hasMissed) expect(text).toContain('missed')
    expect(/isolated|has \d+ partitions/.test(text), text).toBe(isSplit)
  }).toPass({ timeout: 30_000 })
}
