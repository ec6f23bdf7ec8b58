/** Tests the documentation site on a server, on a static host and from the disk. */
import type { Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { expect } from './page.ts'
import { palette } from './palette.ts'

/** Finds a system by the search, and runs it in its page. Nothing comes from another host. */
async function findAndRun(page: Page): Promise<void> {
  const hosts = new Set<string>()
  page.on('request', (request) => hosts.add(new URL(request.url()).hostname))
  await page.getByRole('textbox', { name: 'Search' }).pressSequentially('Phoenix')
  await page.locator('.md-search-result a[href$="systems/phoenix.html"]').click()
  await page.getByRole('button', { name: 'Run it here' }).click()
  const frame = await (await page.locator('.demo iframe').elementHandle())?.contentFrame()
  if (!frame) throw new Error('the run has no frame')
  await frame.waitForFunction(
    () => window.ringcast?.playing && window.ringcast.node('s1') && window.ringcast.t > 40,
  )
  expect([...hosts].filter((host) => host && host !== '127.0.0.1')).toEqual([])
}

for (const [host, tag] of [
  ['a static host', '@slow'],
  ['a server', '@long'],
])
  test(`the web UI on ${host} links to the documentation, whose pages run their protocols ${tag}`, async ({
    page,
    staticHost,
  }) => {
    await page.goto(host === 'a server' ? '/' : staticHost.url)
    await page.getByRole('button', { name: 'Actions and search' }).click()
    await palette(page).getByRole('button', { name: 'Help' }).click()
    const link = page.getByRole('link', { name: 'Documentation' })
    await page.goto(await link.evaluate((a: HTMLAnchorElement) => a.href))
    await findAndRun(page)
  })

test('search and embedded runs work in documentation that is opened from the disk @long', async ({
  page,
  staticHost,
}) => {
  await page.goto(new URL('docs/index.html', staticHost.file).href)
  await findAndRun(page)
})
