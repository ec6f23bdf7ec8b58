/** Tests the story line where it has no fault to report. afterFault.test.ts tests its three places. */

import { describe, expect, it } from 'vitest'
import { withOwnLabels } from '../playback/eventMarks'
import { COMMANDS, marks } from '../run/commands'
import type { Facts } from '../run/measures/headline'
import { quietFacts } from '../run/measures/headlineFixture'
import { readingAfter } from '../run/measures/readingFixture'
import type { Reading } from '../run/measures/stopwatch'
import type { Summary } from '../run/measures/summary'
import { publicationOf } from '../run/publicationFixture'
import type { CommandName, ScenarioEvent } from '../run/scenario'
import type { Outlook, Publication, Why } from '../wire/messages.gen'
import { clauseOf, deedsOf, ownMarks, undoTitle } from './deeds'
import type { Scene } from './scene'
import { faultsOf, faultsOfText, mainText, repairOf, sceneWith, statusText, stepsOf } from './sceneFixture'
import { tell } from './tell'
import { plainText, sentence } from './words'

const CUT: ScenarioEvent = { do: 'fail-link', t: 31.5, link: ['e', 'c'] }
const cause = { t: 31.5, subject: 'e – c', past: 'failed', effect: 'fault' } as const
const STARTED = readingAfter(null, 23)
const HEALING = readingAfter(cause, null)
const HEALED = readingAfter(cause, 53.9)
const RELAPSED: Reading = { ...HEALED, phase: 'relapse', wrong_since_s: 65 }
const PROMISED: Outlook = { state: 'promised', reason: '', damage: ['links'] }

function factsAt(t: number, stopwatch: Reading, more: Partial<Facts> = {}, of: Partial<Summary> = {}): Facts {
  const wrong = stopwatch.phase !== 'legitimate' ? 2 : 0
  const counts = { alive: 6, joined: 6, subscribers: 2, clients: 0, links: 6, learning: 0 }
  const parts = [{ size: 6, wrong, since: null }]
  const summary = {
    ...counts,
    t,
    wrong,
    lost: wrong,
    checked: true,
    layers: [],
    parts,
    stopwatch,
  }
  return { ...quietFacts({ ...summary, ...of }, PROMISED), ...more }
}

const published = (
  number: number,
  t: number,
  node: string,
  got: string[],
  { on_its_way = [], ...more }: Partial<Publication & { on_its_way: string[] }> = {},
): Publication =>
  publicationOf(
    {
      arrived: got,
      'on-its-way': on_its_way,
      missed: ['a', 'b'].filter((id) => !got.includes(id) && !on_its_way.includes(id)),
    },
    { number, t, node, messages: 3, ...more },
  )
const [WHOLE, MISSED] = [published(1, 24, 'd', ['a', 'b']), published(2, 32, 'r', ['b'])]

const afterCut = (more: Partial<Scene> = {}, facts = factsAt(33.5, HEALING, { missed: 1 })): Scene =>
  sceneWith(facts, { deeds: deedsOf([CUT], 0), publications: [WHOLE, MISSED], ...more })
const said = (scene: Scene): string => mainText(tell(scene))

it('a comparison says what is known about a publication, unless the viewer has acted since', () => {
  const about = (t: number, more: Partial<Scene> = {}): string => {
    const known = { t, finished: 1, text: 'A reached nobody.' }
    return said(afterCut({ comparing: { t: null, behind: '', text: '', known }, ...more }))
  }
  expect(about(24, { deeds: [] })).toBe('A reached nobody.')
  expect(about(32)).toBe('You cut e–c. A reached nobody.')
  expect(about(24)).toBe('You cut e–c. No difference in deliveries or correctness is known yet.')
  expect(about(32, { ownPublication: 2 })).toBe('You published from node r at 32.0 s. A reached nobody.')
  expect(about(33, { ownPublication: 2 })).not.toContain('nobody')
})

