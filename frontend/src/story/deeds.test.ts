/** Tests how commands are grouped into deeds, and their wording. */
import { expect, it } from 'vitest'
import { withOwnLabels } from '../playback/eventMarks'
import { COMMANDS, marks } from '../run/commands'
import type { CommandName, ScenarioEvent } from '../run/scenario'
import { expectWording } from '../util/wordingFixture'
import { clauseOf, deedsOf, ownMarks, undoTitle } from './deeds'
import { CUT, faultsOfText } from './sceneFixture'
import { plainText, sentence } from './words'

const FIELDS: Omit<ScenarioEvent, 'do'> = {
  node: 'a',
  id: 'g',
  link: ['e', 'c'],
  channel: 'news',
  layer: 'tree',
  loss: 0.3,
  share: 0.5,
  from: 'a',
  to: '7',
  message: 'SUB',
  by_s: 1,
  timer: 'hello',
}
const clause = (events: ScenarioEvent[], firstOwn: number): string =>
  deedsOf(events, firstOwn)
    .map((deed) => plainText(sentence(clauseOf(deed, (id) => id))))
    .join(' ')

it.each((Object.keys(COMMANDS) as CommandName[]).filter((name) => COMMANDS[name].effect !== 'none'))(
  '%s is a sentence, whoever gave it',
  (name) => {
    const fields = Object.entries(FIELDS).filter(([field]) => COMMANDS[name].fields.includes(field))
    const event = { do: name, t: 5, ...Object.fromEntries(fields) }
    const [own, scripted] = [clause([event], 0), clause([event], 1)]
    expect([own, scripted].flatMap(faultsOfText)).toEqual([])
    expect([own.startsWith('You '), /you/i.test(scripted)]).toEqual([true, false])
  },
)

it('words deeds', () => {
  const restoring: ScenarioEvent[] = [
    { do: 'restore-node', t: 5, node: 'a' },
    { do: 'restore-node', t: 5, node: 'e' },
    { do: 'restore-all', t: 5 },
  ]
  const cut = { ...CUT, t: 1 }
  const inVain = restoring.with(2, { ...restoring[2]!, has_effect: false })
  const clicks = ['a', 'b', 'c'].map(
    (node, k) => ({ do: 'subscribe', t: 5 + k / 10, node, channel: 'x' }) as const,
  )
  return expectWording('deeds', {
    'everything restored, and no link was cut': clause(inVain, 0),
    'everything restored after a cut': clause([cut, ...restoring], 0),
    'the same after a one-way cut': clause([{ ...cut, oneway: true }, ...restoring], 0),
    'the same after a partition, by the scenario': clause([{ do: 'partition', t: 1 }, ...restoring], 4),
    'the cut was restored before': clause([cut, { ...cut, do: 'restore-link' }, ...inVain], 0),
    'only the links restored': clause(restoring.slice(2), 0),
    'the commands of one click': clause(clicks, 0),
    'the scenario and the viewer together': clause(clicks.slice(0, 2), 1),
    'the title of Undo': undoTitle(CUT, String),
    'the title of Undo for a publication': undoTitle({ do: 'publish', node: 'd' }, String),
  })
})

it('the timeline says "you" only of the viewer’s commands', () => {
  const events: ScenarioEvent[] = [{ do: 'fail-link', t: 5, link: ['e', 'd'] }, CUT]
  const labelled = withOwnLabels(
    marks(events, String, () => -1),
    ownMarks(deedsOf(events, 1), String),
  )
  expect(labelled.map(({ label }) => label)).toEqual(['e – d fails', 'You cut e–c'])
})

it('a deed is in vain if the engine says that none of its commands had an effect', () => {
  const off = (t: number, node: string): ScenarioEvent => ({ do: 'fail-node', t, node })
  const inVain = (t: number): ScenarioEvent => ({ ...off(t, 'a'), has_effect: false })
  const deeds = deedsOf([off(10, 'a'), inVain(20), inVain(30), off(30, 'b')], Infinity)
  expect(deeds.map((deed) => deed.inVain)).toEqual([false, true, false])
})
