import { OVERLAYS } from '../canvas/overlay/overlays'
import type { Run } from '../run/run.svelte'

/** What the protocol builds and the page can draw; the first that suits the network is shown. */
export const overlayOf = ({ protocol, summary }: Run): string | undefined =>
  Object.entries(OVERLAYS).find(
    ([name, { suits }]) => protocol?.overlays[name] && (!summary || !suits || suits(summary)),
  )?.[0]
