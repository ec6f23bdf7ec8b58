/** Tests Learn, the gallery of lessons, exercises, protocols and examples. */
import { test } from './fixtures.ts'
import { conditions, drawer, expect, live, newRun, showView, until } from './page.ts'
import { goTo, learnCard, openLearn, openLesson, viewLink } from './setup.ts'

const SUBJECTS = ['The virtual ring', 'Self-stabilisation', 'The other papers', 'The radio']

test.use({ expectedErrors: [/404.*\/api\/lessons\/nonsense/] })

test.describe('a newcomer', () => {
  test.use({ newcomer: true })

  test('opens Learn by its address, and finds the examples, the protocols and the introduction @slow', async ({
    page,
  }) => {
    await page.goto('/#learn')
    const learn = page.getByRole('main', { name: 'Learn' })
    await expect(page).toHaveTitle(/^Learn/)
    await expect(viewLink(page, 'Learn')).toHaveAttribute('aria-current', 'page')
    await live(page)
    await until(page, () => !window.ringcast.playing)

    await page.setViewportSize({ width: 1440, height: 900 })
    await expect(
      learn.getByRole('region', { name: 'Lessons' }).getByRole('heading', { level: 3 }),
    ).toHaveText(SUBJECTS)
    for (const name of SUBJECTS) await expect(learn.getByRole('list', { name })).toBeInViewport({ ratio: 1 })
    await expect(learn.getByRole('list', { name: 'The radio' }).getByRole('button')).toHaveText([
      /14\s+Staying silent/,
      /15\s+Hidden terminals/,
      /16\s+The first battery/,
    ])

    const { length } = (await (await page.request.get('/api/protocols')).json()) as object[]
    await learn.getByRole('button', { name: `All ${length} protocols` }).press('Enter')
    await expect(learn.getByRole('button', { name: /^Break it/ })).toHaveCount(length)
    await newRun(page, () => learn.getByRole('button', { name: 'Show me: Flooding' }).click())
    await expect(conditions(page)).toContainText(/^\s*Flooding/)
    await expect(viewLink(page, 'Play')).toHaveAttribute('aria-current', 'page')

    await page.goBack()
    await expect(page).toHaveURL(/#learn$/)
    await live(page)
    await newRun(page, () => learn.getByRole('button', { name: 'Three messages suffice' }).click())
    await expect(conditions(page)).toContainText('PSVR on Fig. 5 with an ideal radio')
    await expect(page.getByTestId('notice')).toContainText('the shortcut from d to c')

    await openLearn(page)
    await newRun(page, () => learn.getByRole('button', { name: 'Introduction' }).click())
    await expect(page).toHaveTitle(/^Introduction/)
    await page.getByRole('banner').getByRole('button', { name: 'Learn' }).click()
    await expect(learn).toBeVisible()
    await expect(viewLink(page, 'Learn')).toBeVisible()
  })
})

test('Learn reports a missing lesson, resumes a lesson, and stays open when a run loads late @long', async ({
  page,
}) => {
  await page.goto('/#lesson.nonsense')
  const learn = page.getByRole('main', { name: 'Learn' })
  await expect(learn.getByRole('alert')).toContainText('There is no such lesson')
  await live(page)

  await page.goto('/#lesson.publish-subscribe.2')
  await expect(page).toHaveTitle(/^Publish and subscribe, step 2/)
  await openLearn(page)
  await expect(learn.getByRole('button', { name: /Continue/ })).toHaveCount(1)
  await page.reload()
  await live(page)
  await openLesson(page, /Publish and subscribe Continue/)
  await expect(page).toHaveTitle(/^Publish and subscribe, step 2/)

  await goTo(page, 'Play')
  await showView(page, 'Events')
  let release = (): void => undefined
  const held = new Promise<void>((resolve) => (release = resolve))
  await page.route('**/api/sessions', (route) => held.then(() => route.continue()))
  await openLearn(page)
  await (await learnCard(page, /Examples/, 'Three messages suffice')).click()
  await expect(learn.getByRole('status')).toHaveText('Opening…')
  await goTo(page, 'Learn')
  await newRun(page, async () => release())
  await expect(learn.getByRole('status')).toHaveCount(0)

  await (await learnCard(page, /Lessons/, 'Shortcuts')).click()
  await expect(page).toHaveTitle(/^Shortcuts, step 1/)
  await expect(drawer(page)).toHaveCount(0)
})
