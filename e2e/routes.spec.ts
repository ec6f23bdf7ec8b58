/** Tests the pictures of routing entries: a new subscriber's stretch, a row of the table, and a broker's migration. */
import { checkInBothThemes } from './axe.ts'
import { test } from './fixtures.ts'
import { MESH, clickNode, expect, newRun, openScenario, openSession, showDetails, speed } from './page.ts'
import { selectProtocol } from './setup.ts'
import { sentence, status } from './story.ts'
import { pause } from './time.ts'

const subscribe = (t: number, node: string): object => ({ t, do: 'subscribe', node, channel: 'news' })
/** Fig. 4 of the paper, whose node names are their first positions. */
const FIG_4 = {
  version: 1,
  topology: { kind: 'builtin', name: 'psvr-fig4' },
  protocol: { name: 'psvr', params: { root: 'X', lease_s: 10, forget_s: 25 } },
  events: [subscribe(24, 'n2'), subscribe(24, 'n5'), subscribe(24, 'n16'), subscribe(40, 'n10')],
  duration_s: 3000,
}

test.use({ reducedMotion: 'reduce' })

test('the pictures show which entries a subscription and a migration change @slow', async ({ page }) => {
  await test.step('a new subscriber takes over a stretch', async () => {
    await openSession(page, MESH)
    await openScenario(page, FIG_4)
    await speed(page, 10)
    await expect(sentence(page)).toContainText('took over the positions 5 to 9 from n16')
    await expect(status(page)).toContainText(
      'Only 5 of the 20 entries changed. Its SUB was broadcast 6 times.',
    )
    await pause(page)
    await expect(page.getByTestId('stretches')).toContainText(
      'At 5 to 9, the next subscriber is n10 at p10, instead of n16 at p16.',
    )
    await expect(page.getByTestId('symbols')).toContainText('changed by the new subscriber')
  })

  await test.step('the pointer and the keyboard choose a row of the table', async () => {
    await clickNode(page, 'a')
    const rows = (await showDetails(page)).locator('tbody tr')
    await rows.nth(2).hover()
    const entry = page.getByTestId('entry')
    await expect(entry).toHaveText('At position 7, node a stores n10 at p10 as the next subscriber.')
    await rows.first().getByRole('button').focus()
    await expect(entry).toHaveText('At position 1, node a stores n2 at p2 as the next subscriber.')
    await checkInBothThemes(page, 'a row of the routing table')
  })

  await test.step('Show me turns the signposts of MFT on the map alone', async () => {
    const panel = await selectProtocol(page, 'MFT-PubSub')
    await newRun(page, () => panel.getByRole('button', { name: 'Show me' }).click())
    await speed(page, 5)
    await expect(page.getByTestId('next-hops')).toContainText('Then b3 sent 4 stored publications.')
    await pause(page)
    await expect(page.getByTestId('next-hops')).toContainText(
      'b1 to b4 instead of b2, b2 to b1 instead of b3',
    )
    await expect(sentence(page)).toContainText('migrated, and 3 of the 6 brokers changed their next hop')
    await expect(page.locator('[data-picture=overlay]')).toHaveCount(0)
    await checkInBothThemes(page, 'a migration')
  })
})
