/** Chooses the symbol with which the search shows a node. */
import { hasFlag, FLAG } from '../run/model'
import { drawnRoots } from '../run/roots'
import { run } from '../run/run.svelte'
import type { Glyph } from '../run/symbols'

export function glyphOf(v: number, shown = run): Glyph {
  if (!hasFlag(shown.model, v, FLAG.alive)) return 'failed'
  const wrong = hasFlag(shown.model, v, FLAG.anyWrong)
  if (hasFlag(shown.model, v, FLAG.root) && drawnRoots(shown.model).has(v))
    return wrong ? 'wrong-root' : hasFlag(shown.model, v, FLAG.subscriber) ? 'root-subscriber' : 'root'
  if (hasFlag(shown.model, v, FLAG.corrupted)) return 'corrupted'
  if (wrong) return hasFlag(shown.model, v, FLAG.subscriber) ? 'wrong-subscriber' : 'wrong'
  if (hasFlag(shown.model, v, FLAG.subscriber)) return 'subscriber'
  return 'forwards'
}
