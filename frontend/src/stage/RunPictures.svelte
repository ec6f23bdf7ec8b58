<!-- Shows the map and the structure of one run. When the user switches between them, the map unfolds into the ring. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import type { TopologyView } from '../canvas/map'
  import type { OverlayView } from '../canvas/overlay'
  import type { SwapView } from '../canvas/swap'
  import { run, type Run } from '../run/run.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { exposePlaces } from '../state/hook'
  import { introduction } from '../state/introduction.svelte'
  import { describeNode } from '../state/node'
  import { ui, type Pane } from '../state/openPanels.svelte'
  import { exposeMap, type StagePicture } from '../state/picture.svelte'
  import { zoomable } from '../state/zoom'
  import OverlayPane from '../structure/OverlayPane.svelte'
  import { overlayOf } from '../structure/overlayOf'
  import { panes } from '../structure/panes.svelte'
  import { later } from '../util/later'
  import Lazy from '../ui/Lazy.svelte'
  import Annotations from './Annotations.svelte'
  import NetworkPane from './NetworkPane.svelte'
  import { sideBySide } from './sideBySide'
  import { HALFWAY, unfoldingOf, type Unfolding } from './unfolding'

  /** `shown` stays the same. */
  let { shown }: { shown: Run } = $props()

  let network: ReturnType<typeof NetworkPane>
  let map = $state.raw<TopologyView>()
  let structure = $state.raw<OverlayView>()
  let swap = $state.raw<SwapView>()
  let Swap = $state.raw<typeof import('./Swap.svelte').default>()
  let [width, height] = $state([0, 0])

  const overlay = $derived(overlayOf(shown))
  /** A run whose protocol builds no structure always shows its map. */
  const pane = $derived<Pane>(overlay ? panes.shown : 'network')

  let started = $state.raw<Unfolding | null>(null)
  let progress = $state(0)
  const holds = $derived(panes.holdsUnfolding && overlay === 'ring')
  const unfolding = $derived(
    holds ? unfoldingOf('network', 'overlay') : started && progress !== started.goal ? started : null,
  )
  /** The panes move to their new positions instead of jumping. */
  let glides = $state(false)

  const chosen = $derived(introduction.chapter === 'ring' ? 'introduction' : ui.pane)

  // Only the user's choice is animated. A pane that comes or goes for another reason does so at once.
  let before = untrack(() => ({ pane, overlay, chosen }))
  $effect.pre(() => {
    const [was, now] = [before, { pane, overlay, chosen }]
    before = now
    if (now.pane === was.pane && now.overlay === was.overlay) return
    untrack(() => {
      const still = matchMedia('(prefers-reduced-motion: reduce)').matches
      glides = now.chosen !== was.chosen && now.overlay === was.overlay && !still
      if (glides && overlay === 'ring') unfold(unfoldingOf(was.pane, now.pane))
      else started = null
    })
  })

  $effect.pre(() => {
    const { held } = introduction
    if (held === null) return
    untrack(() => unfold(unfoldingOf('network', pane)))
    progress = held
  })
  $effect.pre(() => {
    if (!holds) return
    untrack(() => unfold(unfoldingOf('network', 'overlay')))
    progress = HALFWAY
    return () => (started = null)
  })
  $effect(() => {
    introduction.unfolded = unfolding ? progress : 1
  })

  /** Starts the animation between the map and the ring, and loads its component. */
  function unfold(next: Unfolding): void {
    if (!unfolding) progress = 1 - next.goal
    started = next
    later(() => import('./Swap.svelte')).then(
      (loaded) => (Swap = loaded.default),
      () => (started = null),
    )
  }

  const split = $derived(unfolding ? unfolding.place !== 'whole' : pane === 'both')
  /** On a phone, two pictures side by side would be narrower than these are high. */
  const upright = $derived(height > (panes.stacks ? 0.75 : 1) * width)
  const hasMap = $derived(pane !== 'overlay' || unfolding !== null)
  const hasStructure = $derived(pane !== 'network' || unfolding !== null)
  const visible = (): (TopologyView | OverlayView)[] =>
    [pane !== 'overlay' && map, pane !== 'network' && structure].flatMap((view) => view || [])

  /** What a saved picture or a clip shows. */
  function painted(): StagePicture[] {
    if (!unfolding || !swap || !map || !structure) return visible()
    const { size } = map
    const moving: StagePicture = {
      size,
      draw: (ctx) => swap?.draw(ctx),
      legend: () => structure?.legend() ?? [],
    }
    return { whole: [moving], map: [moving, structure], structure: [map, moving] }[unfolding.place]
  }

  onMount(() => {
    const hide = exposeMap(sideBySide(painted), shown)
    const stopExposing = shown === run ? exposePlaces(() => visible()[0]) : undefined
    zoomable.add(visible)
    return () => {
      hide()
      stopExposing?.()
      zoomable.delete(visible)
    }
  })

  export const placeAtSelection = (): void => network.placeAtSelection()
