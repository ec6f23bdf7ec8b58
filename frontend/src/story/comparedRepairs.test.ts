/** Tests the story of compared runs after a fault. */
import { it } from 'vitest'
import { readingAfter } from '../run/measures/readingFixture'
import type { Reading } from '../run/measures/stopwatch'
import type { ScenarioEvent } from '../run/scenario'
import { expectWording } from '../util/wordingFixture'
import type { RepairSteps } from '../wire/messages.gen'
import { belowText } from './plainStory'
import type { ComparedRun } from './scene'
import { at, CAUSE, CUT, HEALED, HEALING, mainText, type Setting } from './sceneFixture'
import { tell } from './tell'

const took = (...layers_s: number[]): Partial<RepairSteps> => ({ healing: { layers_s, correct_s: 0 } })
const failed = (in_tree: boolean): Partial<RepairSteps> => ({ failed: { what: 'link', in_tree } })

function runOf(title: string, reading: Reading, setting: Setting = {}): ComparedRun {
  const { facts, repair } = at(95.5, reading, setting)
  return { title, facts, ...repair }
}

function told(compared: ComparedRun[], event = CUT, reading = HEALED): string {
  const comparing = { t: 61, behind: '', text: 'They differ.' }
  const story = tell(at(95.5, reading, { events: [event], compared, comparing }))
  return `${story.main.verdict?.text ?? mainText(story)}\n${belowText(story)}`
}
const both = (event: ScenarioEvent, reading: Reading): string =>
  told([runOf('A', reading), runOf('B', reading)], event, reading)

const FAST = readingAfter(CAUSE, 64.3)
const SLOW = runOf('A', HEALED, { steps: { ...took(3.6, 0.9, 3.1, 22.8), ...failed(true) } })
const PATHS = [{ layer: 'paths', phrase: 'Update the paths', timers: [] }]

it('words the healing times, and the step in which they differ', () =>
  expectWording('comparedRepairs', {
    'one step explains the difference': told([
      SLOW,
      runOf('B', FAST, { steps: { ...took(3.1, 0.2, 1, 0), ...failed(true) } }),
    ]),
    'another step offsets it': told([
      SLOW,
      runOf('B', readingAfter(CAUSE, 87), { steps: took(3.6, 20.3, 3.1, 0) }),
    ]),
    'the steps have other names': told([SLOW, { ...runOf('B', FAST, { steps: took(4.3) }), phrases: PATHS }]),
    'the link was in one tree': told([SLOW, runOf('B', FAST, { steps: failed(false) })]),
    'one has not healed': told([runOf('A', HEALING, { steps: { current: 3 } }), runOf('B', FAST)]),
    'neither has healed': both(CUT, HEALING),
    'a burst that lasts': both({ ...CUT, do: 'loss-burst', loss: 0.5, duration_s: 40 }, FAST),
    'after a storm': both(
      { do: 'storm', t: 60, duration_s: 20 },
      readingAfter(CAUSE, 90, { counted_from_s: 77 }),
    ),
    'a fault for only one run': told([SLOW, runOf('B', FAST, { steps: { from_s: 0 } })]),
    'one is partly judged': told([SLOW, runOf('B', FAST, { summary: { judgedUpTo: 'Tree' } })]),
    'one is not judged': told([SLOW, runOf('B', { ...HEALING, phase: 'unjudged' })]),
  }))
