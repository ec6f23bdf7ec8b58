/** Decides how a phone shows a lesson's step with both pictures, which would be illegible side by side. */
import type { ScreenPart } from '../state/openPanels.svelte'

/** `stacked`: the map stands above the ring. `single`: one picture is shown, with the switch. */
export type PhoneLayout = 'stacked' | 'single'

/** These parts take the height that two pictures need. */
const ROWS: readonly ScreenPart[] = ['story', 'time']

/** Returns the layout and the parts to show in it. The layout is null for a step with one picture. */
export function onPhone(
  parts: readonly ScreenPart[],
  isTall: boolean,
): { layout: PhoneLayout | null; parts: readonly ScreenPart[] } {
  if (!parts.includes('map') || !parts.includes('ring')) return { layout: null, parts }
  if (isTall && !ROWS.some((row) => parts.includes(row))) return { layout: 'stacked', parts }
  return { layout: 'single', parts: [...parts.filter((part) => part !== 'map'), 'switch'] }
}
