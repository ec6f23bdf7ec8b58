import { expect, test } from 'vitest'
import { FLAG } from '../../run/model'
import type { Scene } from './scene'
import { waveState } from './wave'

test.each([1, 8])('a wrong routing table is marked without a wave, at a node radius of %d', (r) => {
  const isPainted = (wrong: number, learnedAt: number): boolean => {
    const healing = { place: FLAG.wrong(0), learned: FLAG.wrong(1), learnedAt: [learnedAt] }
    const scene = { r, state: { healing, flags: [FLAG.alive | wrong] } } as unknown as Scene
    return waveState(scene, 100, 1).tint >= 0
  }
  for (const learnedAt of [-1, 5])
    expect([0, FLAG.wrong(0), FLAG.wrong(2)].map((wrong) => isPainted(wrong, learnedAt))).toEqual([
      false,
      false,
      true,
    ])
})
