/** Tests the text form of a drawing, and the layout of typed nodes. */
import { describe, expect, it } from 'vitest'
import { EMPTY, addLink, addNode, keyOf, nameProblem } from './drawing'
import type { Drawing } from './drawing'
import { cross, distance } from './geometry'
import { drawingOf, parse, toText } from './text'
import type { Graph } from './text'

function graph(text: string): Graph {
  const read = parse(text)
  if ('message' in read) throw new Error(`${text}: ${read.message}`)
  return read
}

/** Returns a seeded generator of random whole numbers below a bound. */
function dice(seed: number): (below: number) => number {
  let state = seed * 7919
  return (below) => (state = (state * 48271) % 2147483647) % below
}

const SIGNS = Array.from('abZ019 -–—"“”„,;<>*\\\'#.ß北😀\u00a0')

function randomDrawing(seed: number): Drawing {
  const roll = dice(seed)
  let drawing = EMPTY
  for (let k = roll(12); k > 0; k--) {
    const name = Array.from({ length: 1 + roll(5) }, () => SIGNS[roll(SIGNS.length)]).join('')
    if (!nameProblem(name)) drawing = addNode(drawing, name, { x: roll(900), y: roll(600) })
  }
  const any = (): string => drawing.nodes[roll(drawing.nodes.length)]!.name
  for (let k = roll(2 * drawing.nodes.length + 1); k > 0; k--) drawing = addLink(drawing, [any(), any()])
  return drawing
}

describe('the text of a drawing', () => {
  it.each([
    ['a-b b-c', 'a b c', 'ab bc'],
    ['a-b-c-a d', 'a b c d', 'ab bc ca'],
    ['a - b,c--d;\n e – a', 'a b c d e', 'ab cd ea'],
    ['a-b b-a a-b', 'a b', 'ab'],
    ['"n-1"-“n 2” "say ""hi"""', 'n-1 n 2 say "hi"', 'n-1n 2'],
    ['  ', '', ''],
  ])('is parsed correctly from %j', (text, names, links) => {
    expect(graph(text).names.join(' ')).toBe(names)
    expect(
      graph(text)
        .links.map((link) => link.join(''))
        .join(' '),
    ).toBe(links)
  })

  it.each([
    ['a-b c-', 'c-', 'The link from c needs a second name'],
    ['a-\nb', 'a-', 'needs a second name'],
    ['a, -b', '-', 'a name before its dash'],
    ['a-b b-b', 'b-b', 'b cannot be linked to itself'],
    ['a->b', '->', 'both ways'],
    ['a-"n-1 b', '"n-1 b', 'a quote at both ends'],
    ['a"b"', '"b"', 'a dash or a space'],
    ['a-""', '""', 'cannot be empty'],
    ['a-*', '*', 'all nodes'],
    ['a-b\u202ec', 'b\u202ec', 'only printable characters'],
    ['x'.repeat(65), 'x'.repeat(65), 'at most 64'],
    [Array.from({ length: 101 }, (_, k) => k).join('-'), '100', 'at most 100 nodes'],
  ])('reports the error in %j and its position', (text, place, words) => {
    const read = parse(text)
    if (!('message' in read)) throw new Error('it was accepted')
    expect(read.message).toContain(words)
    expect(text.slice(read.from, read.to)).toBe(place)
  })

  it('converts back to the same drawing, whatever the names are', () => {
    for (let seed = 1; seed <= 500; seed++) {
      const drawing = randomDrawing(seed)
      const read = graph(toText(drawing))
      expect(read.names.toSorted()).toEqual(drawing.nodes.map(({ name }) => name).toSorted())
      expect(drawingOf(read, drawing)).toEqual(drawing)
    }
  })
})

describe('typed nodes', () => {
  it.each([
    'r-e e-c e-d c-a c-d d-b',
    'a-b-c-d-e-f-g-h-a',
    'a-b-c d-e-f g-h-i a-d-g b-e-h c-f-i',
    'a-b a-c b-d b-e c-f c-g',
    'a-b-c-a d-e f',
  ])('of %s lie without a crossing, with links of about the same length', (text) => {
    const { nodes, links } = drawingOf(graph(text), EMPTY)
    const lines = links.map((link) => link.map((end) => nodes.find(({ name }) => name === end)!))
    expect(lines.filter(([a, b]) => lines.some(([c, d]) => cross(a!, b!, c!, d!)))).toEqual([])
    const lengths = lines.map(([a, b]) => distance(a!, b!))
    expect(Math.max(...lengths) / Math.min(...lengths)).toBeLessThan(1.5)
  })

  it('neither move nor cover other nodes, and get only the links that were typed', () => {
    for (let seed = 1; seed <= 25; seed++) {
      const before = randomDrawing(seed)
      const { nodes, links } = drawingOf(graph(`${toText(before)} p-q-r s`), before)
      expect(nodes.slice(0, -4)).toEqual(before.nodes)
      expect(links.map(keyOf)).toEqual([...before.links.map(keyOf), '["p","q"]', '["q","r"]'])
      for (const node of nodes.slice(-4))
        for (const other of nodes) if (other !== node) expect(distance(node, other)).toBeGreaterThan(38)
    }
  })

  it('keep their position when they are renamed in the text', () => {
    const before = drawingOf(graph('a-b b-c'), EMPTY)
    expect(drawingOf(graph('a-hub hub-c'), before).nodes[1]).toEqual({ ...before.nodes[1], name: 'hub' })
  })
})
