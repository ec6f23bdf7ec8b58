/** Tests that a new run speeds through its start-up. tests/backend/live/playback/test_fast_start_up.py checks this for every protocol. */
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { MESH, expect, openCondition, openNetworks, openSession, until } from './page.ts'
import { chooseProtocol, entry, startRun } from './setup.ts'

interface Reported {
  t: number
  speed: number
  hurrying: number | null
}

/** The states that the server has reported for the latest session. A busy browser would miss some on the screen. */
function statesOf(page: Page): () => Reported[] {
  let states: Reported[] = []
  page.on('websocket', (socket) => {
    const own: Reported[] = (states = [])
    socket.on('framereceived', ({ payload }) => {
      if (typeof payload !== 'string') return
      const message = JSON.parse(payload) as Reported & { type: string; run: Reported }
      if (message.type === 'welcome') own.push(message.run)
      if (message.type === 'run') own.push(message)
    })
  })
  return () => states
}

test('a run with a new protocol, network or file fast-forwards to its first publication @slow', async ({
  page,
}) => {
  const states = statesOf(page)
  /** Waits until the fast start-up is over, and returns the virtual time at which normal speed returned. */
  async function hurried(): Promise<number> {
    await until(page, () => !window.ringcast.hurrying && window.ringcast.publications.length > 0, 60_000)
    expect(states()[0]?.hurrying).toBeGreaterThan(1)
    const end = states().find(({ hurrying }) => hurrying === null)
    expect(end?.speed).toBe(1)
    return end?.t ?? NaN
  }

  await openSession(page, MESH)
  expect(states()[0]?.hurrying, 'a link keeps its own time').toBeNull()

  await test.step('another protocol repeats the publication at 20 s', async () => {
    await chooseProtocol(page, 'PSVR 2')
    expect(await hurried()).toBeGreaterThanOrEqual(19.5)
  })

  await test.step('a built-in network gets traffic', async () => {
    await openCondition(page, 'Network')
    await entry(page, 'PSVR Fig. 1 and 5').click()
    await startRun(page)
    expect(await hurried()).toBeGreaterThan(29)
    await until(page, () => window.ringcast.publications.some(({ delivered }) => delivered > 0))
  })

  await test.step('a network from a file also fast-forwards', async () => {
    await openNetworks(page)
    await page.getByRole('button', { name: 'Open a file' }).click()
    const buffer = Buffer.from('from,to\nLibrary,Cafe\nCafe,Lab\nLab,Library\nLab,Gym\n')
    await page.getByTestId('file').setInputFiles({ name: 'campus.csv', mimeType: 'text/csv', buffer })
    await startRun(page)
    expect(await hurried()).toBeGreaterThan(29)
  })
})
