/** Tests that the search finds the totals and the downloads, even while an explanation is shown. */
import { expect, it, vi } from 'vitest'
import { allCommands } from './allCommands'
import { findCommands } from './search'

vi.mock('../run/run.svelte', () => ({ run: { offers: () => true } }))
vi.mock('../run/session.svelte', () => ({ session: { owner: true } }))
vi.mock('../state/comparison.svelte', () => ({ comparison: {} }))
vi.mock('../state/demos', () => ({ showIntroduction: vi.fn() }))
vi.mock('../state/openPanels.svelte', () => ({ ui: { why: 1 } }))
vi.mock('../state/sweepPage.svelte', () => ({ sweepPage: {} }))
vi.mock('../state/timeActions', () => ({}))
vi.mock('../state/views', () => ({ currentView: () => 'Play' }))
vi.mock('../state/zoom', () => ({}))
vi.mock('../structure/panes.svelte', () => ({}))
vi.mock('../util/embedding', () => ({ embedding: null }))
vi.mock('../util/theme.svelte', () => ({ theme: {} }))
vi.mock('./networkCommands', () => ({ networkCommands: () => [] }))
vi.mock('./timeCommands', () => ({ timeCommands: () => [], showsRun: () => false, showsStage: () => true }))
vi.mock('./viewCommands', () => ({
  viewCommands: () => [],
  CLASS: 'Class',
  HELP: 'Help',
  LOOK: 'Look',
  PLACES: 'Go to',
}))

it.each([
  ['totals', ['Totals']],
  ['report', ['Totals', 'Share']],
  ['save the scenario', ['Share']],
])('an explanation leaves %j to be found', (text, labels) => {
  expect(findCommands(allCommands(), text).map(({ label }) => label)).toEqual(labels)
})
