/** Which pictures the stage shows. `ui.pane` holds only the user's choice, and everything else is derived here. */
import { session } from '../run/session.svelte'
import { comparison } from '../state/comparison.svelte'
import { introduction } from '../state/introduction.svelte'
import { ui, type Pane } from '../state/openPanels.svelte'
import { embedding, showsPanel } from '../util/embedding'
import { overlayOf } from './overlayOf'
import { STRUCTURE_WORDS } from './words'

class Panes {
  /** Two pictures would be too small to read. The stage measures this. */
  cramped = $state(false)

  /** The structures of the shown runs. A poll is answered on the map, so there are none during a poll. */
  private readonly structures = $derived(
    showsPanel('overlay') && !session.poll ? comparison.runs.flatMap((one) => overlayOf(one) ?? []) : [],
  )

  /** The options of the switch, with their labels. It is empty if there is only the map. */
  readonly options = $derived.by((): [Pane, string][] => {
    const [first] = this.structures
    if (!first) return []
    const isSame = this.structures.every((name) => name === first)
    return [
      ['network', 'Map'],
      ['both', 'Both'],
      ['overlay', (isSame && STRUCTURE_WORDS[first]?.short) || 'Overlay'],
    ]
  })

  readonly shown = $derived.by((): Pane => {
    if (!this.structures.length) return 'network'
    if (introduction.chapter) return introduction.chapter === 'ring' ? 'both' : 'network'
    // A node is placed on the map.
    if (ui.placing && ui.pane === 'overlay') return 'network'
    return ui.pane ?? (comparison.compares || (this.cramped && !embedding) ? 'network' : 'both')
  })

  /** Chooses the next option of the switch; false: there is no switch. */
  next(): boolean {
    const { options } = this
    const option = options[(options.findIndex(([pane]) => pane === this.shown) + 1) % options.length]
    if (!option || introduction.chapter) return false
    ui.pane = option[0]
    return true
  }
}

export const panes = new Panes()
