<!-- The source of the inspected run's protocol and layers, to read or to edit. -->
<script lang="ts">
  import RunChoice from '../ui/RunChoice.svelte'
  import { embedding } from '../util/embedding'
  import { media } from '../util/media.svelte'
  import { ui } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import Files from './Files.svelte'
  import InFlight from './flight/InFlight.svelte'
  import { reading } from './reading.svelte'
  import Resizable from './Resizable.svelte'
  import Steps from './Steps.svelte'
  import './room.css'

  /** `below`: it stands below the map also on a wide screen. */
  let { below = false }: { below?: boolean } = $props()

  reading.follow()

  let width = $state(innerWidth)
  let height = $state(innerHeight)
  const upright = $derived(media.compact && height > width && (media.phone || ui.lesson === null))

  function edit(line: number): void {
    ui.why = null
    ui.source = { editing: true, line }
  }
</script>

<svelte:window bind:innerWidth={width} bind:innerHeight={height} />

<Resizable below={below || upright} focused={reading.pointed === null}>
  {#if ui.source?.editing && ui.why === null}
    {#await import('./edit/Editor.svelte') then { default: Editor }}
      <Editor onleave={() => (ui.source = {})} />
    {:catch}
      <p class="unloaded" role="alert">The editor could not be loaded. Reload the page.</p>
    {/await}
  {:else}
    <Files>
      {#snippet buttons(line)}
        {#if !embedding}
          <button
            class="outline"
            title="Change a copy of the protocol's own file, and run it"
            onclick={() => edit(line)}
          >
            Edit
          </button>
        {/if}
        <button
          class="icon"
          aria-label="Close the code"
          title="Close the code (V)"
          onclick={() => (ui.source = null)}
        >
          <Icon name="close" small />
        </button>
      {/snippet}
    </Files>
  {/if}
  {#if !reading.pointed}<div class="tracks"><RunChoice /></div>{/if}
  {#if ui.drawer === 'flight' && ui.why === null}<div class="list"><InFlight /></div>{/if}
  <Steps />
</Resizable>

<style>
  .unloaded {
    flex: 1;
    padding: 16px;
  }
  .list {
    flex: 0 1 max(44%, 190px);
    display: flex;
    min-height: 130px;
    border-top: 1px solid var(--line-2);
  }
  /* A phone has no room for both the code and the list. */
  @media (max-width: 640px), (max-height: 499px) {
    .list {
      flex: 1;
      border-top: 0;
    }
    :global(#app .code-view:has(> .list) > :not(.list, .edge, .tracks)) {
      display: none;
    }
  }
  .tracks {
    --around: 4px 12px;
    flex: none;
  }
</style>
