/** Tests folding, breakpoint lines and the start line in Python files. */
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
    hops: int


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

const CLASS = `from ringcast import Protocol, message
LIMIT = 3
class Mine(Protocol):
    """Two
    lines."""
    period_s: float = 1
    jitter_s: float = 0

    def start(self): self.seen = set()

    @message
    def flood(self, sender, p):
        """Two
        lines."""
        if p not in self.seen:
            # why
            self.all.flood(p)
`

test('of a class with methods, only the docstrings are folded', () => {
  expect(foldsOf(CLASS).map(({ first, last }) => `${first}-${last}`)).toEqual(['4-5', '13-14'])
})

test('breakpoints stop in methods, and not at a class or its parameters', () => {
  const stops = [3, 6, 9, 11, 12, 16].map((line) => stopLines(CLASS, line))
  expect(stops).toEqual([[], [], [9], [15, 17], [15, 17], [17]])
})

test('a file opens at the named rule, or else at the publication handler', () => {
  expect([startLine(TEXT), startLine(TEXT, 'helper'), startLine(TEXT, 'gone'), startLine('')]).toEqual([
    21, 16, 21, 1,
  ])
})
