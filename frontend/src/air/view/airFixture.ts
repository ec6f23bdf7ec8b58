/** Builds the frames of a publication for tests of the air view. */
import type { Air, AirFrame, AirLoss } from '../../wire/messages.gen'

export const frame = (sender: number, start: number, more: Partial<AirFrame> = {}): AirFrame => ({
  sender,
  to: -1,
  start,
  end: start + 1,
  message: 'PUB',
  is_other: false,
  retry: 0,
  fragment: 0,
  ...more,
})

export const loss = (more: Partial<AirLoss>): AirLoss => ({
  frame: 0,
  sender: 0,
  node: 3,
  t: 1,
  reason: 'collision',
  is_final: true,
  dbm: -100,
  rivals: [],
  ...more,
})

export const airWith = (more: Partial<Air>): Air => ({
  number: 1,
  t: 0,
  node: 0,
  has_air_time: true,
  capture_db: 6,
  frames: [],
  receptions: [],
  losses: [],
  waits: [],
  silences: [],
  left_out: 0,
  ...more,
})

/** Node 0 reaches 1, 2 and 4. The frames of 1 and 2 collide at 3. Node 4 hears 1 and stays silent, and 5 delays 2. */
export const FLOOD = airWith({
  frames: [frame(0, 0), frame(1, 2), frame(2, 2.5), frame(5, 1.2, { is_other: true, message: 'HELLO' })],
  receptions: [
    { frame: 0, t: 1, first: [1, 2, 4], again: [] },
    { frame: 1, t: 3, first: [], again: [0, 4] },
  ],
  losses: [
    loss({ frame: 1, sender: 1, t: 3, rivals: [{ frame: 2, dbm: -100, is_hidden: true }] }),
    loss({ frame: 2, sender: 2, t: 3.5, rivals: [{ frame: 1, dbm: -100, is_hidden: true }] }),
  ],
  waits: [{ node: 2, t: 1.5, frame: 3 }],
  silences: [{ node: 4, t: 3, frame: 1, reason: 'node 4 heard node 1 repeat it' }],
})
