/** Decides which pictures the stage shows. `ui.pane` holds only the user's choice, and everything else is derived here. */
import { OVERLAYS } from '../canvas/overlay/overlays'
import { sendsText } from '../run/measures/outcome'
import { run, type Run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { comparison } from '../state/comparison.svelte'
import { introduction } from '../state/introduction.svelte'
import { ui, type Pane } from '../state/openPanels.svelte'
import { shownRoutes } from '../state/shownRoutes.svelte'
import { embedding, showsPanel } from '../util/embedding'
import { media } from '../util/media.svelte'
import { overlayOf } from './overlayOf'

class Panes {
  /** Two pictures would be too small to read. The stage measures this. */
  cramped = $state(false)
  /** How to read the ring, while the ring has the room of that text. The legend shows it on request. */
  folded = $state('')

  /** The structures of the shown runs. There are none while a poll is answered on the map. */
  private readonly structures = $derived(
    showsPanel('overlay') && !session.asksForPlace
      ? comparison.runs.flatMap((one) => overlayOf(one) ?? [])
      : [],
  )

  /** The options of the switch, with their labels. It is empty if there is only the map. */
  readonly options = $derived.by((): [Pane, string][] => {
    const [first] = this.structures
    if (!first) return []
    const isSame = this.structures.every((name) => name === first)
    return [
      ['network', 'Map'],
      ['both', 'Both'],
      ['overlay', (isSame && OVERLAYS[first]?.short) || 'Overlay'],
    ]
  })

  readonly shown = $derived.by((): Pane => {
    if (!this.structures.length) return 'network'
    const { chapter } = introduction
    if (chapter === 'tree' || (chapter === 'repair' && this.cramped)) return 'network'
    if (chapter) return this.cramped && chapter !== 'cut' ? 'overlay' : 'both'
    // A node is placed on the map.
    const pane = ui.pane ?? this.usual()
    return ui.placing && pane === 'overlay' ? 'network' : pane
  })

  /** The user or the first screen wants both pictures on an upright phone, where they must stand one above the other. */
  readonly stacks = $derived(
    (introduction.chapter ? introduction.chapter === 'cut' : ui.pane === 'both') &&
      media.phone &&
      !media.flat &&
      !comparison.compares &&
      this.structures.length > 0,
  )

  /** A lesson's step holds the unfolding halfway, until the user chooses a picture. */
  readonly holdsUnfolding = $derived(
    Boolean(ui.parts?.includes('unfolding')) && !ui.pane && !ui.placing && this.structures[0] === 'ring',
  )

  /** The pictures that are shown until the user chooses. */
  private usual(): Pane {
    const compares = comparison.compares && ui.why === null
    // With room for only one picture, a row of the routing table needs the ring.
    if (!ui.parts && !compares && this.cramped && shownRoutes.row && run.builds('ring')) return 'overlay'
    const hasSignposts = shownRoutes.demo === run.session && run.builds('routes')
    if (!ui.parts) return compares || hasSignposts || (this.cramped && !embedding) ? 'network' : 'both'
    // The unfolding lies above the map, which takes the clicks.
    if (!ui.shows('ring') || this.holdsUnfolding) return 'network'
    return ui.shows('map') ? 'both' : 'overlay'
  }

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

/** The transmissions of the latest publication of a lesson's step, if the step asks for that count. */
export function countOf({ publications }: Run): string {
  if (!ui.parts?.includes('count')) return ''
  const latest = publications.at(-1)
  return latest && latest.t >= ui.stepStart ? sendsText(latest) : ''
}
