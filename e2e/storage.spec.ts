/** Tests a browser that denies every kind of storage, as in a frame of another site or with cookies blocked. */
import { test } from './fixtures.ts'
import {
  MESH,
  clickNode,
  expect,
  followLink,
  live,
  menuItem,
  openMesh,
  speed,
  switchOff,
  watcherOf,
} from './page.ts'
import { goToStep, openLesson } from './setup.ts'
import { play } from './time.ts'

function denyStorage(): void {
  const denied = {
    get(): never {
      throw new DOMException('Access is denied for this document.', 'SecurityError')
    },
  }
  for (const name of ['localStorage', 'sessionStorage', 'indexedDB', 'caches', 'cookieStore'])
    Object.defineProperty(window, name, denied)
  for (const name of ['storage', 'locks', 'serviceWorker']) Object.defineProperty(navigator, name, denied)
  Object.defineProperty(document, 'cookie', denied)
}

test.beforeEach(({ context }) => context.addInitScript(denyStorage))

test('without storage, a challenge is solved, and a run is resumed, given a fault and shared @static @long', async ({
  page,
}) => {
  await page.goto('/') // a first visit
  await live(page)
  await expect(page.evaluate(() => localStorage.length)).rejects.toThrow('denied')

  await openLesson(page, 'Publish and subscribe')
  await goToStep(page, 4)
  const challenge = page.getByTestId('challenge')
  await challenge.getByRole('button', { name: 'Run it' }).click()
  await speed(page, 1)
  await clickNode(page, 'K')
  await menuItem(page, 'Publish')
  await expect(challenge).toContainText('Solved with 7 transmissions', { timeout: 30_000 })

  await followLink(page, MESH)
  await expect(challenge).toBeHidden()
  await play(page)
  await switchOff(page, 'K')
  await page.getByRole('button', { name: 'Share' }).click()
  await expect(page.getByTestId('share-url')).toHaveValue(/^http/)
})

test('without storage, a student votes, makes a copy and goes back to watching @slow', async ({ page }) => {
  await openMesh(page)
  const student = await watcherOf(page)
  const errors: Error[] = []
  student.on('pageerror', (error) => errors.push(error))
  await page.keyboard.press('a')
  await page.getByRole('dialog', { name: 'Ask the audience' }).getByRole('textbox').fill('Which link?')
  // The typed question outlasts the form.
  await page.getByRole('dialog', { name: 'Ask the audience' }).getByRole('button', { name: 'Close' }).click()
  await page.keyboard.press('a')
  await page.getByRole('dialog', { name: 'Ask the audience' }).getByRole('textbox').press('Enter')
  const poll = student.getByRole('region', { name: 'Question for the audience' })
  await expect(poll).toContainText('Which link?')
  await clickNode(student, 'G')
  await poll.getByRole('radio').first().check()
  await expect(poll).toContainText('Your answer')
  await student.getByRole('button', { name: 'Make my own copy' }).click()
  await student.getByRole('button', { name: 'Back to watching' }).click()
  await expect(student.getByText('You are watching')).toBeVisible()
  expect(errors).toEqual([])
})

test('without a cookie, the tab that started a sweep may still resume it @slow', async ({
  page,
  context,
}) => {
  await page.route('/api/sweeps', async (route) => {
    const response = await route.fetch()
    await context.clearCookies()
    await route.fulfill({ status: response.status(), json: await response.json() })
  })
  await openMesh(page)
  await page.getByRole('button', { name: 'Sweep' }).click()
  await page.getByRole('button', { name: 'Your own question' }).click()
  await test.step('the sweep cannot start before the chosen parameter has its values', async () => {
    let release = (): void => undefined
    const held = new Promise<void>((resolve) => (release = resolve))
    await page.route('/api/sweeps/values?*', (route) => held.then(() => route.continue()))
    await expect(page.getByTestId('sweep-start')).toBeEnabled()
    await page.getByRole('button', { name: /^Lease s\b/ }).click()
    await expect(page.getByTestId('sweep-start')).toBeDisabled()
    release()
  })
  await page.getByTestId('sweep-start').click()
  // This server has no Spark, so the sweep fails. Only its owner may resume it.
  const answer = page.waitForResponse(/\/resume$/)
  await page.getByRole('button', { name: 'Resume' }).click()
  expect((await answer).status()).toBe(200)
  expect(await context.cookies()).toEqual([])

  await test.step('and delete it on the start page, after a confirmation', async () => {
    await page.getByRole('button', { name: 'Sweep on Spark' }).click()
    const earlier = page.getByRole('region', { name: 'Earlier sweeps' })
    const remove = earlier.getByRole('button', { name: /^Delete How does lease/ })
    const confirm = earlier.getByRole('button', { name: 'Delete my sweep' })
    await remove.dblclick()
    await expect(remove, 'a double click only asks').toHaveAttribute('aria-expanded', 'true')
    await confirm.click()
    await expect(remove).toBeHidden()
  })
})
