/** Operates the header, the set-up panel and Learn as a visitor would, on any screen size. */
import type { Locator, Page } from '@playwright/test'
import { conditions, expect, newRun, openCondition, setupPanel } from './page.ts'

/** Whether the header is so narrow that its menu holds the views. */
const hasMenu = (page: Page): boolean => (page.viewportSize()?.width ?? Infinity) < 800

/** Chooses an entry in the menu of a small screen: 'Events', 'Totals', 'Metrics', 'Present', … */
export async function fromMenu(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Menu', exact: true }).click()
  await page.getByRole('dialog', { name: 'Menu' }).getByText(name, { exact: true }).click()
}

export const viewLink = (page: Page, name: 'Learn' | 'Play' | 'Code'): Locator =>
  page.getByRole('banner').getByRole('link', { name, exact: true })

/** Switches to a view through the header or its menu. The view Play closes the lessons, the code and a sweep. */
export const goTo = (page: Page, name: 'Learn' | 'Play' | 'Code'): Promise<void> =>
  hasMenu(page) ? fromMenu(page, name) : viewLink(page, name).click()

export const openSweepPage = (page: Page): Promise<void> =>
  hasMenu(page)
    ? fromMenu(page, 'Sweep on Spark')
    : page.getByRole('button', { name: 'Sweep on Spark' }).click()

/** Chooses a step of the open lesson; 1 is the first. */
export async function goToStep(page: Pick<Page, 'getByRole'>, step: number): Promise<void> {
  await page.getByRole('combobox', { name: 'Step', exact: true }).selectOption({ index: step - 1 })
  await expect(page.getByRole('group', { name: `Step ${step}`, exact: true })).toBeVisible()
}

export async function openLearn(page: Page): Promise<Locator> {
  await goTo(page, 'Learn')
  return page.getByRole('main', { name: 'Learn' })
}

/** The button of a card in the open gallery, by a part of its name. It expands the sections that may hold the card. */
export async function learnCard(page: Page, sections: RegExp, name: string | RegExp): Promise<Locator> {
  const rows = page.getByRole('main', { name: 'Learn' }).getByRole('region', { name: sections })
  await expect(rows.first()).toBeVisible()
  const card = rows.getByRole('button', { name })
  const collapsed = rows.getByRole('button', { expanded: false })
  while (!(await card.count()) && (await collapsed.count())) await collapsed.first().click()
  return card
}

/** Opens a lesson or an exercise by a part of its title. Returns its column. */
export async function openLesson(page: Page, title: string | RegExp): Promise<Locator> {
  await openLearn(page)
  await (await learnCard(page, /Lessons|Exercises/, title)).click()
  return page.getByRole('complementary', { name: 'Lessons' })
}

/** Clicks a card in a section of Learn, and waits for its run. */
async function openPreparedRun(page: Page, section: RegExp, name: string | RegExp): Promise<void> {
  const learn = await openLearn(page)
  const card = await learnCard(page, section, name)
  await newRun(page, () => card.click())
  await expect(learn).toBeHidden()
}

/** Opens an example by a part of its title, and waits for its run. */
export const openExample = (page: Page, title: string | RegExp): Promise<void> =>
  openPreparedRun(page, /Examples/, title)

/** Opens PSVR on Fig. 5, and waits for its run. */
export const seePsvr = (page: Page): Promise<void> => openPreparedRun(page, /Protocols/, /^Show me: PSVR$/)

/** An entry in the list of the open section, by its whole title. A note such as "unavailable" may follow the title. */
export const entry = (page: Page, title: string): Locator =>
  setupPanel(page)
    .getByRole('listitem')
    .getByRole('button')
    .filter({ has: page.getByText(title, { exact: true }) })

export const startButton = (page: Page): Locator =>
  setupPanel(page).getByRole('button', { name: 'Start a new run', exact: true })

/** Starts what the panel holds, and waits for the run. Returns the session that it replaced. */
export const startRun = (page: Page): Promise<string> => newRun(page, () => startButton(page).click())

/** Discards the changes in the open panel, and closes it. */
export async function discardChanges(page: Page): Promise<void> {
  await setupPanel(page).getByRole('button', { name: 'Discard changes' }).click()
  await expect(setupPanel(page).getByRole('button', { name: /^Network/ })).toBeVisible()
  await page.keyboard.press('Escape')
}

/** Selects a protocol by its title, such as 'PSVR 2', and leaves the panel open. */
export async function selectProtocol(page: Page, title: string): Promise<Locator> {
  const panel = await openCondition(page, 'Protocol')
  await entry(page, title).click()
  return panel
}

/** Starts a run with this protocol on the same network. */
export async function chooseProtocol(page: Page, title: string): Promise<void> {
  await selectProtocol(page, title)
  await startRun(page)
}

/** Opens the panel with the parameters of the selected protocol unfolded. */
export async function openParameters(page: Page): Promise<Locator> {
  const panel = await openCondition(page, 'Protocol')
  await panel.getByText('Parameters', { exact: true }).click()
  return panel
}

/** Adds a compared run with this protocol. */
export async function compareWith(page: Page, title: string): Promise<void> {
  const panel = await openCondition(page, 'Protocol')
  await panel.getByRole('button', { name: `Compare with ${title}`, exact: true }).click()
  await expect(conditions(page)).toHaveAttribute('aria-expanded', 'false')
}

/** Chooses the metric in the sentence of a sweep. `from` is the phrase of the present metric. */
export async function measureBy(page: Page, from: string, to: string | RegExp): Promise<void> {
  await page.getByTestId('sweep-sentence').getByRole('button', { name: from }).click()
  await page
    .getByRole('dialog', { name: 'What is measured' })
    .getByRole('button')
    .getByText(to, { exact: true })
    .click()
}
