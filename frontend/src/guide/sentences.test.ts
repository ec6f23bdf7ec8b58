import { describe, expect, it } from 'vitest'
import type { Outlook } from '../wire/messages.gen'
import { routingSentences, stateSentences } from './sentences'
import { wrongSentences } from './wrongSentences'
import { headlineOf } from '../run/measures/headline'
import { quietFacts } from '../run/measures/headlineFixture'
import type { Summary } from '../run/measures/summary'

const healed: Summary = {
  t: 70,
  alive: 209,
  joined: 209,
  subscribers: 14,
  clients: 0,
  links: 400,
  wrong: 0,
  lost: 0,
  learned: 0,
  learning: 0,
  checked: true,
  layers: [],
  parts: [{ size: 209, wrong: 0, since: 1 }],
  stopwatch: { phase: 'healing', cause: null, more: 0, start: 62, stop: null },
  version: 1,
}
const ring = { node: 'router', tree: true, ring: true, neighbours: true, routes: true }
const zones = { node: 'router', tree: false, ring: false, neighbours: false, routes: true }
const promised: Outlook = { state: 'promised', reason: '', damage: ['links'] }
function said(s: Partial<Summary>, kind = ring, outlook = promised): string[] {
  const phase = s.wrong ? 'healing' : 'legitimate'
  const summary: Summary = { ...healed, stopwatch: { ...healed.stopwatch, phase }, ...s }
  return stateSentences(
    summary,
    kind,
    outlook,
    headlineOf(quietFacts(summary, outlook)).topic,
    wrongSentences,
  ).map(({ text, term }) => (term ? `${text} ${term}` : text))
}

describe('what helps publications along', () => {
  const travel = { PUB: { overlay: 1, underlay: 3, access: 1 } }
  const help = (state: Partial<Parameters<typeof routingSentences>[0]>): string[] =>
    routingSentences({ outlook: promised, flooded: null, travel: {}, ...state }, 5).map(({ text }) => text)

  it('is the assumed routing, once links have changed under far messages', () => {
    expect(help({ travel })).toEqual(['Routing is idealised, so detours are instant.'])
    expect(help({ travel, outlook: { ...promised, damage: ['memory'] } })).toEqual([])
    expect(help({})).toEqual([])
  })

  it('is a flood, if it carried the last publication', () => {
    expect(help({ flooded: { publication: 5, reason: '' } })).toEqual(['The last message was flooded.'])
    expect(help({ flooded: { publication: 4, reason: '' } })).toEqual([])
  })
})

