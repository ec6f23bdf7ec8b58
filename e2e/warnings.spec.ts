/** Tests that the button beside a warning or a stopped run leads to the setting that can fix it. */
import { test } from './fixtures.ts'
import { expect, followLink, openSession, setupPanel } from './page.ts'

const FAR_APART = {
  version: 1,
  topology: {
    kind: 'explicit',
    unit: 'm',
    nodes: [
      { id: 'a', x: 0, y: 0 },
      { id: 'b', x: 5000, y: 0 },
      { id: 'c', x: 10_000, y: 0 },
    ],
    links: [],
  },
  radio: { kind: 'lora' },
  protocol: { name: 'managed-flooding' },
  duration_s: 60,
}
const LINE = { version: 1, topology: { kind: 'line', n: 7 }, duration_s: 60 }

test('a warning opens the form at the field that it advises @slow', async ({ page }) => {
  const panel = setupPanel(page)
  async function expectField(section: RegExp, label: RegExp): Promise<void> {
    await expect(
      panel.getByRole('group', { name: 'Sections' }).getByRole('button', { name: section }),
    ).toHaveAttribute('aria-pressed', 'true')
    await expect(panel.getByLabel(label)).toBeFocused()
    await expect(panel.getByLabel(label)).toBeInViewport({ ratio: 1 })
    await page.keyboard.press('Escape')
  }

  await test.step('from the notice of a partitioned LoRa mesh', async () => {
    await openSession(page, FAR_APART)
    const notice = page.getByTestId('notice').filter({ hasText: '3 partitions' })
    await notice.getByRole('button', { name: 'Radio' }).click()
    await expectField(/^Radio/, /^Antenna height/)
  })

  await test.step('from the list of warnings, to a folded parameter', async () => {
    await followLink(page, { ...LINE, protocol: { name: 'psvr', params: { max_depth: 2 } } })
    await expect(page.getByTestId('notice').filter({ hasText: 'depth of the tree' })).toBeVisible()
    await page.getByTestId('warning').getByRole('button', { name: '1 warning' }).click()
    await page.getByRole('dialog', { name: 'Warnings' }).getByRole('button', { name: 'Parameters' }).click()
    await expectField(/^Protocol/, /^Deepest tree/)
  })

  await test.step('from a run that a full table has stopped', async () => {
    const events = ['a', 'b', 'c'].map((channel) => ({ t: 0.5, do: 'subscribe', node: '2', channel }))
    await followLink(page, { ...LINE, protocol: { name: 'simple-routing', params: { records: 1 } }, events })
    await page.getByRole('toolbar', { name: 'Time' }).getByRole('button', { name: 'Play' }).click()
    await page.getByTestId('story').getByRole('button', { name: 'Parameters' }).click()
    await expectField(/^Protocol/, /^Room for subscriptions/)
  })
})
