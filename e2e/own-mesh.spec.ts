/** Tests the journey of somebody who knows the signals of their mesh's links. */
import { test } from './fixtures.ts'
import {
  MESH,
  card,
  clickBetween,
  clickNode,
  closeDrawer,
  conditions,
  drawer,
  dropFile,
  expect,
  live,
  newRun,
  openCondition,
  openSession,
  setupPanel,
  showDetails,
} from './page.ts'
import { entry, startRun } from './setup.ts'
import { story } from './story.ts'

const LINKS =
  'source,target,snr\nmast,mill,4.75\nmill,mast,1.5\nmill,farm,-12.5\nfarm,mill,-14\nfarm,shed,0\nshed,wood,-19\n'
const NODES = Object.fromEntries(
  [1, 2, 3].map((num) => [
    `!${num}`,
    { num, viaMqtt: num === 3, position: { latitude: 47 + num / 500, longitude: 9 } },
  ]),
)

test.use({ reducedMotion: 'reduce' })

test('a dropped table of signals runs on LoRa, and its cards follow another preset and a link @long', async ({
  page,
}) => {
  await openSession(page, MESH)
  await test.step('a node list can lose its inactive nodes', async () => {
    await dropFile(page, 'nodes.json', JSON.stringify(NODES))
    await expect(setupPanel(page)).toContainText('may not be on the air: 1 (!3)')
    await setupPanel(page).getByRole('checkbox', { name: 'Only active nodes' }).check()
    await expect(setupPanel(page)).toContainText(
      'left out, because they were last heard through MQTT: 1 (!3)',
    )
  })
  await dropFile(page, 'links.csv', LINKS)
  await expect(setupPanel(page)).toContainText('measured with 22 dBm in a band of 250 kHz')
  await startRun(page)
  await expect(conditions(page)).toContainText(/Managed flooding.*LoRa Long Fast/)
  await expect(story(page)).toContainText(
    'shed–wood, measured at −19 dB, is too weak for the preset Long Fast',
  )
  await test.step('the story line leads from the first flood to the air view', async () => {
    await story(page).getByRole('button', { name: 'Air view' }).click()
    await expect(page.getByRole('region', { name: 'Air view' })).toContainText(/published\s*at /)
    await page.getByRole('button', { name: 'Close the drawer' }).click()
  })

  await clickNode(page, 'mill')
  await expect(card(page)).toContainText(/22\sdBm/)
  await expect(await showDetails(page)).toContainText(
    /Transmit power\s*22\sdBm\s*Channel utilisation\s*[\d.]+\s%/,
  )
  await expect(drawer(page)).toContainText('changes only the drawing')
  await closeDrawer(page)
  await page.keyboard.press('Escape')

  // Half the bandwidth has 3.01 dB less noise.
  await openCondition(page, 'Radio')
  await entry(page, 'LoRa Long Slow').click()
  await expect(setupPanel(page)).not.toContainText('Needs positions')
  const remedy = setupPanel(page).getByRole('button', { name: /signals measured in a band of 250 kHz/ })
  await newRun(page, () => remedy.click())
  await page.getByRole('button', { name: 'Share' }).click()
  const address = page.getByTestId('share-url')
  await expect(address).toHaveValue(/^http/)
  const link = await address.inputValue()
  await page.goto('about:blank') // or the old run would pass for the link's run
  await page.goto(link)
  await live(page)
  await clickBetween(page, ['mast', 'mill'])
  await expect(card(page)).toContainText(/At mill: SNR 7.76\sdB · At mast: SNR 4.51\sdB/)
})
