/** Tests the button of every kind of warning, with the real server's warnings and the real set-up panel. */
import { render } from 'svelte/server'
import { describe, expect, it, vi } from 'vitest'
import { run } from '../run/run.svelte'
import type { Scenario } from '../run/scenario'
import { draftAfter, offersOf } from '../setup/draftFixture'
import SetupForm from '../setup/SetupForm.svelte'
import { ui } from '../state/openPanels.svelte'
import { printedBy } from '../util/pythonFixture'
import type { WarningDetail } from '../wire/messages.gen'
import { SHAPES } from '../wire/shapes.gen'
import { remedyFor } from '../state/remedy'
import RemedyButton from '../ui/RemedyButton.svelte'

vi.mock('../run/run.svelte', () => ({ run: {} }))
vi.mock('../run/session.svelte', () => ({ session: { owner: true, compared: [] } }))
vi.mock('../state/upload.svelte', () => ({ upload: { file: '' } }))
vi.mock('../state/open.svelte', () => ({ opening: {} }))
vi.mock('../state/comparison.svelte', () => ({ comparison: { runs: [] } }))
vi.mock('../util/media.svelte', () => ({ media: {} }))
vi.mock('../util/theme.svelte', () => ({ theme: {} }))
vi.mock('../wire/api', () => ({ api: { demos: () => new Promise(() => {}) } }))

const { cases, served, words } = printedBy('tests.backend.warning_advice') as {
  cases: { case: string; scenario: Scenario; warning: WarningDetail }[]
  served: Parameters<typeof offersOf>
  words: Record<string, string>
}
const offers = offersOf(...served)
const SECTIONS = { network: 'Networks', protocol: 'Protocols', radio: 'Radios', traffic: 'Kinds of traffic' }

/** Returns the HTML of the set-up panel in a run of this scenario. */
function panelOf(scenario: Scenario): string {
  const draft = draftAfter(offers, scenario, [])
  Object.assign(run, {
    events: [],
    automatic: {},
    defaults: {},
    direct_links: null,
    world: { ...run.world, names: [], x: [], y: [], from: [], to: [] },
  })
  return render(SetupForm, { props: { draft, ondiscard: () => {} } }).body
}

it('has a case for every kind of warning', () => {
  expect(new Set(cases.map(({ warning }) => warning.kind))).toEqual(new Set(SHAPES.WarningDetail.kind.is))
})

it('has the same titles in the warnings and in the form of each radio', () => {
  const fields = offers.models.flatMap((model) => model.fields)
  expect(fields.length).toBeGreaterThan(20)
  expect(fields.map(({ name }) => words[`radio.${name}`])).toEqual(fields.map(({ title }) => title))
})

describe.each(cases)('the warning $warning.kind $case', ({ scenario, warning }) => {
  // The button must not depend on the wording.
  const problem = { ...warning, text: 'This radio reorders events[1].' }
  const { form, field } = warning

  it(form ? 'opens the form with the advised field' : 'has no button', () => {
    expect(render(RemedyButton, { props: { problem } }).body.includes('<button')).toBe(form !== null)
    if (!form) return
    remedyFor(problem)!.run()
    const panel = panelOf(scenario)
    expect(panel).toContain(`aria-label="${SECTIONS[form]}"`)
    if (!field) return expect(ui.advisedField).toBeNull()
    expect(ui.advisedField).toMatch(new RegExp(`-${field}$`))
    expect(panel).toMatch(new RegExp(`<(input|select) [^>]*id="${ui.advisedField}"`))
  })
})
