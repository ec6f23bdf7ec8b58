/** Tests that the sentence about a loss names the cause that the radio's rules give. */
import { expect, test } from 'vitest'
import type { AirFrame, AirLoss } from '../../wire/messages.gen'
import { airWith, frame, loss } from './airFixture'
import { explainLoss } from './lossWords'

type Case = Partial<AirLoss> & { capture?: null; hears?: true; listens?: false }
type Rivals = [AirFrame, number | null][]

/** K loses A's frame, which lasts from 0 to 1 s and has −100 dBm. */
function said(others: Rivals, { capture, hears, listens, ...more }: Case): string {
  const air = airWith({
    frames: [frame(0, 0), ...others.map(([one]) => one)],
    capture_db: capture === null ? null : 6,
  })
  const rivals = others.map(([, dbm], k) => ({ frame: k + 1, dbm, is_hidden: !hears }))
  const { lead, text } = explainLoss(loss({ rivals, ...more }), {
    air,
    names: ['A', 'B', '11', 'K'],
    listens: listens ?? true,
  })
  return `${lead} ${text}`.replaceAll('\u00a0', ' ')
}
const [LATE, EARLY] = [frame(1, 0.5), frame(2, -0.7)]

test.each<[string, Rivals, Case]>([
  ['B cannot hear A sending', [[LATE, -100]], {}],
  ['A cannot hear node 11 sending', [[EARLY, -100]], {}],
  ['A and B start only 10 ms apart', [[frame(1, 0.01), -100]], { hears: true }],
  ['its carrier sense misses that frame', [[LATE, -100]], { hears: true }],
  ['carrier sense is off', [[LATE, -100]], { listens: false }],
  ['B sends an ACK without listening', [[{ ...LATE, message: '' }, -100]], {}],
  ['K is itself sending', [[frame(3, 0.5), null]], {}],
  ['differ by 5.9 dB. One would have to be 6 dB stronger', [[LATE, -105.98]], {}],
  ['A’s signal is 10 dB weaker than B’s', [[LATE, -90]], {}],
  // Two equal powers add up to 3.01 dB more, but only while both are on the air.
  [
    '4.9 dB stronger than the other signals together',
    [
      [LATE, -108],
      [frame(2, 0.6), -108],
    ],
    {},
  ],
  [
    '8 dB stronger than B’s, but does not stay',
    [
      [LATE, -108],
      [EARLY, -108],
    ],
    {},
  ],
  ['only −100.0 dBm, and noise and interference', [[LATE, -112]], { capture: null }],
  [
    'K has locked on to node 11’s frame',
    [
      [LATE, -101],
      [EARLY, -103],
    ],
    { capture: null, locked_on: 2 },
  ],
  ['3 dB stronger than node 11’s. With the noise', [[EARLY, -103]], { capture: null, locked_on: 0 }],
  ['K is not locked on to the frame from A', [[LATE, -120]], { capture: null, locked_on: -1 }],
  ['switching between sending and receiving', [], { capture: null, locked_on: -1 }],
  ['The other frame was not recorded', [], {}],
  ['At K, the frames overlap', [[LATE, null]], { capture: null, dbm: null }],
  ['too weak (−100.0 dBm)', [], { reason: 'fading' }],
  ['A drops its frame, because the channel was busy', [], { reason: 'busy', frame: -1 }],
])('says “%s”', (words, rivals, more) => {
  expect(said(rivals, more)).toContain(words)
})

test('says that the receiver was switched off only if the message was dropped there', () => {
  const [attempt, drop] = [false, true].map((is_final) => loss({ reason: 'dead-node', is_final }))
  const reason = (...losses: AirLoss[]): string =>
    explainLoss(losses[0]!, { air: airWith({ frames: [frame(0, 0)], losses }), names: [], listens: true })
      .text
  expect(reason(drop!)).toBe('because it was switched off.')
  expect(reason(attempt!, drop!)).toBe('because it was switched off.')
  expect(reason(attempt!)).toBe('because a node was switched off.')
})
