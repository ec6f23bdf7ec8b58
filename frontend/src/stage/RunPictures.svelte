<!-- The map and the structure of one run. The swap between the map and the ring is animated. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import type { TopologyView } from '../canvas/map'
  import type { OverlayView } from '../canvas/overlay'
  import type { SwapView } from '../canvas/swap'
  import { run, type Run } from '../run/run.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { exposePlaces } from '../state/hook'
  import { describeNode } from '../state/node'
  import { ui, type Pane } from '../state/openPanels.svelte'
  import { exposeMap } from '../state/picture.svelte'
  import OverlayPane from '../structure/OverlayPane.svelte'
  import { overlayOf } from '../structure/overlayOf'
  import Annotations from './Annotations.svelte'
  import NetworkPane from './NetworkPane.svelte'

  /** `shown` stays the same. */
  let { shown, pane }: { shown: Run; pane: Pane } = $props()

  let network: ReturnType<typeof NetworkPane>
  let map = $state.raw<TopologyView>()
  let structure = $state.raw<OverlayView>()
  let swap = $state.raw<SwapView>()
  let Swap = $state.raw<typeof import('./Swap.svelte').default>()

  const overlay = $derived(overlayOf(shown))
  /** 0 is the map, 1 is the structure. */
  const goal = $derived(pane === 'overlay' && overlay ? 1 : 0)
  let progress = $state<number>(untrack(() => goal))
  const swapping = $derived(progress !== goal)
  const onStage = $derived(goal ? structure : map)

  $effect.pre(() => {
    if (!swapping) return
    const still = matchMedia('(prefers-reduced-motion: reduce)').matches
    if (overlay !== 'ring' || ui.placing || still) progress = goal
    else
      import('./Swap.svelte').then(
        (loaded) => (Swap = loaded.default),
        () => (progress = goal),
      )
  })

  onMount(() => {
    const hide = exposeMap(
      {
        get size() {
          return (onStage ?? map)?.size ?? { width: 0, height: 0 }
        },
        draw: (ctx) => (swap ?? onStage)?.draw(ctx),
      },
      shown,
    )
    const stopExposing = shown === run ? exposePlaces(() => onStage) : undefined
    return () => {
      hide()
      stopExposing?.()
    }
  })

  export const picture = (): TopologyView | OverlayView | undefined => onStage
  export const placeAtSelection = (): void => network.placeAtSelection()
</script>

<div class="pictures" data-pane={pane} data-swap={swapping ? (progress < 0.5 ? 'network' : 'overlay') : null}>
  <NetworkPane bind:this={network} bind:view={map} {shown} hidden={goal === 1 && !swapping} />
  {#if overlay && (goal || swapping)}
    {#key overlay}
      <OverlayPane bind:view={structure} {shown} name={overlay} main>
        {#if structure && goal}<Annotations view={structure} />{/if}
      </OverlayPane>
    {/key}
  {/if}
  {#if swapping && Swap && map && structure}
    <Swap {shown} {map} ring={structure} {goal} bind:progress bind:view={swap} />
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
    display: flex;
    min-height: 0;
  }
  /* During the swap both pictures have the whole stage, and only the nearer one is visible below the animation. */
  [data-swap] > :global(.pane) {
    position: absolute;
    inset: 0;
    pointer-events: none;
  }
  [data-swap='network'] > :global(.pane + .pane),
  [data-swap='overlay'] > :global(.pane:first-child) {
    opacity: 0;
  }
</style>
