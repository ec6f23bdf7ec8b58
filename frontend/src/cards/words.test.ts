/** Tests the texts on the cards of nodes and links. */
import { describe, expect, it } from 'vitest'
import { example, place } from '../canvas/overlay/ringFixture'
import { createCurves, createFlights, createState, FLAG, LINK, pushFlight } from '../run/model'
import { worldOf } from '../run/worldFixture'
import type { CommandEffect, Protocol } from '../wire/messages.gen'
import { linkWords, nodeHeadline, nodeWords, type Described } from './words'

const ACCEPTED = LINK.acceptedForth | LINK.acceptedBack
const RING = { overlays: { neighbourhood: {}, tree: {}, ring: {} }, services: ['publish', 'subscribe'] }

const fails = (t: number, ...target: string[]): CommandEffect => ({
  index: 0,
  t,
  has_effect: true,
  change: 'fails',
  targets: [target],
})

/** A triangle at 12 s. Its links are a–b, b–c and a–c. */
function triangle(protocol: object = RING, effects: CommandEffect[] = []): Described {
  const links = [
    [0, 1],
    [1, 2],
    [0, 2],
  ] as const
  const [world, state] = [worldOf(['a', 'b', 'c'], links, { channels: ['news'] }), createState(3, 3)]
  state.t = 12
  state.link.fill(LINK.forth | LINK.back | ACCEPTED)
  return {
    model: { world, state, flights: createFlights(8), curves: createCurves([]), columns: [], frame: 0 },
    protocol: protocol as Protocol,
    effects,
    kinds: [{ name: 'PUB', shape: 'publication' }],
    log: [],
    hunting: false,
    state: null,
  }
}

describe('the texts about a node', () => {
  it('do not call a relay the sender of a publication', () => {
    const shown = { ...triangle(), hopScale: 10 }
    for (const from of [0, 1]) pushFlight(shown.model.flights, 10 + from, 0.5, from, from + 1, -1, -1, 1, 0)
    expect(nodeWords(1, shown).sentence).toContain('It has transmitted a copy of the latest publication.')
  })

  it('name its positions, its role and its neighbours', () => {
    const shown = triangle()
    const { state } = shown.model
    Object.assign(state, { posStart: Uint32Array.of(0, 1, 3, 4), pos: Int32Array.of(0, 1, 3, 2) })
    expect(nodeWords(1, shown)).toEqual({
      note: 'positions 1 and 3',
      sentence: 'It forwards, and has 2 neighbours.',
    })
    state.flags[2]! |= FLAG.subscriber
    state.wants[2] = 1
    state.link[2] = ACCEPTED
    expect(nodeWords(2, shown)).toEqual({
      note: 'position 2',
      sentence: 'It subscribes to news, and has 1 neighbour.',
    })
    expect(nodeHeadline(0, shown)).toEqual({
      headline: 'Node a only forwards',
      sentence: 'It still counts c as a neighbour.',
    })
  })

  it('call it the root only if it is drawn as the root', () => {
    const shown = triangle()
    const { state } = shown.model
    Object.assign(state, { posStart: Uint32Array.of(0, 0, 2, 2), pos: Int32Array.of(0, 16) })
    state.flags[1]! |= FLAG.root
    expect(nodeWords(1, shown).note).toBe('the root, positions 0 and 16')
    state.flags[2]! |= FLAG.root
    expect(nodeWords(1, shown).note).toBe('considers itself the root, positions 0 and 16')
    expect(nodeWords(2, shown).note).toBe('considers itself the root')
    expect(nodeWords(2, shown).sentence).toBe(
      'It forwards, and has 2 neighbours. Node b also claims to be the root. It has no position yet.',
    )
    expect(nodeHeadline(2, shown).sentence).toBe(
      'It has 2 neighbours. It considers itself the root. Node b also claims to be the root.',
    )
  })

  it('list each position once and in order, and name another node that claims one of them', () => {
    const shown = triangle()
    const { state } = shown.model
    Object.assign(state, { posStart: Uint32Array.of(0, 1, 4, 5), pos: Int32Array.of(0, 13, 3, 3, 13) })
    expect(nodeWords(1, shown)).toEqual({
      note: 'positions 3 and 13',
      sentence: 'It forwards, and has 2 neighbours. Node c also claims position 13.',
    })
    state.part[2] = 2
    expect(nodeWords(1, shown).sentence).toBe('It forwards, and has 2 neighbours.')
  })

  it.each([
    [[[0], [0], [0], [1], [2]], 'Nodes 1 and 2 also claim position 0.'],
    [[[0, 2], [0], [1], [2], [3]], 'Nodes 1 and 3 also claim some of its positions.'],
    [[[0], [0], [0], [0], [0]], '4 other nodes also claim position 0.'],
    [[[], [0], [0], [1], [2]], 'It has no position yet.'],
  ])('name or count the other nodes with the same position if the nodes claim %j', (positions, expected) => {
    const [shown, { world, state }] = [triangle(), example(5)]
    place(state, positions)
    Object.assign(shown.model, { world, state })
    expect(nodeWords(0, shown).sentence.split('. ').slice(1)).toEqual([expected])
  })

  it('do not say "forwards" about a client, or in a protocol without publications', () => {
    const shown = triangle({ overlays: {}, services: ['publish'], by_content: true })
    shown.model.state.home[2] = 1
    expect(nodeWords(2, shown)).toEqual({ note: 'a client of b', sentence: 'It has no subscription.' })
    expect(nodeHeadline(1, shown).headline).toBe('Node b is a router')
    expect(nodeWords(0, triangle({ overlays: {}, services: [] })).sentence).toBe('It has 2 neighbours.')
  })

  it('say since when it has been switched off, also on the cards of its links', () => {
    const shown = triangle(RING, [fails(9, 'b')])
    shown.model.state.flags[1] = 0
    shown.model.state.link[0] = ACCEPTED
    expect(nodeWords(1, shown).note).toBe('switched off 3.0 s ago')
    expect(linkWords(0, shown)).toEqual({ note: 'not usable', sentence: 'Node b is switched off.' })
  })
})

