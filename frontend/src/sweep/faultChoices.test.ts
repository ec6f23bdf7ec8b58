/** Tests the faults that the sentence of a sweep offers. */
import { expect, it } from 'vitest'
import type { ScenarioEvent } from '../run/scenario'
import { faultChoices } from './faultChoices'

const NETWORK = {
  topology: { kind: 'explicit', nodes: [{ id: '7' }, { id: '8', name: 'gate' }] },
  links: [0, 1],
}

it.each<[ScenarioEvent, string, string]>([
  [{ t: 9, do: 'fail-node', node: '7' }, 'A node fails', 'node 7'],
  [{ do: 'fail-node', nodes: { role: 'router', count: 1 } }, 'A node fails', 'a random node'],
  [{ do: 'fail-link', link: ['8', '7'], oneway: false }, 'A link fails', 'link gate – 7'],
  [{ do: 'corrupt', layer: '*', node: '*' }, 'Memory is corrupted', 'every node'],
  [{ do: 'corrupt', layer: '*', nodes: '*' }, 'Memory is corrupted', 'every node'],
  [{ do: 'corrupt', layer: '*', nodes: ['7'] }, 'Memory is corrupted', 'node 7'],
  [{ do: 'fail-node', nodes: ['7', '8'] }, '2 nodes fail', 'node 7 and node gate'],
  [{ do: 'fail-link', link: ['7', '8'], oneway: true }, 'Link 7 → gate fails', 'link 7 → gate'],
])('shows the current fault %j as chosen', (fault, title, label) => {
  const { kinds, kind, target } = faultChoices(fault, NETWORK)
  expect([kinds[kind]?.title, kinds[kind]?.targets[target]?.label]).toEqual([title, label])
})

it('names no node and no link if the network varies', () => {
  const { kinds } = faultChoices({ do: 'fail-node', nodes: { role: 'centre' } }, null)
  expect(kinds.map(({ title, targets }) => [title, targets.length])).toEqual([
    ['A node fails', 2],
    ['Memory is corrupted', 3],
  ])
})
