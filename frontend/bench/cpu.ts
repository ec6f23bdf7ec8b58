/** Measures the CPU time of the browser's processes, which hardly depends on what else is running. */
import type { CDPSession } from '@playwright/test'

/** Milliseconds. `page` includes its workers and frames. */
export interface Cpu {
  page: number
  compositor: number
}

/** Starts a stopwatch, and returns a function that reads it. A process that has ended meanwhile does not count. */
export async function watchCpu(session: CDPSession): Promise<() => Promise<Cpu>> {
  const processes = async () => (await session.send('SystemInfo.getProcessInfo')).processInfo
  const before = new Map((await processes()).map(({ id, cpuTime }) => [id, cpuTime]))
  return async () => {
    const now = await processes()
    const of = (type: string): number =>
      now.filter((p) => p.type === type).reduce((sum, p) => sum + p.cpuTime - (before.get(p.id) ?? 0), 0)
    return { page: 1000 * of('renderer'), compositor: 1000 * of('GPU') }
  }
}
