/** Loads panels on demand, when the user opens them. */

/** Loads the actions before the first click needs them, so that they also open while the server is unreachable. */
export function preloadActions(): void {
  const loading = [import('../cards/SelectionCard.svelte'), loadDrawer(), loadPalette()]
  void Promise.allSettled(loading)
}

export const loadPalette = () => import('../palette/Palette.svelte')

export const loadCode = () => import('../code/CodeView.svelte')

export const loadDrawer = () => import('../inspector/Drawer.svelte')

export const loadDraw = () => import('../draw/Draw.svelte')

/** Loads the sweep view. A build without a server leaves it out, because sweeps need a server. */
export const loadSweep =
  import.meta.env.MODE === 'page'
    ? () => Promise.reject(new Error('sweeps need a Ringcast server'))
    : () => import('../sweep/panels/Sweep.svelte')
