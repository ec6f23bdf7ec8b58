/** Tests the journey of somebody who tries a flooding rule on a LoRa mesh of their own. */
import { test } from './fixtures.ts'
import {
  MESH,
  card,
  clickNode,
  conditions,
  drawer,
  expect,
  live,
  menuItem,
  newRun,
  openCondition,
  openSession,
  setupPanel,
  showDetails,
  until,
} from './page.ts'
import { textsOf } from './pictures.ts'
import { discardChanges, entry, openParameters, selectProtocol, startRun } from './setup.ts'
import { sentence, status } from './story.ts'

const NODES = `name,lat,lon
Mill,52.500,13.400
School,52.505,13.406
Tower,52.500,13.412
Farm,52.495,13.406
Bridge,52.501,13.424
Church,52.506,13.431
Lake,52.496,13.433
`

/** Home has heard two nodes that are 6 and 10 km away. */
const INFO = `Connected to radio

Owner: Home (Home)
My info: { "myNodeNum": 1 }

Nodes in mesh: {
  "!1": { "num": 1, "user": { "longName": "Home" }, "position": { "latitude": 47.1, "longitude": 9.3 } },
  "!2": { "num": 2, "position": { "latitude": 47.19, "longitude": 9.3 }, "hopsAway": 0 },
  "!3": { "num": 3, "position": { "latitude": 47.1, "longitude": 9.38 }, "hopsAway": 0 }
}

Preferences: { "lora": { "usePreset": true, "modemPreset": "MEDIUM_FAST", "hopLimit": 5, "txPower": 19 },
  "security": { "privateKey": "hush" } }

Primary channel URL: https://meshtastic.org/e/#hush
`

test.use({ reducedMotion: 'reduce' })

test('the count of measured links follows the antenna height, and the run has the settings of the device @long', async ({
  page,
}) => {
  await openSession(page, MESH)
  await openCondition(page, 'Network')
  await entry(page, 'Open a file').click()
  // Windows PowerShell writes UTF-16. The route sees what leaves the browser.
  const sent: string[] = []
  await page.route(/\/api\/networks\?/, (route) => {
    sent.push(route.request().postDataBuffer()?.toString('utf16le') ?? '')
    return route.continue()
  })
  const buffer = Buffer.from(`\ufeff${INFO}`, 'utf16le')
  await page.getByTestId('file').setInputFiles({ name: 'info.txt', mimeType: 'text/plain', buffer })
  const count = page.getByTestId('direct-links')
  await expect(count.getByTestId('caution')).toContainText('0 of 2 measured direct links to Home')
  expect(sent).toEqual([`\ufeff${INFO.replaceAll('hush', '    ')}`])
  await expect(count).toBeInViewport({ ratio: 1 })
  await expect(page.getByTestId('device-settings')).toContainText('medium-fast, at most 5 hops, 19 dBm')
  await setupPanel(page).getByLabel('Antenna height').fill('100')
  await expect(count).toContainText('2 of 2 measured direct links')
  await expect(count.getByTestId('caution')).toHaveCount(0)
  await startRun(page)
  await expect(conditions(page)).toContainText('LoRa Medium Fast')
  await expect(page.getByTestId('warning')).toHaveCount(0)
  await openCondition(page, 'Radio')
  await expect(count).toContainText('2 of 2 measured direct links')

  // On a phone, the list keeps the chosen radio in view, and leaves room for the whole warning.
  await page.setViewportSize({ width: 390, height: 664 })
  await expect(entry(page, 'Automatic')).toBeInViewport({ ratio: 0.9 })
  await setupPanel(page).getByLabel('Antenna height').fill('1')
  await expect(count.getByTestId('caution')).toBeInViewport({ ratio: 1 })
})

