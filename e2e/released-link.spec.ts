/** Tests a link with a patch that version 2.1.0 wrote. sandbox.spec.ts opens it in the standalone HTML file. */
import { test } from './fixtures.ts'
import { expect } from './page.ts'
import { patch, runsIdentically } from './releasedPatch.ts'

test.use({ python: true })

test(
  'a link with a patch from version 2.1.0 runs after its original was rewritten',
  { tag: '@slow' },
  async ({ page }) => {
    test.setTimeout(300_000)
    await page.route('**/psvr/editable', (route) =>
      route.fulfill({ json: { file: 'my-psvr.py', text: '# None of the lines of 2.1.0 is left.\n' } }),
    )
    await page.goto(`/#${patch.link}`)
    await expect(page.getByTestId('earlier-original')).toBeVisible()
    await runsIdentically(page)
    await expect(page.getByTestId('editor')).toContainText('The original has changed')
  },
)