describe('a missed publication', () => {
  it('is blamed on an unsubscription only when the server’s explanation says so', () => {
    const deeds = deedsOf([{ do: 'unsubscribe', t: 32.2, node: 'a' }], 0)
    const after = (kind?: string) => {
      const answers = new Map(kind ? [[2, { rows: [{ node: 'a', state: 'missed', kind }] } as Why]] : [])
      return tell(afterCut({ deeds, answers }, factsAt(33, STARTED, { missed: 1 })))
    }
    expect(after().main.asks).toBe(2)
    expect(mainText(after('lost'))).toBe('You unsubscribed node a.')
    expect(mainText(after('unsubscribed'))).toBe(
      'You unsubscribed node a, so node a missed the publication from node r.',
    )
  })

  it('stays in the story while later publications travel, arrive or are missed too', () => {
    const travelling = published(3, 33.3, 'd', [], { on_its_way: ['a', 'b'], final: false })
    const after = (p: Publication): string => said(afterCut({ publications: [MISSED, p] }))
    const earlier = 'You cut e–c. Node a missed the publication from node r at 32.0 s.'
    for (const p of [travelling, published(3, 33, 'd', ['a', 'b'])]) expect(after(p)).toBe(earlier)
    for (const got of [[], ['a'], ['b']])
      expect(after(published(3, 33, 'd', got))).toBe(`${earlier} The latest was missed too.`)
  })

  it('is not called earlier while the pictures show it', () => {
    const publications = [MISSED, published(3, 33, 'd', ['a'])]
    expect(said(afterCut({ publications, pictured: MISSED.number }))).toBe(
      'You cut e–c. Node a missed the publication from node r.',
    )
  })

  it('is replaced by the viewer’s own publication as soon as that is in transit', () => {
    const after = (got: string[], on_its_way: string[]): string => {
      const mine = published(3, 33.3, 'd', got, { on_its_way, final: false })
      return said(afterCut({ publications: [MISSED, mine], ownPublication: 3 }))
    }
    expect(after([], ['a', 'b'])).toBe('Your publication from node d is on its way.')
    expect(after(['b'], ['a'])).toBe('Your publication from node d has reached 1 of 2 subscribers.')
  })

  it('is replaced by the outcome of the viewer’s own publication, but is still counted', () => {
    const story = tell(
      afterCut({ publications: [MISSED, published(3, 32.4, 'd', ['a', 'b'])], ownPublication: 3 }),
    )
    expect(mainText(story)).toBe(
      'Your publication from node d reached both subscribers with 3 transmissions.',
    )
    expect(story.status.text).toContain('1 delivery was missed in this run.')
  })
})

it('the story reports the publication after a scripted subscription, even if the run then pauses', () => {
  const deeds = deedsOf([{ do: 'subscribe', t: 22, node: 'a', channel: 'news' }], 1)
  const spread = readingAfter({ ...cause, t: 22, effect: 'change' }, 23.9)
  const at = (publications: Publication[]): string =>
    said(sceneWith(factsAt(25, spread), { deeds, publications }))
  expect(at([])).toBe('All nodes were up to date 1.9 s after node a subscribed to “news”.')
  expect(at([WHOLE])).toMatch(/^The publication from node d reached/)
})

it('the story names the scenario’s similar commands together with their healing', () => {
  const events = ['a', 'b'].map((node, k) => ({ do: 'subscribe', t: 22 + k, node, channel: 'news' }) as const)
  const watch = readingAfter({ ...cause, t: 22, effect: 'change' }, 24.6, { more: 1 })
  const after = (all: ScenarioEvent[]): string =>
    said(sceneWith(factsAt(25, watch), { deeds: deedsOf(all, 2) }))
  expect(after(events)).toBe(
    'Nodes a and b subscribed to “news”, and all nodes were up to date 2.6 s after the change at 22.0 s.',
  )
  expect(after([events[0]!, { ...events[1]!, do: 'unsubscribe' }])).toBe(
    'Node a subscribed to “news”, then node b unsubscribed from “news”, and all nodes were up to date 2.6 s after the change at 22.0 s.',
  )
})