</script>

<div
  class={['pictures', split && 'split', upright && 'upright', glides && 'glides', holds && 'held']}
  data-pane={pane}
  data-swap={unfolding && (progress <= HALFWAY ? 'network' : 'overlay')}
  data-place={unfolding?.place}
  bind:clientWidth={width}
  bind:clientHeight={height}
>
  <NetworkPane bind:this={network} bind:view={map} {shown} hidden={!hasMap} />
  {#if overlay && hasStructure}
    {#key overlay}
      <OverlayPane bind:view={structure} {shown} name={overlay}>
        {#if structure && pane !== 'network'}<Annotations view={structure} />{/if}
        {#if structure && overlay === 'ring'}
          {#key structure}<Lazy
              part={() => import('../routes/Stretches.svelte')}
              quiet
              view={structure}
              {shown}
            />{/key}
        {/if}
      </OverlayPane>
    {/key}
  {/if}
  {#if shown.builds('routes') || shown.builds('ring')}
    <Lazy part={() => import('../routes/Routes.svelte')} quiet {shown} />
  {/if}
  {#if unfolding && Swap && map && structure}
    <div class={['unfolding', unfolding.place]}>
      <Swap
        {shown}
        {map}
        ring={structure}
        goal={introduction.held === null && !holds ? unfolding.goal : null}
        bind:progress
        bind:view={swap}
      />
    </div>
  {/if}
  {#if shown === comparison.inspected}
    <p class="aloud" role="status" data-testid="reached">
      {run.node >= 0 && shown.summary ? describeNode(run.node, shown) : ''}
    </p>
  {/if}
</div>

<style>
  .pictures {
    position: relative;
    flex: 1;
    min-height: 0;
  }
  /* Both panes have the same size, because the unfolding leads from one picture to the other. */
  .pictures > :global(:is(.pane, .unfolding)) {
    position: absolute;
    inset: 0;
  }
  .glides > :global(:is(.pane, .unfolding)) {
    transition: inset 300ms;
  }
  .split > :global(:is(.pane, .unfolding).map) {
    inset: 0 50% 0 0;
  }
  .split > :global(:is(.pane, .unfolding).structure) {
    inset: 0 0 0 50%;
  }
  .split.upright > :global(:is(.pane, .unfolding).map) {
    inset: 0 0 50%;
  }
  .split.upright > :global(:is(.pane, .unfolding).structure) {
    inset: 50% 0 0;
  }
  .split::after {
    content: '';
    position: absolute;
    z-index: 4;
    inset: 8px auto 0 50%;
    border: solid var(--line);
    border-width: 0 0 0 1px;
    pointer-events: none;
  }
  .split.upright::after {
    inset: 50% var(--inset) auto;
    border-width: 1px 0 0;
  }
  /* Below the animation only the nearer picture is visible, and beside the other pane only the pane's own picture. */
  [data-place='whole']:not(.held) > :global(.pane),
  .held > :global(.pane.structure),
  [data-place='map'] > :global(.pane.map),
  [data-place='structure'] > :global(.pane.structure),
  .unfolding {
    pointer-events: none;
  }
  [data-place='whole'][data-swap='network'] > :global(.pane.structure),
  [data-place='whole'][data-swap='overlay'] > :global(.pane.map),
  [data-place='structure'][data-swap='network'] > :global(.pane.structure > .area),
  [data-place='map'][data-swap='overlay'] > :global(.pane.map > .area) {
    opacity: 0;
  }
</style>