test('a mesh from latitudes and longitudes runs managed flooding on LoRa, and is compared and shared @slow', async ({
  page,
}) => {
  const panel = setupPanel(page)
  await openSession(page, MESH)

  await test.step('choosing LoRa gives its range and air time, and offers managed flooding', async () => {
    await openCondition(page, 'Radio')
    await entry(page, 'LoRa Long Fast').click()
    await expect(panel).toContainText('takes 0.68 s, and reaches 1.34 km')
    await newRun(page, () => panel.getByRole('button', { name: /^Start.*managed flooding/ }).click())
    await expect(conditions(page)).toContainText('Managed flooding on a random network with LoRa Long Fast')
    await expect(page.getByRole('combobox', { name: 'Speed' })).toHaveValue('2')
  })

  await test.step('the preview of a file has the range of the radio, and no other links or range', async () => {
    await openCondition(page, 'Network')
    await entry(page, 'Open a file').click()
    await page
      .getByTestId('file')
      .setInputFiles({ name: 'village.csv', mimeType: 'text/csv', buffer: Buffer.from(NODES) })
    await expect(page.getByTestId('network-facts')).toContainText('The radio reaches 1.34 km')
    await expect(panel).not.toContainText(/\d\slinks|to begin with/)
    await panel.getByLabel('Publishers').fill('0')
    await expect(panel.getByLabel('Publishers')).toHaveAttribute('aria-invalid', 'true')
    await panel.getByLabel('Subscribers').fill('0')
    await openCondition(page, 'Radio')
    await panel.getByLabel(/^Battery/).fill('3000')
    await startRun(page)
    await until(page, () => !window.ringcast.hurrying)
  })

  await test.step('a publication is missed, and the card of the only gateway says that it has stayed silent', async () => {
    await clickNode(page, 'Lake')
    await menuItem(page, 'Subscribe')
    await clickNode(page, 'Mill')
    await menuItem(page, 'Publish')
    await expect(sentence(page)).toContainText('Lake missed your publication')
    await expect(status(page)).toContainText(/\d nodes sent it, and \d stayed silent/)
    // The flood fades while the run continues, unless the air view is open.
    await page.getByRole('button', { name: 'Air view' }).click()
    await expect
      .poll(() => textsOf(page, 'network'))
      .toEqual(expect.arrayContaining(['1st', '2nd', 'silent']))
    await page.getByRole('button', { name: 'Close the drawer' }).click()
    await clickNode(page, 'Tower')
    await expect(card(page)).toContainText('2 copies of the latest publication, and has stayed silent')
  })

  await test.step('as a router, that node passes the publication on, and shows its battery life', async () => {
    await showDetails(page)
    await drawer(page).getByRole('button', { name: 'More actions' }).click()
    await newRun(page, () => page.getByRole('button', { name: 'Add to “routers”' }).click())
    await until(page, () => window.ringcast.publications[0]?.delivered === 1)
    await clickNode(page, 'Tower')
    await showDetails(page)
    await expect(drawer(page)).toContainText('a router node')
    await drawer(page).getByText('Radio', { exact: true }).click()
    await expect(page.getByTestId('radio-use')).toContainText(
      /share of time\s*[1-9][\d.]* %.*Battery life\s*[\d.]+ days/,
    )
  })

  await test.step('PSVR gets the long periods and the start-up of this radio', async () => {
    await selectProtocol(page, 'PSVR')
    await expect(panel.getByRole('status')).toContainText(/start-up of [\d,]+\ss/)
    await discardChanges(page)
  })

  await test.step('a lower hop limit is compared side by side, and the link opens both runs', async () => {
    await openParameters(page)
    await panel.getByLabel('hop_limit').fill('0')
    await panel.getByRole('button', { name: 'Compare with Managed flooding', exact: true }).click()
    await expect(sentence(page)).toContainText('The runs first differ')
    await page.getByRole('button', { name: 'Share' }).click()
    const address = page.getByTestId('share-url')
    await expect(address).toHaveValue(/^http/)
    const link = await address.inputValue()
    await page.goto('about:blank') // or the old run would pass for the link's run
    await page.goto(link)
    await live(page)
    await expect(conditions(page)).toContainText('2 variants')
  })
})