it('the second line counts the publications that are kept for a subscriber out of reach', () => {
  const parts = [3, 2].map((size) => ({ size, wrong: 0, since: null }))
  const publications = [1, 2].map((k) =>
    publicationOf({ kept: ['s'], unexpected: ['s'] }, { number: k, t: 31 + 3 * k }),
  )
  const story = tell(sceneWith(factsAt(38, STARTED, {}, { parts }), { publications }))
  expect(story.status.text).toContain('2 publications are kept for node s, which is out of reach.')
})

it('gives the start of a healing that began before the latest command', () => {
  const deeds = deedsOf([CUT, { do: 'corrupt', t: 43.6, node: '*' }], 0)
  const story = tell(sceneWith(factsAt(43.6, { ...HEALING, more: 1 }), { deeds }))
  expect([mainText(story), story.status.lead]).toEqual(['You corrupted every node.', 'Healing since 31.5 s.'])
})

it('the second line hides a state that is older than the latest command', () => {
  for (const t of [31.4, 31.5])
    expect(statusText(tell(afterCut({ publications: [] }, factsAt(t, STARTED))))).toBe(
      'The layers are being checked.',
    )
})

it('the story follows the viewer’s commands on a publication in order while the run is paused', () => {
  const publish: ScenarioEvent = { do: 'publish', t: 40, node: 'f' }
  const message = { t: 40, message: 'PUB', from: 'f', to: 'd' }
  const hold: ScenarioEvent = { ...message, do: 'delay-message', by_s: 60 }
  const deliver: ScenarioEvent = { ...message, do: 'deliver-message', t: 63 }
  const travelling = published(1, 40, 'f', [], { on_its_way: ['a', 'b'], final: false })
  const after = (events: ScenarioEvent[], p = travelling): string =>
    said(sceneWith(factsAt(64, STARTED), { deeds: deedsOf(events, 0), publications: [p], ownPublication: 1 }))
  expect(after([publish, hold])).toBe('You held the PUB from node f to node d for 60 s.')
  expect(after([hold, publish])).toBe('Your publication from node f is on its way.')
  expect(after([publish, hold, deliver])).toBe('You delivered the PUB from node f to node d.')
  const arrived = { ...published(1, 63, 'f', ['a', 'b']), t: 40 }
  expect(after([publish, hold, deliver], arrived)).toMatch(/^Your publication from node f reached both/)
})

it.each([
  [1, 1, 'The only delivery of the last minute has arrived.'],
  [0, 1, 'The only delivery of the last minute has not arrived.'],
  [2, 2, 'Both deliveries of the last minute have arrived.'],
  [3, 3, 'All 3 deliveries of the last minute have arrived.'],
  [1, 3, '1 of 3 deliveries of the last minute has arrived.'],
])('the second line words that %d of %d deliveries have arrived', (reached, expected, text) => {
  const delivery = { publications: 1, expected, reached, onItsWay: 0, kept: 0 }
  const facts = factsAt(60, readingAfter(null, null, { phase: 'unjudged' }), { delivery })
  expect(tell(sceneWith(facts)).status.text).toContain(text)
})

describe('a command of the scenario', () => {
  const OFF: ScenarioEvent = { do: 'fail-node', t: 31.5, node: 'e' }
  const after = (scripted: ScenarioEvent, ...own: ScenarioEvent[]): string => {
    const deeds = deedsOf([{ ...scripted, t: 60 }, ...own], 1)
    // The engine opens no episode for a command without effect.
    const reading = deeds.at(-1)?.inVain ? HEALED : readingAfter({ ...cause, t: 60 }, null)
    return said(sceneWith(factsAt(76, reading), { deeds, repair: repairOf(stepsOf(reading), []) }))
  }

  it('is not reported if its node or link has already failed', () => {
    expect(after(CUT, OFF)).toBe('You switched off node e 44.5 s ago. Healed in 22.4 s.')
    expect(after(OFF, OFF)).toBe('You switched off node e 44.5 s ago. Healed in 22.4 s.')
    expect(after({ ...CUT, link: ['c', 'e'] }, CUT)).toBe('You cut e–c 44.5 s ago. Healed in 22.4 s.')
  })

  it('is reported if its node or link was working', () => {
    expect(after(CUT, OFF, { do: 'restore-node', t: 40, node: 'e' })).toMatch(
      /^The link e–c failed 16\.0 s ago/,
    )
    expect(after(CUT, CUT, { do: 'restore-all', t: 40 })).toMatch(/^The link e–c failed 16\.0 s ago/)
    expect(after(CUT, { ...CUT, oneway: true })).toMatch(/^The link e–c failed 16\.0 s ago/)
  })
})

