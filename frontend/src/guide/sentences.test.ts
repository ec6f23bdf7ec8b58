import { describe, expect, it } from 'vitest'
import { stateSentences } from './sentences'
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
  ringLength: 416,
  stopwatch: { phase: 'healing', cause: null, more: 0, start: 62, stop: null },
  version: 1,
}
const ring = { node: 'router', tree: true, ring: true, stabilises: true }
const zones = { node: 'router', tree: false, ring: false, stabilises: true }
const said = (s: Partial<Summary>, kind = ring): string[] =>
  stateSentences({ ...healed, ...s }, kind).map(({ text, term }) => (term ? `${text} ${term}` : text))

describe('the state of the network', () => {
  it('is one sentence when nothing is wrong', () => expect(said({})).toEqual(['209 routers, all correct.']))

  it('tells who has lost its place from who only needs a number', () => {
    expect(said({ wrong: 209, lost: 1, learning: 208 })).toEqual([
      '1 router has not noticed yet.',
      '208 only need a new number',
    ])
    expect(said({ wrong: 61, learned: 148, learning: 61 })).toEqual([
      '148 routers have their new number',
      '61 still use the old one.',
    ])
  })

  it('has no numbers where there is no ring', () =>
    expect(said({ wrong: 9, learning: 9 }, zones)).toEqual(['9 routers only correct their routes.']))

  it('promises no repair that may never come', () =>
    expect(said({ wrong: 9, learning: 9 }, { ...zones, stabilises: false })).toEqual([
      '9 routers have wrong routes.',
    ]))

  it('judges nothing while nodes move', () =>
    expect(said({ wrong: 9, stopwatch: { ...healed.stopwatch, phase: 'unjudged' } })).toEqual([
      '209 routers work.',
    ]))

  it('names the parts of a split network', () => {
    const parts = [healed.parts[0]!, { size: 3, wrong: 0, since: 1 }]
    expect(said({ parts })).toEqual(['209 routers, all correct.', 'The network is in 2 parts.'])
  })
})
