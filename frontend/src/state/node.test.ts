/** Tests the symbol and the description of a node. */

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
])('a node is called correct only as far as it was checked: %j', (summary, verdict) => {
  expect(describeNode(0, pair(summary))).toBe(`a, 0 neighbours, ${verdict}`)
})

it('no root symbol is shown while two nodes of a partition claim to be the root', () => {
  const shown = pair()
  const { flags } = shown.model.state
  flags[0]! |= FLAG.root
  expect(glyphOf(0, shown)).toBe('root')
  flags[1]! |= FLAG.root
  expect([glyphOf(0, shown), glyphOf(1, shown)]).toEqual(['forwards', 'forwards'])
})
