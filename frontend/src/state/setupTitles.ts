/** Names the sections of the set-up panel, for the panel and for the buttons that open it. */
import type { Setup } from './openPanels.svelte'

export const SETUP_TITLES: Record<Setup, string> = {
  network: 'Network',
  protocol: 'Protocol',
  radio: 'Radio',
  traffic: 'Traffic',
  mobility: 'Movement',
  seed: 'Seed',
}
