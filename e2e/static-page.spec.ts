/** Tests the standalone HTML file, which runs from the disk without a server. */
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { isRecorded } from './address.ts'
import { test } from './fixtures.ts'
import {
  clickNode,
  clickable,
  expect,
  legitimate,
  live,
  menuItem,
  onFastLink,
  openMesh,
  openNetworks,
  openScenario,
  setupPanel,
  speed,
  switchOff,
  until,
} from './page.ts'
import { expectHealed, sentence } from './story.ts'
import { pause, play } from './time.ts'

test.describe.configure({ timeout: 300_000 }) // each test starts Python in the browser

const WORKBOOK = new URL('../tests/released/2.1.0/files/links.xlsx', import.meta.url)

/** Pauses the run, and returns its link from the # on. */
async function share(page: Page): Promise<string> {
  await pause(page)
  await page.getByRole('button', { name: 'Share' }).click()
  const url = await page.getByTestId('share-url').inputValue()
  return url.slice(url.indexOf('#'))
}

/** Opens a link. The page compares the digests when the run gets to the shared moment. */
async function opensIdentically(page: Page, url: string): Promise<void> {
  await page.goto(url)
  await live(page)
  await until(page, () => window.ringcast.verified !== null, 60_000)
  await expect(page.getByTestId('identical')).toBeVisible()
}

test('the standalone HTML file opens from the disk, keeps its run, and shares links with a server @firefox @long', async ({
  page,
  context,
  server,
  staticHost,
}) => {
  await page.goto(staticHost.file)
  await expect(page.getByText('the engine…')).toBeVisible()
  await live(page)
  await expect(page.getByRole('button', { name: 'Sweep' })).toBeHidden()
  const victim = await clickable(page)
  await switchOff(page, victim)
  const fragment = await share(page)
  await expect(page.getByRole('button', { name: 'Watch live' })).toBeHidden()
  const digest = await page.evaluate(() => window.ringcast.digest)

  const other = await context.newPage()
  await opensIdentically(other, `${server.url}/${fragment}`)
  await other.close()

  await isRecorded(page)
  await page.reload()
  await live(page)
  await page.waitForFunction((id) => window.ringcast.node(id)?.alive === false, victim)
  await page.waitForFunction((same) => window.ringcast.digest === same, digest)

  await test.step('the built-in class runs on LoRa, where its nodes count what they withdraw', async () => {
    await openScenario(page, {
      version: 1,
      topology: { kind: 'grid', n: 9 },
      radio: { kind: 'lora' },
      protocol: { name: 'managed-flooding' },
      events: [
        { t: 0, do: 'subscribe', node: '3', channel: 'news' },
        { t: 1, do: 'publish', node: '0', channel: 'news' },
      ],
      duration_s: 60,
    })
    await expect(sentence(page)).toContainText(/reached its only subscriber with \d transmissions/)
  })
})

test('a link from a server opens in the standalone HTML file, where a fault heals @firefox @slow', async ({
  page,
  server,
  staticHost,
}) => {
  await openMesh(page, server.url)
  await until(page, () => window.ringcast.t > 3)
  await opensIdentically(page, staticHost.file + (await share(page)))

  // A link to a paused moment stops there.
  await until(page, () => !window.ringcast.playing)
  await play(page)
  await speed(page, 10)
  await until(page, () => window.ringcast.publications.some((p) => p.delivered === 3), 60_000)
  await speed(page, 1)
  await clickNode(page, await clickable(page))
  await menuItem(page, 'Switch off')
  await until(page, () => window.ringcast.phase === 'healing')
  await speed(page, 10)
  await legitimate(page)
  await expectHealed(page)
})

test('a student who copies a watched run simulates the copy in the browser @long', async ({
  page,
  context,
  server,
}) => {
  const lan = server.lanUrl
  await openMesh(page, server.url)
  const session = await page.evaluate(() => window.ringcast.session)
  const student = await context.newPage()
  await student.goto(`${lan}/#watch.${session}`)
  await live(student)
  await onFastLink(student)
  await student.getByRole('button', { name: 'Make my own copy' }).click()
  await student.waitForURL(`${lan}/page/#s*`)
  await live(student)
  await until(student, () => window.ringcast.verified === true, 60_000)
  expect(await student.evaluate(() => window.ringcast.session)).not.toBe(session)
  await student.getByRole('button', { name: 'Back to watching' }).click()
  await student.waitForFunction((id) => window.ringcast?.session === id && window.ringcast.live, session)
})

test('the standalone HTML file reads a workbook, a table in Windows-1252 and times of day @long', async ({
  page,
  staticHost,
}) => {
  await page.goto(staticHost.file)
  await live(page)
  await openNetworks(page)
  await page.getByRole('button', { name: 'Open a file' }).click()
  const panel = setupPanel(page)
  const choose = (name: string, buffer: Buffer) =>
    page.getByTestId('file').setInputFiles({ name, mimeType: 'application/octet-stream', buffer })

  await choose('links.xlsx', readFileSync(WORKBOOK))
  await expect(panel.getByTestId('network-facts')).toContainText('4 nodes, 3 links')
  await choose('rooms.csv', Buffer.from('source;target\nKüche;Mühle\n', 'latin1'))
  await expect(panel.getByTestId('network-facts')).toContainText('2 nodes, 1 link')
  await expect(panel).toContainText('Read as Windows-1252')
  await choose('walk.csv', Buffer.from('time,id,x,y\n2024/3/14 11:59 AM,a,0,0\n2024/3/14 12:01 PM,a,5,0\n'))
  await expect(panel).toContainText('Its nodes move for 120 seconds')
})