describe('the state of the network', () => {
  it('is one sentence when nothing is wrong', () => expect(said({})).toEqual(['209 routers, all correct.']))
  it('claims nothing about layers without a judge', () => {
    const stopwatch = { ...healed.stopwatch, phase: 'legitimate' as const }
    expect(said({ judgedUpTo: 'Tree' })).toEqual(['209 routers. The layers above Tree are not checked.'])
    const exercise = { ...quietFacts({ ...healed, stopwatch, judgedUpTo: 'Tree' }, null), exercising: true }
    expect(headlineOf(exercise).word).toBe('Running')
    expect(headlineOf({ ...exercise, stopped: 'messages multiply into a message storm' }).word).toBe(
      'Message storm',
    )
    expect(headlineOf(quietFacts({ ...healed, stopwatch, judgedUpTo: 'Tree' }, null)).word).toBe(
      'Tree correct',
    )
  })

  it('claims self-healing only if no command followed the fault', () => {
    const cause = { t: 62, subject: 'a', past: 'was corrupted', effect: 'fault' as const }
    const claims = (more: number): boolean | undefined => {
      const stopwatch = { phase: 'legitimate' as const, cause, more, start: 62, stop: 69 }
      const [first] = stateSentences(
        { ...healed, stopwatch },
        ring,
        { ...promised, state: 'unpromised' },
        'correct',
      )
      return first?.more?.includes('has healed')
    }
    expect([0, 1].map(claims)).toEqual([true, false])
  })

  it('counts the routers under the root of each partition, and does not add others to them', () => {
    const parts = [200, 9].map((size) => ({ size, wrong: 1, since: null }))
    const stopwatch = { ...healed.stopwatch, phase: 'growing' as const }
    expect(said({ joined: 206, wrong: 150, lost: 5, learning: 145, parts, stopwatch })).toEqual([
      '206 of 209 routers have found the root of their partition.',
      '145 routers in the tree must learn a new number',
    ])
  })

  it('tells who has lost its place from who needs a number', () => {
    expect(said({ wrong: 209, lost: 1, learning: 208 })).toEqual([
      '1 router has not noticed yet.',
      '208 more must learn a new number',
    ])
    expect(said({ wrong: 61, learned: 148, learning: 61 })).toEqual([
      '148 routers have their new number',
      '61 still use an old number.',
    ])
  })

  it('counts the amber nodes whose numbers are right', () =>
    expect(said({ wrong: 28, learned: 58, learning: 1 })[1]).toBe(
      '1 still uses an old number, and 27 more have wrong routes.',
    ))

  it.each([
    [['ring'], 'values'],
    [['ring', 'pubsub'], 'values'],
    [['pubsub'], 'routes'],
  ])('with the wrong layers %s, nodes have wrong %s', (wrong, what) => {
    const layers = ['tree', 'ring', 'pubsub'].map((name) => {
      const sign = wrong.includes(name) ? ('learning' as const) : ('ok' as const)
      return { name, title: name, wrong: +wrong.includes(name), since: null, sign }
    })
    expect(said({ wrong: 40, layers }, ring, { ...promised, state: 'lossy' })[0]).toBe(
      `40 routers have wrong ${what}.`,
    )
  })

  it.each([
    [true, 'Measuring links', '209 routers measure the quality of the links.'],
    [false, 'Finding neighbours', '209 routers look for their neighbours.'],
  ])('speaks of quality only if links are chosen by it (%s)', (byQuality, word, text) => {
    const headline = headlineOf({ ...quietFacts(healed, null), measuring: true, byQuality })
    const [first] = stateSentences(healed, { ...ring, byQuality }, null, headline.topic)
    expect([headline.word, first?.text]).toEqual([word, text])
  })

  it.each(['no publication', 'none in 60 s', 'on its way', 'kept', 'no subscribers'])(
    'has a sentence and no figure where the Delivery lane says "%s"',
    (delivery) => {
      const stopwatch = { ...healed.stopwatch, phase: 'unjudged' as const }
      const { figure, detail } = headlineOf({ ...quietFacts({ ...healed, stopwatch }, null), delivery })
      expect(figure?.value).toBe('')
      expect(detail).toMatch(/^\w+( \w+){3,}$/)
    },
  )

  it('has no numbers where there is no ring', () =>
    expect(said({ wrong: 9, learning: 9 }, zones)).toEqual(['9 routers have wrong routes.']))

  it('promises no repair that may never come', () =>
    expect(said({ wrong: 9, learning: 9 }, zones, { ...promised, state: 'unpromised' })).toEqual([
      '9 routers have wrong routes.',
      'This protocol does not promise to repair that.',
    ]))

  it('has nothing to notice after a corruption, or without a list of neighbours', () => {
    const wrongView = ['2 routers have a wrong view of the network.']
    expect(said({ wrong: 2, lost: 2 }, ring, { ...promised, damage: ['memory'] })).toEqual(wrongView)
    expect(said({ wrong: 2, lost: 2 }, zones)).toEqual(wrongView)
  })

  it('judges nothing while nodes move', () =>
    expect(said({ wrong: 9, stopwatch: { ...healed.stopwatch, phase: 'unjudged' } })).toEqual([
      '209 routers work.',
    ]))

  it('names the parts of a split network', () => {
    const parts = [healed.parts[0]!, { size: 3, wrong: 0, since: 1 }]
    expect(said({ parts })).toEqual(['The network has 2 partitions.'])
  })
})
