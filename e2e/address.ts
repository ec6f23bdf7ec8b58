/** Waits for the link to the run that the web UI stores in the browser history. */
import type { Page } from '@playwright/test'
import { until } from './page.ts'

/** Waits until the history entry has a link to the paused moment. All other links were made while the run advanced. */
export const isRecorded = (page: Page): Promise<void> =>
  until(page, () => {
    const { link } = history.state as { link: string }
    const visited = JSON.parse(sessionStorage.getItem('ringcast.visited') ?? '[]') as object[]
    const latest: { link?: string; playing?: boolean } = visited.at(-1) ?? {}
    return latest.playing === false && latest.link === link
  })
