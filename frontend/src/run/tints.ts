/** Declares the metrics by which nodes can be tinted, and the scale that all maps share. */
import { quantityText } from '../util/units'
import type { Show } from '../wire/messages.gen'

export type Tint = NonNullable<Show['tint']>

export const TINTS: Readonly<Record<Tint, { label: string; title: string; unit: string }>> = {
  bytes: { label: 'Bytes', title: 'Bytes sent', unit: 'B' },
  air_time_s: { label: 'Air time', title: 'Air time', unit: 's' },
  energy_j: { label: 'Energy', title: 'Energy to send and receive', unit: 'J' },
  // It replaces the energy if radios sleep, so the palette does not offer it.
  radio_on_share: { label: '', title: 'Time with the radio on', unit: '%' },
}

/** Formats a node's value. */
export const tintText = (tint: Tint, value: number): string =>
  quantityText(tint === 'radio_on_share' ? 100 * value : value, TINTS[tint].unit)

/** The values that have the middle and the last colour. The first colour stands for 0. */
export interface Scale {
  middle: number
  top: number
  /** Some values lie above the top, and have its colour. */
  isExceeded: boolean
}

/** The middle and the top of the scales for a share of time. The first scale covers usual sleeping radios. */
const SHARE_SCALES = [
  [0.02, 0.04],
  [0.05, 0.2],
  [0.25, 1],
] as const
/** A single broadcast dominates a share that was measured for less time, so such a share does not widen the scale, s. */
const SETTLED_S = 60

/**
 * Returns the scale for the values of all tracks, which were measured over `measured_s`. Shares have fixed scales, so that
 * a colour means the same in the next run. Totals grow, so their scale ends at the largest value. Its middle is a quarter
 * of that value, because one busy hub would otherwise make all other nodes look alike.
 */
export function scaleOf(tint: Tint, tracks: readonly (readonly number[])[], measured_s: number): Scale {
  const most = tracks.reduce((top, values) => values.reduce((a, b) => Math.max(a, b), top), 0)
  if (tint !== 'radio_on_share') return { middle: most / 4, top: most, isExceeded: false }
  const [middle, top] =
    SHARE_SCALES.find(([, end]) => most <= end || measured_s < SETTLED_S) ?? SHARE_SCALES[2]
  return { middle, top, isExceeded: most > top }
}

/** Returns the label at the top of the scale. */
export const topText = (tint: Tint, { top, isExceeded }: Scale): string =>
  (isExceeded ? '≥ ' : '') + tintText(tint, top)
