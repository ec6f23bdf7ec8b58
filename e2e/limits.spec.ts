/** Tests how the web UI handles a server's limits: waiting for a free slot, and the key for sweeps. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from './fixtures.ts'
import { expect, live, openMesh } from './page.ts'
import { openSweepPage } from './setup.ts'

test.use({ expectedErrors: [/status of (403|429|503)/] })

test('the web UI retries a busy server until the user stops waiting @slow', async ({ page }) => {
  let refusal: { status: number; after: string } | null = { status: 429, after: '1' }
  await page.route('/api/sessions', (route) => {
    if (!refusal) return route.continue()
    const error = { path: 'sessions', value: '', allowed: '', message: `no room (${refusal.status})` }
    return route.fulfill({
      status: refusal.status,
      headers: { 'Retry-After': refusal.after },
      json: { error },
    })
  })
  const waiting = page.getByTestId('waiting')
  await page.goto('/')
  await expect(waiting).toContainText('Waiting for the server: no room (429)')
  refusal = { status: 503, after: '60' }
  await expect(waiting).toContainText(/no room \(503\)\.\s+Next try in [5-9]\d/)
  await waiting.getByRole('button', { name: 'Stop waiting' }).click()
  await expect(page.getByTestId('obstacle')).toContainText('no room (503)', { ignoreCase: true })

  refusal = { status: 429, after: '1' }
  await page.getByRole('button', { name: 'Try again' }).click()
  await expect(waiting).toBeVisible()
  refusal = null
  await live(page)
  await expect(waiting).toBeHidden()
})

test('the web UI says why the server refuses its WebSocket, and connects when there is room @slow', async ({
  page,
}) => {
  let isFull = true
  await page.routeWebSocket(/\/ws\//, async (socket) => {
    if (!isFull) return void socket.connectToServer()
    socket.send(JSON.stringify({ type: 'bye', message: 'the server is full', code: 1013 }))
    await socket.close({ code: 1013, reason: 'the server is full' })
  })
  await page.goto('/')
  const banner = page.getByTestId('reconnecting')
  await expect(banner).toContainText('The server is full.')
  isFull = false
  await live(page)
  await expect(banner).toBeHidden()
})

test('the web UI asks for the sweep key, and remembers it after a reload @long', async ({
  page,
  ownServer,
}) => {
  const key = 'correct-horse-battery'
  const file = join(ownServer.data, 'key')
  await writeFile(file, `${key}\n`)
  ownServer.flags = ['--sweep-key-file', file]
  await ownServer.up()
  const addresses: string[] = []
  page.on('request', (request) => addresses.push(request.url()))
  await openMesh(page, ownServer.url)
  await openSweepPage(page)
  await expect(page.getByText('need a key from its operator')).toBeVisible()
  await page.getByRole('button', { name: 'Your own question' }).click()
  await page.getByRole('button', { name: /^Lease s\b/ }).click()
  await page.getByTestId('sweep-start').click()
  const dialog = page.getByRole('dialog', { name: 'Sweeps on this server need a key' })
  await dialog.getByLabel('Key').fill('a-guess')
  await page.keyboard.press('Enter')
  await expect(dialog).toContainText('That key is wrong')
  await dialog.getByLabel('Key').fill(key)
  await page.keyboard.press('Enter')
  await page.waitForURL(/\/sweep\/\w+/)

  // This server has no Spark, so the sweep fails and can be resumed.
  await page.reload()
  const answer = page.waitForResponse(/\/resume$/)
  await page.getByRole('button', { name: 'Resume' }).click()
  expect((await answer).status()).toBe(200)
  expect(`${addresses.join()} ${ownServer.log}`).not.toContain(key)
})