describe('the texts about a link', () => {
  it('call it a shortcut only on a ring', () => {
    const notes = [RING, { overlays: { tree: {} } }, { overlays: {} }].map(
      (one) => linkWords(0, triangle(one)).note,
    )
    expect(notes).toEqual(['a shortcut', 'not in the tree', ''])
  })

  it('give the direction that still works', () => {
    const shown = triangle()
    shown.model.state.link[1] = LINK.back
    expect(linkWords(1, shown).sentence).toBe('It works only from c to b.')
  })

  it.each([
    [5, 'One publication lost a copy here.'],
    [10.5, 'At least one publication lost a copy here.'],
  ])(
    'count two lost copies of a publication once, if the known messages begin at %d s',
    (oldest, sentence) => {
      const shown = triangle(RING, [fails(10, 'b', 'a')])
      const { state, flights } = shown.model
      state.link[0] = 0
      expect(linkWords(0, shown)).toEqual({ note: 'cut 2.0 s ago', sentence: 'No message gets across.' })
      flights.lost[pushFlight(flights, oldest, 0.1, 1, 2, -1, -1, 1, 0)] = 1
      for (const from of [0, 1]) flights.lost[pushFlight(flights, 11, 0.1, from, 1 - from, -1, -1, 2, 0)] = 1
      expect(linkWords(0, shown).sentence).toBe(sentence)
    },
  )

  it('count a copy as lost only at the end of its flight', () => {
    const shown = triangle(RING, [fails(10, 'b', 'a')])
    const { state, flights } = shown.model
    state.link[0] = 0
    flights.lost[pushFlight(flights, 11.9, 0.3, 0, 1, -1, -1, 1, 0)] = 1
    expect(linkWords(0, shown).sentence).toBe('No message gets across.')
    state.t = 12.2
    expect(linkWords(0, shown).sentence).toBe('At least one publication lost a copy here.')
  })
})
