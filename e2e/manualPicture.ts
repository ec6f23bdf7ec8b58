/** Makes a picture for the docs from screenshots of the real web UI. */
import { execFileSync } from 'node:child_process'
import { rmSync } from 'node:fs'
import { type BrowserContextOptions, type Page, chromium } from '@playwright/test'
import { ARGUMENTS, findBrowser } from './browser.ts'
import { Server } from './server.ts'

/** Starts a server and a browser, lets `take` write screenshots into the folder `frames`, and joins them into `file`. */
export async function makePicture(
  file: string,
  frames: string,
  options: BrowserContextOptions,
  take: (page: Page, url: string) => Promise<void>,
): Promise<void> {
  rmSync(frames, { recursive: true, force: true })
  const browser = await chromium.launch({ ...(await findBrowser()), args: ARGUMENTS })
  const server = await Server.start()
  try {
    const page = await browser.newPage(options)
    page.setDefaultTimeout(120_000)
    await take(page, server.url)
  } finally {
    await browser.close()
    await server.dispose()
  }
  execFileSync('.venv/bin/python', ['-m', 'docs_site.gif', frames, file])
}
