/** Tests how the pieces of a publication's frames are joined. */
import { expect, it } from 'vitest'
import type { Air, Intervals } from '../wire/messages.gen'
import { withIntervals, withNews } from './airs'

const airOf = (number: number, ...silent: number[]): Air => ({
  number,
  t: 0,
  node: 0,
  has_air_time: true,
  capture_db: null,
  frames: [],
  receptions: [],
  losses: [],
  waits: [],
  silences: silent.map((node) => ({ node, t: 1, frame: -1, reason: '' })),
  left_out: 0,
})

it('appends news, and replaces a description by a whole description', () => {
  const [known, air] = [[airOf(1, 4)], airOf(1, 5)]
  expect(withNews(known, { type: 'air', is_whole: false, air })).toEqual([airOf(1, 4, 5)])
  expect(withNews(known, { type: 'air', is_whole: true, air })).toEqual([air])
})

it('keeps eight publications, whatever their numbers', () => {
  let airs: Air[] = []
  for (let k = 20; k > 0; k--) airs = withNews(airs, { type: 'air', is_whole: true, air: airOf(k) })
  expect(airs.map(({ number }) => number)).toEqual([8, 7, 6, 5, 4, 3, 2, 1])
})

it('keeps the owners of a ring when it appends intervals', () => {
  const ended = (index: number) => ({ index, t: 1, fate: 'lost', cause: -1 }) as const
  const first: Intervals = {
    number: 1,
    t: 0,
    node: 0,
    owners: [0, 1],
    copies: [],
    ends: [ended(0)],
    gaps: [],
    left_out: 0,
  }
  const intervals = { ...first, owners: [], ends: [ended(1)], left_out: 2 }
  expect(withIntervals([first], { type: 'intervals', is_whole: false, intervals })).toEqual([
    { ...first, ends: [ended(0), ended(1)], left_out: 2 },
  ])
})
