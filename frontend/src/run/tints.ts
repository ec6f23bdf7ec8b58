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

/** Returns the top of the scale, which begins at 0: the largest value of any node in any track. */
export const topOf = (tracks: readonly (readonly number[])[]): number =>
  tracks.reduce((top, values) => values.reduce((most, value) => Math.max(most, value), top), 0)

/** Returns the caption of the scale, such as "Bytes sent: 0 to 12.3 kB". */
export const scaleText = (tint: Tint, top: number): string =>
  `${TINTS[tint].title}: 0 to ${tintText(tint, top)}`
