/** Defines a command of the palette. Each is declared once, for the palette, the key handler and the list of keys. */
import type { Glyph } from '../run/symbols'
import type { PalettePage } from '../state/openPanels.svelte'
import type { IconName } from '../ui/Icon.svelte'

export interface Command {
  label: string
  /** The heading under which it is listed. */
  group: string
  icon?: IconName
  /** A symbol of the pictures, instead of an icon. */
  glyph?: Glyph
  /** Grey text after the label. */
  hint?: string
  /** Other words that find it, such as synonyms. */
  words?: string
  /** The keys that run it. The first is shown. "Shift+" or "Ctrl+" stands before a key where that is held. */
  keys?: readonly string[]
  /** Why it cannot be run now; empty: it can. */
  refusal?: string
  /** Why the palette does not offer it now. Its keys still ask the server, whose state may be ahead of the browser's. */
  idle?: string
  /** It is listed before anything is typed. */
  featured?: boolean
  /** Its effect: a function, a page inside the palette, or the groups of commands to choose from. */
  does: (() => unknown) | PalettePage | readonly string[]
}

/** Returns why the palette cannot run a command, or an empty string if it can. */
export const obstacleTo = ({ refusal, idle }: Command): string => refusal || idle || ''

export type Entry = Omit<Command, 'group'>

/** Puts commands under a heading. An entry that is false makes no sense here, and is left out. */
export const group = (
  name: string,
  entries: readonly (Entry | false)[],
  shared: Partial<Entry> = {},
): Command[] => entries.flatMap((entry) => (entry ? [{ ...shared, ...entry, group: name }] : []))
