/** Tests that a run survives a server restart and a reload. */
import { test } from './fixtures.ts'
import { card, clickNode, clickable, expect, grown, live, openMesh, switchOff, until } from './page.ts'
import { sentence } from './story.ts'

test.use({ expectedErrors: [/WebSocket|ERR_CONNECTION|Failed to load resource/] })

test('the run goes on after the server restarts @slow', async ({ page, ownServer }) => {
  await ownServer.up()
  await openMesh(page, ownServer.url)
  await grown(page)
  const victim = await clickable(page)
  await switchOff(page, victim)
  const [session, t] = await page.evaluate(() => [window.ringcast.session, window.ringcast.t] as const)

  await ownServer.down()
  const away = page.getByTestId('reconnecting')
  await expect(away).toContainText('Waiting for the server. Your run is saved.')
  await expect(sentence(page)).toHaveText('The connection to the server is lost.')
  // The past stays usable: a node can be looked at.
  await page.keyboard.press('Escape')
  await clickNode(page, victim)
  await expect(card(page)).toContainText(`Node ${victim}`)
  await card(page).getByRole('menuitem', { name: 'Switch on' }).click()
  await expect(away.getByText(/^Not possible: /)).toBeInViewport()
  await page.keyboard.press('Escape')

  await ownServer.up()
  // The page also tries again by itself, which removes the button.
  await expect(async () => {
    if (await away.isVisible()) await away.getByRole('button', { name: 'Try now' }).click({ timeout: 2_000 })
  }).toPass()
  await live(page)
  await expect(away).toBeHidden()
  await expect(page.getByText(/Not possible/)).toHaveCount(0)
  expect(await page.evaluate(() => window.ringcast.session)).toBe(session)
  expect(await page.evaluate(() => window.ringcast.t)).toBeGreaterThanOrEqual(t - 0.5)
  expect(await page.evaluate((id) => window.ringcast.node(id)?.alive, victim)).toBe(false)
})

test('a killed server sets the run back by a second, and says so @long', async ({ page, ownServer }) => {
  await ownServer.up()
  await openMesh(page, ownServer.url)
  await until(page, () => window.ringcast.t > 3)
  const victim = await clickable(page)
  await switchOff(page, victim)
  const t = await page.evaluate(() => window.ringcast.t)
  await ownServer.kill()
  await ownServer.up()
  const setBack = /The run was set back to (\d+) s/
  await expect(page.getByTestId('notice')).toContainText(setBack)
  const [, seconds] = setBack.exec(await page.getByTestId('notice').innerText())!
  expect(Number(seconds)).toBeGreaterThanOrEqual(Math.floor(t - 2))
  await live(page)
  await until(page, () => window.ringcast.t > 3)
  expect(await page.evaluate(() => window.ringcast.t)).toBeGreaterThan(t - 2)
  expect(await page.evaluate((id) => window.ringcast.node(id)?.alive, victim)).toBe(false)
})

test('a reload resumes the run @slow', async ({ page }) => {
  await page.goto('/')
  await live(page)
  await until(page, () => window.ringcast.t > 1)
  const session = await page.evaluate(() => window.ringcast.session)
  await page.reload()
  await live(page)
  expect(await page.evaluate(() => window.ringcast.session)).toBe(session)
  expect(await page.evaluate(() => window.ringcast.t)).toBeGreaterThan(1)
})

test('each tab has a run of its own @long', async ({ page, context }) => {
  await page.goto('/')
  await live(page)
  const other = await context.newPage()
  await other.goto('/')
  await live(other)
  const [one, two] = await Promise.all(
    [page, other].map((tab) => tab.evaluate(() => window.ringcast.session)),
  )
  expect(one).not.toBe(two)
})

test('an expired session is replaced by a new run, with a notice @long', async ({ page }) => {
  await page.goto('/')
  await live(page)
  // The page saves its session whenever its address changes, so the id is replaced only when the next page begins.
  await page.addInitScript(() => {
    const saved = JSON.parse(sessionStorage.getItem('ringcast.session') ?? '{}') as object
    sessionStorage.setItem('ringcast.session', JSON.stringify({ ...saved, id: 'long-gone', token: 'x' }))
  })
  await page.reload()
  await expect(page.getByTestId('notice')).toContainText('has expired', { timeout: 60_000 })
  await live(page)
  await until(page, () => window.ringcast.t > 0.2)
})