it('says "you" only of the viewer’s own commands', () => {
  expect(said(afterCut({ deeds: deedsOf([CUT], 1), publications: [] }))).toBe('The link e–c failed.')
  const playback = { playing: false, speed: 1, present: 43.5 }
  expect(tell(afterCut({ playback })).past).toBe('10.0 s in the past')
  expect(statusText(tell(afterCut({ playback })))).toContain('starts a new branch')
  const watched = tell(afterCut({ playback, owner: false, deeds: deedsOf([CUT], Infinity) }))
  expect(`${mainText(watched)} ${statusText(watched)}`).not.toMatch(/you|branch/i)
})

it('the story reveals nothing about a hidden fault', () => {
  const deeds = deedsOf([{ do: 'plant', t: 31.5, fault: 'one-way-link', where: ['e', 'c'] }, CUT], 0)
  const parts = [4, 2].map((size) => ({ size, wrong: 1, since: null }))
  for (const watch of [HEALING, HEALED])
    for (const publications of [[], [MISSED]]) {
      const facts = factsAt(60, watch, { hunting: true }, { parts })
      const repair = repairOf(stepsOf(watch), publications)
      const story = tell(afterCut({ deeds, publications, repair }, facts))
      expect(`${mainText(story)} ${statusText(story)}`).not.toMatch(/\b[ec]\b|cut|partition|heal|, so/i)
      expect(story.main.asks).toBeUndefined()
    }
})

it('the second line and its details give the partitions, the reason for doubt and the routing', () => {
  const parts = [
    { size: 4, wrong: 2, since: null },
    { size: 2, wrong: 0, since: 32 },
  ]
  const outlook: Outlook = { state: 'unpromised', reason: 'Nothing renews a route.', damage: ['links'] }
  const routing = {
    flooded: { publication: 2, reason: 'It had no route.' },
    travel: { PUB: { underlay: 3 } },
  } as unknown as Scene['routing']
  const { status } = tell(afterCut({ routing }, factsAt(33.5, HEALING, { outlook, missed: 1 }, { parts })))
  expect(status.lead).toBe('Damaged for 2.0 s.')
  expect(status.text).toContain('does not promise to repair that. The network has 2 partitions.')
  expect(status.details).toEqual([
    'Nothing renews a route.',
    'A partition of 4 nodes has 2 wrong nodes.',
    'A partition of 2 nodes has been correct since 32.0 s.',
    expect.stringContaining('Routing is idealised'),
    'The latest publication was flooded. It had no route.',
  ])
})

describe('a command', () => {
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

  it('names the nodes that came back together with all links', () => {
    const events: ScenarioEvent[] = [
      { do: 'restore-node', t: 5, node: 'a' },
      { do: 'restore-node', t: 5, node: 'e' },
      { do: 'restore-all', t: 5 },
    ]
    expect(clause(events, 0)).toBe('You switched nodes a and e on again.')
    const cut = { ...CUT, t: 1 }
    for (const fault of [cut, { ...cut, oneway: true }, { do: 'partition', t: 1 } as const]) {
      expect(clause([fault, ...events], 0)).toMatch(
        /\. You restored all links and switched nodes a and e on again\.$/,
      )
      expect(clause([fault, ...events], 4)).toMatch(/\. Nodes a and e and all links came back\.$/)
    }
    expect(clause([cut, { ...cut, do: 'restore-link' }, ...events], 0)).not.toContain('all links')
    expect(clause(events.slice(2), 0)).toBe('You restored all links.')
  })

  it('is named in the title of Undo', () => {
    expect(undoTitle(CUT, String)).toBe('Undo your last action: you cut e–c (U)')
    expect(undoTitle({ do: 'publish', node: 'd' }, String)).toBe(
      'Undo your last action: you published from node d (U)',
    )
  })

  it('is reported together with the other commands of the same click', () => {
    const events = ['a', 'b', 'c'].map(
      (node, k) => ({ do: 'subscribe', t: 5 + k / 10, node, channel: 'x' }) as const,
    )
    expect(clause(events, 0)).toBe('You subscribed 3 nodes to “x”.')
    expect(clause(events.slice(0, 2), 1)).toBe('Node a subscribed to “x”. You subscribed node b to “x”.')
  })
})

