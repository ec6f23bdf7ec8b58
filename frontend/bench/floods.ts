/** Measures the browser's CPU time for each frame while floods cross a network, with the real server of a checkout. */
import type { Browser } from '@playwright/test'
import { Server } from '../../e2e/server.ts'
import { watchCpu } from './cpu.ts'

const NETWORKS = {
  Leipzig: { kind: 'builtin', name: 'leipzig' },
  '1,000 nodes': { kind: 'geometric', n: 1000, mean_degree: 10 },
}
const ROUNDS = 2
/** The first flood begins at START_S, and the time is taken until END_S, virtual s. */
const [START_S, END_S] = [4, 12]

async function cpuPerFrame(browser: Browser, url: string, topology: object): Promise<number> {
  const scenario = {
    version: 1,
    topology,
    radio: { kind: 'ideal', delay_s: 0.12 },
    protocol: { name: 'flooding' },
    workload: { publishers: 1, subscribers: 14, rate_per_s: 0.5, publications: 'periodic', start_s: START_S },
    duration_s: 60,
  }
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
  page.setDefaultTimeout(120_000)
  const made = await page.request.post(`${url}/api/sessions`, { data: { scenario } })
  if (!made.ok()) throw new Error(await made.text())
  const { id } = (await made.json()) as { id: string }
  const link = await page.request.get(`${url}/api/sessions/${id}/link`)
  await page.goto(url + ((await link.json()) as { url_path: string }).url_path)
  await page.waitForFunction(() => window.ringcast?.live)
  await page.getByRole('button', { name: 'Play' }).click()
  await page.waitForFunction(() => window.ringcast.publications.length > 0)
  const cpu = await watchCpu(await browser.newBrowserCDPSession())
  const frames = await page.evaluate(async (end) => {
    let count = 0
    for (; window.ringcast.drawn < end; count++) await new Promise(requestAnimationFrame)
    return count
  }, END_S)
  const used = await cpu()
  await page.getByRole('button', { name: 'Pause' }).click()
  await page.waitForFunction(() => !window.ringcast.playing)
  await page.close()
  return (used.page + used.compositor) / frames
}

/** Yields each network with the mean milliseconds of each checkout. The checkouts take turns, so they share any noise. */
export async function* timeFloods(browser: Browser, checkouts: string[]): AsyncGenerator<[string, number[]]> {
  const servers: Server[] = []
  try {
    for (const root of checkouts) {
      const server = await Server.create({ PYTHONPATH: root })
      servers.push(server)
      server.root = root
      await server.up()
    }
    for (const [name, topology] of Object.entries(NETWORKS)) {
      const means = servers.map(() => 0)
      for (let round = 0; round < ROUNDS; round++)
        for (const [k, { url }] of servers.entries())
          means[k]! += (await cpuPerFrame(browser, url, topology)) / ROUNDS
      yield [name, means]
    }
  } finally {
    for (const server of servers) await server.dispose()
  }
}
