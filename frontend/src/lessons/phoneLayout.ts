/** Decides how a phone shows a lesson's step whose pictures would be illegible in their usual room. */
import type { ScreenPart } from '../state/openPanels.svelte'

/** `stacked`: the map stands above the ring. `single`: one picture is shown, and gets more of the height. */
export type PhoneLayout = 'stacked' | 'single'

/** These parts take the height that two pictures need, or a ring with its numbers and its band. */
const ROWS: readonly ScreenPart[] = ['story', 'time']

/** Returns the layout and the parts to show in it. The layout is null for a step whose one picture has room. */
export function onPhone(
  parts: readonly ScreenPart[],
  isTall: boolean,
): { layout: PhoneLayout | null; parts: readonly ScreenPart[] } {
  if (!parts.includes('ring')) return { layout: null, parts }
  const hasRow = ROWS.some((row) => parts.includes(row))
  if (!parts.includes('map'))
    return { layout: hasRow && parts.includes('positions') ? 'single' : null, parts }
  if (isTall && !hasRow) return { layout: 'stacked', parts }
  return { layout: 'single', parts: [...parts.filter((part) => part !== 'map'), 'switch'] }
}
