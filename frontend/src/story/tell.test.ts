/** Tests the sentences of the story line. */

import { describe, expect, it } from 'vitest'
import { withOwnLabels } from '../playback/eventMarks'
import { COMMANDS, marks } from '../run/commands'
import type { Facts } from '../run/measures/headline'
import { quietFacts } from '../run/measures/headlineFixture'
import { readingAfter } from '../run/measures/readingFixture'
import type { Reading } from '../run/measures/stopwatch'
import type { Summary } from '../run/measures/summary'
import type { CommandName, ScenarioEvent } from '../run/scenario'
import type { Outlook, Publication, Why } from '../wire/messages.gen'
import { clauseOf, deedsOf, ownMarks, undoTitle } from './deeds'
import type { Scene } from './scene'
import { faultsOf, faultsOfText, mainText, sceneWith, statusText } from './sceneFixture'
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

const published = (number: number, t: number, node: string, got: string[], more = {}): Publication => ({
  type: 'publication',
  id: `p${number}`,
  number,
  t,
  node,
  channel: 'news',
  data: null,
  expected: ['a', 'b'],
  out_of_reach: [],
  delivered: Object.fromEntries(got.map((id) => [id, { t: t + 1, hops: 2 }])),
  duplicates: 0,
  messages: 3,
  done: got.length === 2,
  on_its_way: [],
  kept: [],
  final: true,
  ...more,
})
const [WHOLE, MISSED] = [published(1, 24, 'd', ['a', 'b']), published(2, 32, 'r', ['b'])]

const lostAt = (sender: string, receiver: string, outcome: string, t = 32): Map<number, Why> => {
  const rows = [{ node: 'a', state: 'missed', kind: 'lost', way: [0], about: [sender, receiver] }]
  return new Map([[2, { t, rows, hops: [{ sender, receiver, outcome, start: 0.4, end: 0.8 }] } as Why]])
}

const afterCut = (more: Partial<Scene> = {}, facts = factsAt(33.5, HEALING, { missed: 1 })): Scene =>
  sceneWith(facts, { deeds: deedsOf([CUT], 0), publications: [WHOLE, MISSED], unaware: ['e', 'c'], ...more })
const said = (scene: Scene): string => mainText(tell(scene))

it('a comparison says what is known about a publication, unless the viewer has acted since', () => {
  const about = (t: number, more: Partial<Scene> = {}): string => {
    const known = { t, finished: 1, text: 'A reached nobody.' }
    return said(afterCut({ comparing: { t: null, behind: '', text: '', known }, ...more }))
  }
  expect(about(24, { deeds: [] })).toBe('A reached nobody.')
  expect(about(32)).toBe('You cut e–c. A reached nobody.')
  expect(about(24)).toBe('You cut e–c. No difference in deliveries or correctness is known yet.')
  expect(about(32, { ownPublication: 2 })).toBe('You published from node r at 0:32. A reached nobody.')
  expect(about(33, { ownPublication: 2 })).not.toContain('nobody')
})