it('the story is grammatical in every state of a run', () => {
  const watches = [
    STARTED,
    HEALING,
    HEALED,
    { ...HEALED, final: false },
    RELAPSED,
    ...(['growing', 'unjudged'] as const).map((phase) => readingAfter(null, null, { phase })),
  ]
  const troubles: Partial<Facts>[] = [
    {},
    { replaying: 80 },
    { stopped: { kind: 'message-storm', reason: 'the run was stopped', text: 'The run was stopped.' } },
    { storm: 5000 },
    { measuring: true },
    { moving: true, delivery: { publications: 1, expected: 2, reached: 1, onItsWay: 0, kept: 0 } },
    { missed: 3 },
    { failure: 'this code will fail at 90 s' },
    { failure: 'the checker is testing whether this code fails here' },
    { hunting: true },
    { ended: true },
    ...(['unpromised', 'lossy', 'overdue'] as const).map((state) => ({ outlook: { ...PROMISED, state } })),
  ]
  const views: Partial<Scene>[] = [
    {},
    { deeds: [], publications: [] },
    { deeds: [], publications: [], playback: { playing: false, speed: 1, present: null } },
    { failed: 1, publications: [WHOLE] },
    { playback: { playing: false, speed: 1, present: 700 } },
    { disconnected: true },
    { playback: { playing: true, speed: 1, present: null, hurrying: 20 } },
    { comparing: { t: 32, behind: '', text: 'The publication at 0:32 reached 1 of 2 with A.' } },
    { comparing: { t: null, behind: 'B', text: 'There is nothing to compare yet.' } },
  ]
  const faults = new Set<string>()
  for (const watch of watches)
    for (const trouble of troubles)
      for (const sizes of [[], [1], [2], [6], [5, 1], [3, 3], [2, 2, 1, 1]])
        for (const judgedUpTo of [undefined, 'Tree']) {
          const parts = sizes.map((size) => ({ size, wrong: 0, since: null }))
          const alive = sizes.reduce((a, b) => a + b, 0)
          const facts = factsAt(60, watch, trouble, { parts, alive, joined: Math.min(alive, 1), judgedUpTo })
          const repairs =
            watch.cause && !facts.hunting ? [null, repairOf(stepsOf(watch), [WHOLE, MISSED])] : [null]
          for (const view of views)
            for (const repair of repairs)
              for (const fault of faultsOf(tell(afterCut({ ...view, repair }, facts)))) faults.add(fault)
        }
  expect([...faults]).toEqual([])
})

it.each([
  '100 % Nodes move of recent deliveries to subscribers in reach arrived',
  'All correct after the start.',
  '1 nodes have wrong routes.',
  '2 nodes has wrong routes.',
  'You cut undefined.',
  'You cut e–c. a missed it.',
])('the check of grammar refuses “%s”', (text) => expect(faultsOfText(text)).not.toEqual([]))

it('the timeline says "you" only of the viewer’s commands', () => {
  const events: ScenarioEvent[] = [{ do: 'fail-link', t: 5, link: ['e', 'd'] }, CUT]
  const labelled = withOwnLabels(
    marks(events, String, () => -1),
    ownMarks(deedsOf(events, 1), String),
  )
  expect(labelled.map(({ label }) => label)).toEqual(['e – d fails', 'You cut e–c'])
})

it('halting mobile nodes has no effect if they are already halted', () => {
  const events = (['halt', 'halt', 'go', 'halt'] as const).map((name, k) => ({ do: name, t: 10 * k + 10 }))
  expect(deedsOf(events, Infinity).map(({ inVain }) => inVain)).toEqual([false, true, false, false])
})
