/** Maps key presses to commands, and runs them. */
import { press } from '../commands/actions'
import { comparison } from '../state/comparison.svelte'
import { ui } from '../state/openPanels.svelte'
import { showsRun, timeCommands } from './timeCommands'
import { viewCommands } from './viewCommands'

/** Keys that are identified by their physical position, because layouts differ in what they type with Shift. */
const PLACES: Readonly<Record<string, string>> = { Period: '.', Comma: ',' }

/** Returns the name of a key combination in the form of a command's `keys`, such as "Ctrl+K". */
function keyOf(e: KeyboardEvent): string {
  const place = PLACES[e.code] ?? /^Digit(\d)$/.exec(e.code)?.[1]
  const character = e.key === ' ' ? 'Space' : e.key.length === 1 ? e.key.toUpperCase() : e.key
  const key = (e.shiftKey && place) || character
  return `${e.ctrlKey || e.metaKey ? 'Ctrl+' : ''}${e.shiftKey ? 'Shift+' : ''}${key}`
}

/** Returns whether the key is Ctrl+K, which opens the palette from anywhere, even from a text field. */
export const isPaletteKey = (e: KeyboardEvent): boolean => keyOf(e) === 'Ctrl+K'

let typedAhead = ''

/** Returns what was typed while the palette was still loading, and forgets it. */
export function takeTypedAhead(): string {
  const text = typedAhead
  typedAhead = ''
  return text
}

/** Runs the command of a key press, and returns whether the key was handled. */
export function pressKey(e: KeyboardEvent): boolean {
  const plain = !e.ctrlKey && !e.metaKey
  if (ui.palette) {
    // These letters are meant for the search. As keys they would fail nodes and change the view.
    const isText = plain && e.key.length === 1
    if (isText) typedAhead += e.key
    return isText
  }
  if (isPaletteKey(e) || (plain && e.key === '/')) {
    typedAhead = ''
    ui.openPalette()
    return true
  }
  const commands = [...timeCommands(), ...viewCommands()]
  const withKey = (key: string) => commands.find(({ keys }) => keys?.includes(key))
  // Some characters, such as ?, need Shift on one keyboard and not on another.
  const command = withKey(keyOf(e)) ?? (plain ? withKey(e.key.toUpperCase()) : undefined)
  if (!command) return plain && showsRun() && press(e.key.toLowerCase(), comparison.inspected)
  if (typeof command.does !== 'function' || command.refusal) return false
  void command.does()
  return true
}
