/** Chooses which of a protocol's structures the web UI shows. */
import { OVERLAYS } from '../canvas/overlay/overlays'
import type { Run } from '../run/run.svelte'

/** Returns the name of the first drawable structure that the protocol builds and that suits the network. */
export const overlayOf = ({ protocol, summary }: Run): string | undefined =>
  Object.entries(OVERLAYS).find(
    ([name, { suits }]) => protocol?.overlays[name] && (!summary || !suits || suits(summary)),
  )?.[0]
