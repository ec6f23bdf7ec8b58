/** Tests how the introduction compares and labels the routes before and after a fault. */
import { expect, it } from 'vitest'
import { publicationOf, type Fates } from '../run/publicationFixture'
import type { Routed } from '../state/introduction.svelte'
import type { Publication } from '../wire/messages.gen'
import { detourOf, detourText, LABEL, placeLabel } from './detour'

/** A publication that goes along these nodes to subscriber "s". */
function routed(
  nodes: number[],
  changes: Partial<Publication> = {},
  fates: Fates = { arrived: ['s'] },
): Routed {
  const route = nodes.slice(1).map((v, i) => [nodes[i], v])
  return { route, publication: publicationOf(fates, { messages: route.length, ...changes }) } as never
}

const before = routed([0, 1, 2, 3])

it('counts a new link once even if it is used in both directions', () => {
  const after = routed([0, 1, 4, 1, 4, 3])
  expect(detourOf(before, after)?.left.join(' ')).toBe('1,2 2,3')
  expect(detourText(before, after)).toContain('1 of 1 subscriber. It took another route, over 2 new links')
})

it('reports no detour if the route is unchanged or subscribers are unreachable', () => {
  expect(detourText(before, before)).toContain('the same route')
  const cutOff = routed([0, 1], {}, { arrived: ['s'], 'out-of-reach': ['t', 'u'] })
  expect(detourText(before, cutOff)).toBe(
    'It reached 1 of 3 subscribers: there is no route to the rest. The links that it no longer used are dotted.',
  )
})

it('compares routes only if both are complete and have the same publisher', () => {
  const travelling = routed([0, 4], {}, { 'on-its-way': ['s'] })
  expect(detourText(before, travelling)).toBe('It has reached 0 of 1 so far.')
  for (const changes of [{ messages: 9 }, { node: 'q' }])
    expect(detourText(before, routed([0, 4, 3], changes))).toBe('It reached 1 of 1 subscriber.')
  expect(detourText(null, before)).toBe('It reached 1 of 1 subscriber.')
})

it('positions a label inside the picture and clear of all nodes, or returns null', () => {
  const size = { x: 300, y: 200 }
  const nodes = Array.from({ length: 100 }, (_, k) => ({ x: 10 + 31 * (k % 10), y: 15 * Math.floor(k / 10) }))
  for (const anchor of nodes) {
    const { x, y } = placeLabel([anchor], nodes, size)!.at
    expect(y - LABEL.y).toBeGreaterThan(135)
    expect([x >= LABEL.x, x + LABEL.x <= size.x, y + LABEL.y <= size.y]).toEqual([true, true, true])
  }
  expect(placeLabel(nodes, nodes, { x: 300, y: 140 })).toBeNull()
})
