/** What the map can be tinted by, and the one scale of all maps. */
import { quantityText } from '../util/units'
import type { Show } from '../wire/messages.gen'

export type Tint = NonNullable<Show['tint']>

export const TINTS: Readonly<Record<Tint, { label: string; title: string; unit: string }>> = {
  bytes: { label: 'Bytes', title: 'Bytes sent', unit: 'B' },
  air_time_s: { label: 'Air time', title: 'Air time', unit: 's' },
  energy_j: { label: 'Energy', title: 'Energy to send and receive', unit: 'J' },
}

/** The end of the scale, which begins at 0: the most of any node in any track. */
export const topOf = (tracks: readonly (readonly number[])[]): number =>
  tracks.reduce((top, values) => values.reduce((most, value) => Math.max(most, value), top), 0)

/** "Bytes sent: 0 to 12.3 kB" */
export const scaleText = (tint: Tint, top: number): string =>
  `${TINTS[tint].title}: 0 to ${quantityText(top, TINTS[tint].unit)}`
