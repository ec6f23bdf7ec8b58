/** Tests the amber and green marks of the healing wave. */
import { expect, test } from 'vitest'
import { FLAG } from '../../run/model'
import type { Scene } from './scene'
import { paintWave, waveState } from './wave'

test.each([1, 8])(
  'a node that is wrong in an upper layer is marked without a healing wave, at a node radius of %d',
  (r) => {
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
  },
)

test.each([1, 8])('only a node that is correct in every layer is green, at a node radius of %d', (r) => {
  const fills = (wrong: number, now: number, other: number): string[] => {
    const filled: string[] = []
    const fill = (): void => void filled.push(String(ctx.fillStyle))
    let arcs = 0
    const ctx: Record<string, unknown> = {
      fillStyle: '',
      strokeStyle: '',
      beginPath: () => (arcs = 0),
      arc: () => arcs++,
      fill: () => arcs && fill(),
      fillRect: fill,
      moveTo() {},
      stroke: () => arcs && ctx.strokeStyle === 'amber' && filled.push('amber'),
    }
    const healing = { place: FLAG.wrong(0), learned: FLAG.wrong(1), since: 1, learnedAt: [5, other] }
    const scene = {
      r,
      state: { healing, flags: [FLAG.alive | wrong] },
      failed: [],
      look: [0],
      sx: [50],
      sy: [50],
      camera: { width: 100, height: 100 },
      theme: { color: { wrong: 'amber', legit: 'green' } },
    } as unknown as Scene
    paintWave(ctx as unknown as CanvasRenderingContext2D, scene, now, 1, 1, false)
    return filled
  }
  // The second node has either learned or is still waiting for the wave.
  for (const other of [5, Infinity]) {
    expect(fills(0, 5.1, other)).toEqual(['green'])
    for (const now of [5.1, 9]) {
      expect(fills(FLAG.wrong(0), now, other)).toEqual([])
      for (const layer of [1, 2]) expect(fills(FLAG.wrong(layer), now, other)).toEqual(['amber'])
    }
  }
})