describe('a missed publication', () => {
  it('is blamed on a cut link only when the server’s explanation says so', () => {
    const story = tell(afterCut({ answers: lostAt('e', 'c', 'dead-link') }))
    expect(mainText(story)).toBe('You cut e–c, so node a missed the publication from node r.')
    expect(statusText(story)).toBe('Healing for 2.0 s. Nodes e and c have not noticed the cut yet.')
    expect(story.main).toMatchObject({ link: { label: 'Why?', publication: 2 } })
    expect(story.main.asks).toBeUndefined()
  })

  it.each([
    ['there is no explanation', new Map()],
    ['the radio lost it on that link', lostAt('e', 'c', 'loss')],
    ['it was lost on another link', lostAt('e', 'd', 'dead-link')],
  ])('gets a sentence separate from the cut if %s', (_, answers) => {
    const story = tell(afterCut({ answers }))
    expect(mainText(story)).toBe('You cut e–c. Node a missed the publication from node r.')
    expect(story.main.asks).toBe(2)
  })

  it('is not blamed on the cut if that explains only some of the subscribers', () => {
    const publications = [published(2, 32, 'r', [])]
    expect(said(afterCut({ publications, answers: lostAt('e', 'c', 'dead-link') }))).toBe(
      'You cut e–c. Nodes a and b missed the publication from node r.',
    )
  })

  it('is blamed on the earlier of two cuts if that was the cause', () => {
    const deeds = deedsOf(
      [
        { ...CUT, t: 29 },
        { ...CUT, link: ['d', 'b'] },
      ],
      0,
    )
    expect(said(afterCut({ deeds, answers: lostAt('c', 'e', 'dead-link') }))).toMatch(/^You cut e–c, so/)
  })

  it('is blamed only on those commands of one pause that the explanation names', () => {
    const deeds = deedsOf(
      ['G', 'Q'].map((node) => ({ do: 'fail-node', t: 31.5, node }) as const),
      0,
    )
    for (const node of ['G', 'Q'])
      expect(said(afterCut({ deeds, answers: lostAt('J', node, 'dead-node') }))).toBe(
        `You switched off node ${node}, so node a missed the publication from node r.`,
      )
  })

  it('is not blamed on a cut that had been repaired before the link failed again', () => {
    const deeds = deedsOf(
      [
        { ...CUT, t: 25 },
        { do: 'restore-link', t: 27, link: ['c', 'e'] },
        { do: 'partition', t: 31, nodes: ['a', 'c'] },
        { ...CUT, link: ['d', 'b'] },
      ],
      0,
    )
    expect(said(afterCut({ deeds, answers: lostAt('e', 'c', 'dead-link') }))).toBe(
      'You cut d–b. Node a missed the publication from node r.',
    )
  })

  it('is not blamed on a second failure of the subscriber', () => {
    const events = (['fail-node', 'restore-node', 'fail-node'] as const).map((name, k) => ({
      do: name,
      t: 32.2 + k / 2,
      node: 'a',
    }))
    const answers = new Map([[2, { t: 32, rows: [{ node: 'a', state: 'missed', kind: 'off' }] } as Why]])
    const after = (k: number): string => said(afterCut({ deeds: deedsOf(events.slice(0, k), 0), answers }))
    expect(after(1)).toBe('You switched off node a, so node a missed the publication from node r.')
    expect(after(3)).toBe('You switched off node a.')
  })

  it('is blamed on a command that dropped its message in flight', () => {
    const deeds = deedsOf([{ do: 'drop-message', t: 32.5, message: 'PUB', from: 'e', to: 'c' }], 0)
    const scene = afterCut({ deeds }, factsAt(33, STARTED, { missed: 1 }))
    expect(tell(scene).main.asks).toBe(2)
    expect(said({ ...scene, answers: lostAt('e', 'c', 'command') })).toBe(
      'You dropped the PUB from node e to node c, so node a missed the publication from node r.',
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

  it('does not extend its cause to the miss of the latest publication', () => {
    const publications = [MISSED, published(3, 33, 'd', [])]
    expect(said(afterCut({ publications, answers: lostAt('e', 'c', 'dead-link') }))).toBe(
      'You cut e–c, so node a missed the publication from node r at 32.0 s. The latest was missed too.',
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

it('the story reports a healing until a much later publication replaces it', () => {
  const at = (t: number, speed = 1): Scene =>
    afterCut(
      {
        publications: [published(3, t - 2, 'd', ['a', 'b'])],
        newTreeLinks: [['c', 'd']],
        playback: { playing: true, speed, present: null },
      },
      factsAt(t, HEALED),
    )
  expect(said(at(60))).toBe('The network healed 22.4 s after you cut e–c.')
  expect(tell(at(60)).status).toMatchObject({ glyph: 'ok', text: 'The tree now uses c–d.' })
  expect(said(at(100, 10))).toBe(said(at(60)))
  expect(said(at(100))).toBe('The publication from node d reached both subscribers with 3 transmissions.')
  expect(tell(at(100))).toMatchObject({ main: { key: '' }, status: { text: 'All 6 nodes are correct.' } })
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
    'Nodes a and b subscribed to “news”, and all nodes were up to date 2.6 s after the change at 0:22.',
  )
  expect(after([events[0]!, { ...events[1]!, do: 'unsubscribe' }])).toBe(
    'Node a subscribed to “news”, then node b unsubscribed from “news”, and all nodes were up to date 2.6 s after the change at 0:22.',
  )
})

describe('the sentence about a healing', () => {
  const outlook: Outlook = { ...PROMISED, state: 'unpromised' }
  const healed = (events: ScenarioEvent[], firstOwn: number) =>
    tell(
      sceneWith(factsAt(55, { ...HEALED, more: 1 }, { outlook }), {
        deeds: deedsOf(events, firstOwn),
      }),
    )
  const corrupt = (node: string, field: string) =>
    ({ do: 'corrupt', t: 31.5, node, layer: 'tree', field }) as const

  it('treats corruptions at the same time as one fault', () => {
    const story = healed([corrupt('n5', 'own'), corrupt('n5', 'behind')], 2)
    expect(mainText(story)).toBe('The network healed 22.4 s after a fault corrupted the tree layer of n5.')
    expect(story.status.text).toContain('It has healed, although')
  })

  it('names every corrupted node, and the last command before the healing', () => {
    const story = healed(
      [corrupt('n5', 'own'), corrupt('n4', 'behind'), { do: 'subscribe', t: 53, node: 'n5' }],
      3,
    )
    expect(mainText(story)).toBe(
      'A fault corrupted the tree layer of n5 and n4, then n5 subscribed, and the network healed 22.4 s after the change at 0:31.',
    )
    expect(story.status.text).toBe(
      'All 6 nodes are correct. This protocol does not promise to heal by itself.',
    )
  })

  it('names different commands of one moment', () =>
    expect(mainText(healed([CUT, { do: 'fail-node', t: 31.5, node: 'a' }], 2))).toBe(
      'The network healed 22.4 s after the link e–c failed and node a failed.',
    ))

  it('stays during a relapse, which the second line names without blaming the cut', () => {
    const story = tell(sceneWith(factsAt(70, RELAPSED), { deeds: deedsOf([CUT], 0), unaware: ['e'] }))
    expect(mainText(story)).toBe('The network healed 22.4 s after you cut e–c.')
    expect(statusText(story)).toBe('Relapse since 1:05. 2 nodes have a wrong view of the network.')
  })

  it('marks a time that is not final, and withdraws it as soon as a frame shows errors', () => {
    const at = (final: boolean, wrong: number): string =>
      mainText(
        tell(sceneWith(factsAt(55, { ...HEALED, final }, {}, { wrong }), { deeds: deedsOf([CUT], 0) })),
      )
    expect(at(false, 0)).toBe('The network healed 22.4 s after you cut e–c (not final yet).')
    expect(at(false, 2)).toBe('You cut e–c.')
    expect(at(true, 2)).toBe('The network healed 22.4 s after you cut e–c.')
  })

  it('counts a burst as one fault, and the time to heal from its end', () => {
    const deeds = deedsOf([{ do: 'loss-burst', t: 31.5, loss: 1, duration_s: 10 }], 0)
    expect(
      mainText(tell(sceneWith(factsAt(55, readingAfter(cause, 53.9, { counted_from_s: 41.5 })), { deeds }))),
    ).toBe('You started a burst of 100 % loss, and the network healed 12.4 s after the change at 0:41.')
  })

  it('gives way to the last command and the kept publications if there was nothing to heal', () => {
    const harmless = readingAfter({ ...cause, t: 23 }, 23)
    const parts = [3, 2].map((size) => ({ size, wrong: 0, since: null }))
    const waiting = { expected: [], out_of_reach: ['s'], kept: ['s'], final: false }
    const story = tell(
      sceneWith(factsAt(38, harmless, {}, { parts }), {
        deeds: deedsOf([{ do: 'fail-node', t: 23, node: 'b3' }], 0),
        publications: [1, 2].map((k) => published(k, 31 + 3 * k, 'p', [], waiting)),
      }),
    )
    expect(mainText(story)).toBe('You switched off b3.')
    expect(story.status.text).toContain('2 publications are kept for node s, which is out of reach.')
  })
})

it('gives the start of a healing that began before the latest command', () => {
  const deeds = deedsOf([CUT, { do: 'corrupt', t: 43.6, node: '*' }], 0)
  const story = tell(sceneWith(factsAt(43.6, { ...HEALING, more: 1 }), { deeds }))
  expect([mainText(story), story.status.lead]).toEqual(['You corrupted every node.', 'Healing since 0:31.'])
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

it('does not suggest that partitions have rejoined', () => {
  const parts = [4, 2].map((size) => ({ size, wrong: 0, since: null }))
  expect(said(afterCut({ publications: [] }, factsAt(60, HEALED, {}, { parts })))).toBe(
    'All nodes were correct again 22.4 s after you cut e–c.',
  )
})

describe('a command of the scenario', () => {
  const OFF: ScenarioEvent = { do: 'fail-node', t: 31.5, node: 'e' }
  const after = (scripted: ScenarioEvent, ...own: ScenarioEvent[]): string =>
    said(sceneWith(factsAt(76, HEALED), { deeds: deedsOf([{ ...scripted, t: 60 }, ...own], 1) }))

  it('is not reported if its node or link has already failed', () => {
    expect(after(CUT, OFF)).toBe('The network healed 22.4 s after you switched off node e.')
    expect(after(OFF, OFF)).toBe('The network healed 22.4 s after you switched off node e.')
    expect(after({ ...CUT, link: ['c', 'e'] }, CUT)).toBe('The network healed 22.4 s after you cut e–c.')
  })

  it('is reported if its node or link was working', () => {
    expect(after(CUT, OFF, { do: 'restore-node', t: 40, node: 'e' })).toBe('The link e–c failed.')
    expect(after(CUT, CUT, { do: 'restore-all', t: 40 })).toBe('The link e–c failed.')
    expect(after(CUT, { ...CUT, oneway: true })).toBe('The link e–c failed.')
  })
})

it('says "you" only of the viewer’s own commands', () => {
  expect(said(afterCut({ deeds: deedsOf([CUT], 1), publications: [] }))).toBe('The link e–c failed.')
  const playback = { playing: false, speed: 1, present: 43.5 }
  expect(tell(afterCut({ playback })).main).toMatchObject({ link: { label: 'Back to now' } })
  expect(said(afterCut({ playback }))).toBe('You are 10 s in the past.')
  const watched = tell(afterCut({ playback, owner: false, deeds: deedsOf([CUT], Infinity) }))
  expect(`${mainText(watched)} ${statusText(watched)}`).not.toMatch(/you|branch/i)
})

it('the story reveals nothing about a hidden fault', () => {
  const deeds = deedsOf([{ do: 'plant', t: 31.5, fault: 'one-way-link', where: ['e', 'c'] }, CUT], 0)
  const parts = [4, 2].map((size) => ({ size, wrong: 1, since: null }))
  for (const watch of [HEALING, HEALED])
    for (const publications of [[], [MISSED]]) {
      const facts = factsAt(60, watch, { hunting: true }, { parts })
      const story = tell(afterCut({ deeds, publications, answers: lostAt('e', 'c', 'dead-link') }, facts))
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
    'A partition of 2 nodes has been correct since 0:32.',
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
    { unaware: ['e'], failed: 1, publications: [WHOLE] },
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
          for (const view of views)
            for (const fault of faultsOf(tell(afterCut(view, facts)))) faults.add(fault)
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
