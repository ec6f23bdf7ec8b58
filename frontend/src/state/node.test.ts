import { expect, it } from 'vitest'
import { createState, FLAG } from '../run/model'
import type { Run } from '../run/run.svelte'
import { worldOf } from '../run/worldFixture'
import { describeNode, glyphOf } from './node'

function pair(summary: object = {}): Run {
  const model = { world: worldOf(['a', 'b'], []), state: createState(2, 0) }
  model.state.flags.fill(FLAG.alive)
  return { model, summary: { checked: true, layers: [{ name: 'tree' }], ...summary } } as Run
}

it.each([
  [{}, 'all correct'],
  [{ judgedUpTo: 'Tree' }, 'correct up to the layer Tree, higher layers not checked'],
  [{ layers: [] }, 'not checked'],
  [{ checked: false }, 'not checked'],
])('calls only what was checked correct: %j', (summary, verdict) => {
  expect(describeNode(0, pair(summary))).toBe(`a, 0 neighbours, ${verdict}`)
})

it('draws no root while two nodes of a part claim to be it, like the map', () => {
  const shown = pair()
  const { flags } = shown.model.state
  flags[0]! |= FLAG.root
  expect(glyphOf(0, shown)).toBe('root')
  flags[1]! |= FLAG.root
  expect([glyphOf(0, shown), glyphOf(1, shown)]).toEqual(['forwards', 'forwards'])
})
