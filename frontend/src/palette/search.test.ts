/** Tests the palette's search for commands, nodes and links. */
import { describe, expect, it } from 'vitest'
import { group } from './command'
import { findCommands, findPlaces, splitRequest } from './search'

const does = (): void => undefined

describe('commands', () => {
  const commands = [
    ...group('Break', [
      { label: 'Partition the network', words: 'split', does },
      { label: 'Start a fault storm…', words: 'chaos', does },
    ]),
    ...group('Jump back', [
      { label: 'The start', does },
      { label: 'Previous fault', does },
    ]),
    ...group('Time', [{ label: 'Play until Tree breaks', does }, { label: 'Play', does }, false]),
  ]
  it.each([
    ['play', ['Play', 'Play until Tree breaks']],
    ['STORM fault', ['Start a fault storm…']],
    ['split the net', ['Partition the network']],
    ['the start', ['The start', 'Start a fault storm…']],
    ['jump to', ['The start', 'Previous fault']],
    ['art', []],
    ['(', []],
  ])('are found by %j', (text, labels) => {
    expect(findCommands(commands, text).map(({ label }) => label)).toEqual(labels)
  })
})

describe('nodes and links', () => {
  const graph = { names: ['ce', 'e', 'c', 'r2-1', 'r2-2', 'E'], from: [1, 1, 3, 2], to: [0, 2, 4, 3] }
  it.each([
    ['e', [1, 5, 0], [0, 1], 'node'],
    ['E', [5, 1, 0], [0, 1], 'node'],
    ['node c', [2, 0], [1, 3], 'node'],
    ['e–c', [], [1, 0], 'link'],
    ['c e', [], [1], 'link'],
    ['link e - c', [], [1, 0], 'link'],
    ['r2', [3, 4], [], null],
    ['r2-2-r2-1', [], [2], 'link'],
    ['x', [], [], null],
    [' ', [], [], null],
  ])('are found by %j', (text, nodes, links, exact) => {
    expect(findPlaces(graph, text)).toEqual({ nodes, links, exact })
  })
  it.each([
    ['cut c', 'cut', 'node', [1, 3]],
    [' switch off  node c ', 'switch off', 'node', [1, 3]],
    ['cut c e', 'cut', 'link', [1]],
    ['cut link r2-1 r2-2', 'cut', 'link', [2]],
  ])('are the target of the request %j', (text, action, exact, links) => {
    expect(splitRequest(graph, text)).toMatchObject({ action, found: { exact, links } })
  })
  it.each(['cut', 'c', 'cut r2'])('are no target of %j', (text) => {
    expect(splitRequest(graph, text)).toBeNull()
  })
})
