import { OVERLAYS } from '../canvas/overlay/overlays'
import type { Run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { ui } from '../state/openPanels.svelte'

/** What the protocol builds and the page can draw; the first that suits the network is shown. */
export const overlayOf = ({ protocol, summary }: Run): string | undefined =>
  Object.entries(OVERLAYS).find(
    ([name, { suits }]) => protocol?.overlays[name] && (!summary || !suits || suits(summary)),
  )?.[0]

/** Whether a run's structure, if it has one, has the main stage. A poll is answered on the map, so the map keeps the stage. */
export const structureIsStaged = (): boolean => ui.pane === 'overlay' && !session.poll
