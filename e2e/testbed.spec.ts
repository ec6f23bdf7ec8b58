/** Tests the web UI on the real processes of `ringcast testbed --serve`. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { expect, test } from './fixtures.ts'
import { clickNode, legitimate, live, menuItem } from './page.ts'
import { palette, searchField } from './palette.ts'
import { openTimeline } from './time.ts'

const ROOT = resolve(import.meta.dirname, '..')
const SCENARIO = {
  version: 1,
  topology: { kind: 'grid', rows: 2, cols: 2 },
  protocol: { name: 'psvr2' },
  workload: { publishers: ['0'], subscribers: ['3'], rate_per_s: 1, start_s: 0 },
  duration_s: 600,
}

// The bare address asks for a simulation first.
test.use({ expectedErrors: [/status of 403/] })

test('a click kills a process of a testbed, and nothing offers a replay @slow', async ({ page }) => {
  const command = ['-m', 'ringcast', 'testbed', '-', '--serve', '--port', '0']
  const testbed = spawn(join(ROOT, '.venv/bin/python'), command, { cwd: ROOT })
  const ended = once(testbed, 'exit')
  try {
    testbed.stdin.end(JSON.stringify(SCENARIO))
    let address = ''
    for await (const line of createInterface(testbed.stderr)) {
      address = /^Control them at (\S+)/.exec(line)?.[1] ?? ''
      if (address) break
    }
    await page.goto(new URL(address).origin)
    await live(page)
    await expect(page.getByText('You are watching').first()).toBeVisible()
    await page.goto(address)
    await expect(page.getByText('You are watching')).toHaveCount(0)
    await live(page)
    await page.reload()
    await live(page)
    await expect(page.getByTestId('real-time')).toContainText(/Real time\s+4 processes/)
    await legitimate(page)
    await openTimeline(page)
    await expect(page.getByTestId('delivery')).toContainText(/\d+ of \d+ arrived|%/)
    await clickNode(page, '1')
    await menuItem(page, /Switch off/)
    await expect(page.getByTestId('real-time')).toContainText('3 processes')
    const replays = /^(Pause|Play|Undo|Jump|Share|Compare|Why\?|Its route)/
    await expect(page.getByRole('button', { name: replays })).toHaveCount(0)
    await page.getByRole('button', { name: 'Actions and search' }).click()
    await searchField(page).fill('Events')
    await palette(page).getByRole('option', { name: 'Events', exact: true }).click()
    await expect(page.getByTestId('log')).toContainText(/fail/i)
    await page.goto('about:blank')
  } finally {
    testbed.kill()
    await ended
  }
})
