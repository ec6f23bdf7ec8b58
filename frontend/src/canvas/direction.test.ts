/** Tests which node an arrow key selects. */
import { describe, expect, it } from 'vitest'
import { neighbourInDirection } from './direction'

describe('selecting a node with the arrow keys', () => {
  //   2
  // 1 0 3 4
  //      5
  const x = [10, 5, 10, 15, 20, 17]
  const y = [10, 10, 5, 10, 10, 15]

  it('selects the nearest node in that direction', () => {
    expect(neighbourInDirection(x, y, 0, 'left')).toBe(1)
    expect(neighbourInDirection(x, y, 0, 'up')).toBe(2)
    expect(neighbourInDirection(x, y, 0, 'right')).toBe(3)
  })

  it('selects a node off to the side when none is straight ahead', () => {
    expect(neighbourInDirection(x, y, 3, 'down')).toBe(5)
  })

  it('selects nothing when there is no node in that direction', () => {
    expect(neighbourInDirection(x, y, 1, 'left')).toBe(-1)
  })

  it('skips nodes that are not eligible', () => {
    expect(neighbourInDirection(x, y, 0, 'right', (i) => i !== 3)).toBe(4)
  })
})
