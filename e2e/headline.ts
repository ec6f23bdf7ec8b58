/** What the headline must say, worked out from the page's view of its run. */
import type { Page } from '@playwright/test'
import { expect } from './fixtures.ts'

/** After a node has failed and the others have healed: "All correct", unless a delivery was missed or nodes are cut off. */
export async function expectHealed(page: Page): Promise<void> {
  await expect(async () => {
    const word = await page.evaluate(() => {
      const view = window.ringcast
      const { expected = 0, reached: arrived = 0, onItsWay = 0, kept = 0 } = view.delivery ?? {}
      if (arrived + onItsWay + kept < expected) return 'missed'
      const [alive, { links }] = [new Set(view.nodes().filter((id) => view.node(id)?.alive)), view]
      const reached = new Set([...alive].slice(0, 1))
      for (const id of reached)
        for (const link of links)
          if (link.includes(id)) for (const end of link) if (alive.has(end)) reached.add(end)
      return reached.size < alive.size ? 'Isolated|Partitions' : 'All correct'
    })
    expect(await page.getByTestId('stopwatch').textContent()).toMatch(
      new RegExp(`(${word}).*after .+ failed`, 's'),
    )
  }).toPass({ timeout: 10_000 })
}
