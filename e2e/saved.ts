/** Saves a picture through the Share panel, and reads it. */
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'

/** Returns the SVG of the stage, and closes the panel again. */
export async function savedSvg(page: Page): Promise<string> {
  const share = page.getByRole('button', { name: 'Share', exact: true })
  await share.click()
  await page.getByRole('button', { name: 'Picture', exact: true }).click()
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'SVG' }).click()
  const svg = readFileSync(await (await download).path(), 'utf8')
  await share.click()
  return svg
}

/** Removes the tags and the white space, because a picture breaks its lines elsewhere than the page. */
export const lettersOf = (text: string): string => text.replaceAll(/<title>.*<\/title>|<[^>]*>|\s/g, '')
