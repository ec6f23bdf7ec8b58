/** Tests a plug-in, which is a protocol from a user's file, in the web UI. */
import { readFile, writeFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { test } from './fixtures.ts'
import { expect, openSession } from './page.ts'
import type { Server } from './server.ts'
import { compareWith } from './setup.ts'
import { openTimeline, play } from './time.ts'

const TEMPLATE = resolve(import.meta.dirname, '../engine/plugins/template.txt')
const GRID = {
  version: 1,
  topology: { kind: 'grid', rows: 3, cols: 3 },
  radio: { kind: 'ideal', delay_s: 0.1 },
  protocol: { name: 'my-flood' },
  events: [
    { t: 0, do: 'subscribe', node: '8', channel: 'a' },
    { t: 1, do: 'publish', node: '0', channel: 'a' },
  ],
  duration_s: 60,
}

/** Starts the server with the template, whose delivery is replaced by this statement. Then it corrupts the file. */
async function serve(server: Server, delivery = '$&'): Promise<void> {
  const file = join(server.data, 'mine.py')
  await writeFile(file, (await readFile(TEMPLATE, 'utf8')).replace(/net\.deliver.*/, delivery))
  server.flags = ['--plugin', file]
  await server.up()
  await writeFile(file, 'half an edit')
}

test.use({ expectedErrors: [/422/] })

test('a plug-in delivers and can be compared, and a server without it names the missing file @long', async ({
  page,
  ownServer,
  server,
}) => {
  await serve(ownServer)
  await openSession(page, GRID, ownServer.url)
  await play(page)
  await expect((await openTimeline(page)).getByTestId('delivery')).toContainText('1 of 1')
  await compareWith(page, 'Flooding')
  await expect(page.getByTestId('comparison').getByRole('heading')).toHaveText(['my-flood', 'Flooding'])

  const id = await page.evaluate(() => window.ringcast.session)
  const link = await page.request.get(`${ownServer.url}/api/sessions/${id}/link`)
  const { fragment } = (await link.json()) as { fragment: string }
  await page.goto(`${server.url}/#${fragment}`)
  await expect(page.getByText(/needs the plug-in mine\.py/i).first()).toBeVisible()
  await expect(page.getByText(/started with --plugin mine\.py/)).toBeVisible()
  await expect(page.getByText('another version')).toBeHidden()
})

test('an error in a rule stops the run, and is shown with its source line @slow', async ({
  page,
  ownServer,
}) => {
  await serve(ownServer, 'print(hops)')
  await openSession(page, GRID, ownServer.url)
  await play(page)
  await expect(page.getByText(/mine\.py:30: NameError/).first()).toBeVisible()
})
