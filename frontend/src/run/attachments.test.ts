/** Tests the history of clients' brokers and expected publications. */

import { expect, it } from 'vitest'
import type { Publication } from '../wire/messages.gen'
import { Attachments } from './attachments'
import { createState } from './model'
import { publicationOf } from './publicationFixture'
import type { SubscriberState } from './subscribers'

const ids = ['b1', 'b2', 's']
const NOTHING = { t: [], node: [], broker: [] }
const indexOf = (id: string): number => ids.indexOf(id)

function at(t: number, broker: number) {
  const state = createState(3, 0)
  state.t = t
  state.broker[2] = broker
  return state
}

/** A publication at 3 s that b2 has missed, and for which s was out of reach. */
const publication = (state: SubscriberState, delivered: Publication['delivered'] = {}): Publication =>
  publicationOf({ missed: ['b2'], [state]: ['s'], unexpected: ['s'] }, { t: 3, delivered })

it('records when a client was attached to which broker', () => {
  const history = new Attachments()
  for (const [t, broker] of [[1, 0], [2, 0], [3, -1], [5, -1], [6, 1]] as const) history.follow(at(t, broker)) // prettier-ignore
  expect(history.clients()).toEqual([2])
  const stays = [
    { from: 1, to: 3, broker: 0 },
    { from: 3, to: 6, broker: -1 },
    { from: 6, to: 6, broker: 1 },
  ]
  expect(history.staysOf(2)).toEqual(stays)
  history.follow(at(2, 0)) // a look at the past
  expect(history.staysOf(2)).toEqual(stays)
  history.follow(at(60, 1)) // nobody knows what was in between
  expect(history.staysOf(2)).toEqual([...stays, { from: 60, to: 60, broker: 1 }])
  history.restore({ t: [1, 1, 3], node: [0, 2, 2], broker: [0, 0, -1] }, 4)
  expect(history.staysOf(2)).toEqual([stays[0], { from: 3, to: 4, broker: -1 }])
})

it('records which publications a subscriber has received, missed or still expects', () => {
  const history = new Attachments()
  history.note(publication('kept'), indexOf)
  expect([0, 1, 2].map((v) => history.expectedBy(v).length)).toEqual([0, 1, 1])
  expect(history.expectedBy(2)).toEqual([{ published: 3, delivered: null, missed: false }])
  history.note(publication('arrived', { s: { t: 9, hops: 2 } }), indexOf)
  expect(history.expectedBy(2)).toEqual([{ published: 3, delivered: 9, missed: false }])
  history.restore(NOTHING, 5)
  expect(history.expectedBy(2)).toEqual([{ published: 3, delivered: null, missed: false }])
  history.note(publication('out-of-reach'), indexOf)
  expect(history.expectedBy(2)).toEqual([{ published: 3, delivered: null, missed: true }])
  history.restore(NOTHING, 2)
  expect(history.expectedBy(2)).toEqual([])
})
