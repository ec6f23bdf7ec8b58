/** Holds the colours of a winner map as plain values, because an exported picture cannot read the page's variables. */
import { readTheme } from '../../canvas/theme'
import { theme } from '../../util/theme.svelte'
import type { Decision } from '../../wire/messages.gen'
import { colorsByName } from './cells'

export class Paint {
  palette = $state.raw(readTheme(document.documentElement))
  readonly colors = $derived.by(() => {
    const decision = this.decision()
    return decision ? colorsByName(decision, theme.name) : new Map<string, string>()
  })

  /** Create it while a component is set up. */
  constructor(private readonly decision: () => Decision | null) {
    $effect(() => {
      void theme.name
      this.palette = readTheme(document.documentElement)
    })
  }
}
