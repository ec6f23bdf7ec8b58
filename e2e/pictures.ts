/** Opens the example scenarios, and reads what the pictures draw. */
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { legitimate, openSession, repainted } from './page.ts'

/** Opens the scenario of an example in a new page, paused at its start. `changes` replace fields of the scenario. */
export async function openExampleFile(page: Page, name: string, changes: object = {}): Promise<void> {
  const file = new URL(`../backend/examples/${name}.json`, import.meta.url)
  const { scenario } = JSON.parse(readFileSync(file, 'utf8')) as { scenario: object }
  await page.goto('about:blank')
  await openSession(page, { ...scenario, duration_s: 3000, ...changes })
}

export type Drawn = ReturnType<Window['ringcast']['drawnNodes']>

/** The nodes or positions in the picture with this `data-picture`. */
export const drawn = (page: Page, picture: string): Promise<Drawn> =>
  page.evaluate((name) => window.ringcast.drawnNodes().filter((one) => one.picture === name), picture)

/** Waits until the run is paused, and the pictures show the moment at which it paused. */
export async function caughtUp(page: Page): Promise<void> {
  await page.waitForFunction(
    () =>
      !window.ringcast.playing &&
      !window.ringcast.replaying &&
      Math.abs(window.ringcast.drawn - window.ringcast.t) < 1e-6,
  )
  await repainted(page)
}

/** Waits until a running network is correct, and the pictures, which lag behind the run, show that too. */
export async function drawnHealed(page: Page): Promise<void> {
  await legitimate(page)
  const healed = await page.evaluate(() => window.ringcast.t)
  await page.waitForFunction((t) => window.ringcast.drawn > t, healed)
  await repainted(page)
}

/** Returns the texts that a saved copy of a picture has, with their positions in the viewport. */
export const written = (page: Page, name: string): Promise<{ text: string; x: number; y: number }[]> =>
  page.evaluate((wanted) => {
    const picture = window.ringcast.pictures.find(({ element }) => element.dataset.picture === wanted)
    if (!picture) return []
    const { left, top } = picture.element.getBoundingClientRect()
    const texts: { text: string; x: number; y: number }[] = []
    const fillText = (text: string, x: number, y: number): void =>
      void texts.push({ text: text.trim(), x: left + x, y: top + y })
    // A vector context gets texts instead of cached bitmaps.
    picture.draw(
      Object.assign(document.createElement('canvas').getContext('2d')!, { isVector: true, fillText }),
    )
    return texts
  }, name)

export const textsOf = async (page: Page, name: string): Promise<string[]> =>
  (await written(page, name)).map(({ text }) => text)
