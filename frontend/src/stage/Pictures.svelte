<!-- Shows the pictures of all runs side by side, or one above the other on an upright screen. -->
<script lang="ts">
  import { comparison } from '../state/comparison.svelte'
  import { introduction } from '../state/introduction.svelte'
  import { ui } from '../state/openPanels.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import { media } from '../util/media.svelte'
  import RunPictures from './RunPictures.svelte'

  const panes = $state<(ReturnType<typeof RunPictures> | null)[]>([])
  /** A narrower column has no room for a legible ring and its title, px. */
  const NARROWEST = 200

  let width = $state(innerWidth)
  const { compares } = $derived(comparison)
  /** If the runs do not fit beside the code or above a phone's drawer, only the run that the panel is about remains. */
  const crowded = $derived(
    (ui.source !== null && comparison.runs.length > 2 && width < NARROWEST * comparison.runs.length) ||
      (ui.drawer !== null && media.phone),
  )
  const runs = $derived(crowded || ui.why !== null ? [comparison.inspected] : comparison.runs)

  /** The preview is mounted when something is first pointed at, selected or changed, and then stays. */
  let wasNeeded = false
  const previews = $derived(
    (wasNeeded ||=
      !introduction.chapter &&
      comparison.runs.some(
        (one) =>
          one.hovered ?? one.selection ?? (one.changed || one.summary?.stopwatch.cause?.effect === 'fault'),
      )),
  )

  export function placeAtSelection(): void {
    panes[0]?.placeAtSelection()
  }
</script>

<div
  class={['maps', compares && 'compared', runs.length === 2 && 'two', runs.length > 2 && 'many']}
  data-testid={compares ? 'comparison' : null}
  bind:clientWidth={width}
>
  {#each runs as shown, k (shown)}
    <section aria-label={compares ? comparison.titleOf(shown) : null}>
      {#if compares}<Lazy part={() => import('../compare/RunHead.svelte')} of={shown} />{/if}
      <RunPictures bind:this={panes[k]} {shown} />
    </section>
  {/each}
</div>
{#if previews}
  <Lazy part={() => import('../preview/Preview.svelte')} quiet />
{/if}

<style>
  .maps {
    flex: 1;
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: minmax(0, 1fr);
    min-width: 0;
    min-height: 0;
  }
  section {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  section + section {
    border-left: 1px solid var(--line);
  }
  /* The metrics of two runs stand side by side, in the middle. With more runs, each metric stands below its title. */
  @media (min-width: 641px) and (orientation: landscape), (min-width: 900px) {
    .many :global(header) {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
    }
    .many :global(.figure) {
      text-align: left;
    }
    .two section + section > :global(header) {
      flex-direction: row-reverse;
    }
    .two section + section :global(.figure) {
      text-align: left;
    }
    .two section + section :global(.who) {
      text-align: right;
    }
    .two section + section :global(.title) {
      justify-content: flex-end;
    }
  }
  @media (max-width: 899px) and (orientation: portrait) {
    .maps {
      grid-auto-flow: row;
      grid-auto-columns: auto;
      grid-auto-rows: minmax(0, 1fr);
    }
    section + section {
      border-left: 0;
      border-top: 1px solid var(--line);
    }
  }
  /* Three or four rows would leave a phone no room for the maps. */
  @media (max-width: 640px) and (orientation: portrait) {
    .many {
      --name: var(--t1);
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
    .many section:nth-child(even) {
      border-left: 1px solid var(--line);
    }
    .many section:nth-child(2) {
      border-top: 0;
    }
    .many :global(header) {
      display: block;
      padding-inline: 10px;
    }
    .maps.many :global(.figure b) {
      font-size: 22px;
    }
  }
</style>
