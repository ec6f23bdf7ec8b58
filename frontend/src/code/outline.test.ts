import { expect, test } from 'vitest'
import { foldsOf, startLine, stopLines } from './outline'

const TEXT = `"""A protocol.

def not_a_rule():
"""
import a
from b import (
    c,
)

LIMIT = 3
# a comment
class Pub(NamedTuple):
    def method(self): ...


def helper(v):
    """One line."""
    return v


def on_pub(st, net, v, j, m):
    """Two
    lines."""
    if m.hops > LIMIT:
        return
    elif j == 0:
        # why
        net.unicast(
            v, j, m)
    else:
        pass


LAYER = Layer(
    on={Pub: on_pub})
`

test('docstrings, imports and declarations are folded, and no rule is', () => {
  expect(foldsOf(TEXT).map(({ part, first, last }) => `${part} ${first}-${last}`)).toEqual([
    'description 1-4',
    'imports 5-8',
    'declarations 10-13',
    'description 22-23',
    'declarations 34-35',
  ])
  expect(foldsOf('')).toEqual([])
})

test.each([
  [3, []],
  [10, []],
  [19, []],
  [34, []],
  [16, [18]],
  [21, [24, 25, 26, 28, 31]],
  [22, [24]],
  [24, [24]],
  [25, [25]],
  [26, [26]],
  [27, [28]],
  [29, [28]],
  [30, [31]],
])('a breakpoint on line %i stops at %j', (line, stops) => {
  expect(stopLines(TEXT, line)).toEqual(stops)
})

test('reading begins at the handler of publications', () => {
  expect([startLine(TEXT), startLine(TEXT, 'helper'), startLine(TEXT, 'gone'), startLine('')]).toEqual([
    21, 16, 21, 1,
  ])
})
