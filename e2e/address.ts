/** The link that the web UI keeps of its run. */
import type { Page } from '@playwright/test'
import { until } from './page.ts'

/** Waits until the history entry has a link to the paused moment. Every other link of the run was made while it played. */
export const isRecorded = (page: Page): Promise<void> =>
  until(page, () => {
    const { link } = history.state as { link: string }
    const visited = JSON.parse(sessionStorage.getItem('ringcast.visited') ?? '[]') as object[]
    const latest: { link?: string; playing?: boolean } = visited.at(-1) ?? {}
    return latest.playing === false && latest.link === link
  })
