/** Tests the queries, texts and commands of the list of messages in flight. */
import { describe, expect, it } from 'vitest'
import { createFlights, pushFlight, reschedule } from '../../run/model'
import type { MessageInFlight } from '../../wire/messages.gen'
import { arrivalText, commandFor, counterpart, keyOf, namesOf, queryOf, slotOf } from './rows'

const KINDS = [
  { name: 'HELLO', shape: 'structure' },
  { name: 'SUB', shape: 'subscription' },
  { name: 'PUB', shape: 'publication' },
  { name: 'PUBLISH', shape: 'local' },
]
const ROW: MessageInFlight = {
  seq: 7,
  sender: 'a',
  receiver: 'b',
  message: { name: 'SUB', fields: [] },
  due: 10.5,
  held: false,
  nth: 2,
}

describe('the list of messages in flight', () => {
  it.each([
    ['traffic', ['SUB', 'PUB'], 'message=SUB&message=PUB'],
    ['all', ['HELLO', 'SUB', 'PUB'], ''],
    ['held', ['HELLO', 'SUB', 'PUB'], 'held=true'],
    ['only HELLO', ['HELLO'], 'message=HELLO'],
  ] as const)('asks for the messages of the filter %s', (filter, names, query) => {
    expect(namesOf(filter, KINDS)).toEqual(names)
    expect(queryOf(filter, KINDS, null, 0)).toBe(query)
  })

  it('URL-encodes the node and the offset in the query', () => {
    expect(queryOf('all', KINDS, 'a&b', 50)).toBe('node=a%26b&offset=50')
  })

  it('gives each copy of a broadcast its own row key', () => {
    expect(keyOf(ROW)).not.toBe(keyOf({ ...ROW, receiver: 'c' }))
  })

  it('finds a message in a run of other code by its hop, name and position', () => {
    const changes = [{ sender: 'c' }, { receiver: 'c' }, { nth: 1 }, { message: { name: 'PUB', fields: [] } }]
    const others = changes.map((change) => Object.assign({}, ROW, change))
    expect(counterpart(ROW, others)).toBeUndefined()
    expect(counterpart(ROW, [...others, { ...ROW, seq: 9 }])?.seq).toBe(9)
  })

  it('adds a duration only to the delay-message command', () => {
    const copy = { from: 'a', to: 'b', message: 'SUB', nth: 2 }
    expect(commandFor(ROW, 'delay-message', 10)).toEqual({ do: 'delay-message', ...copy, by_s: 10 })
    expect(commandFor(ROW, 'drop-message', 10)).toEqual({ do: 'drop-message', ...copy })
  })

  it.each([
    [10, 'arrives now'],
    [10.0001, 'in 0.1 ms'],
    [10.012, 'in 12 ms'],
    [10.1, 'in 0.1 s'],
    [71.25, 'in 61.25 s'],
  ])('says when a message that is due at %d s arrives', (due, text) => {
    expect(arrivalText(due, 10)).toBe(text)
  })

  it('finds each of two messages on one link, also after a delay', () => {
    const flights = createFlights(8)
    pushFlight(flights, 10, 1, 0, 1, -1, -1, -1, 1)
    pushFlight(flights, 10.25, 1, 0, 1, -1, -1, -1, 1)
    const hop = { from: 0, to: 1, kind: 1 }
    expect([11, 11.25].map((due) => slotOf(flights, { ...hop, due }))).toEqual([0, 1])
    reschedule(flights, { ...hop, publication: -1 }, 11, 14)
    expect([11, 14].map((due) => slotOf(flights, { ...hop, due }))).toEqual([-1, 0])
    expect(slotOf(flights, { ...hop, kind: 0, due: 14 })).toBe(-1)
  })
})
