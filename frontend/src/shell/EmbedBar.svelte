<!-- Replaces the top bar when the web UI is embedded in another web page. -->
<script lang="ts">
  import Help from './Help.svelte'
  import Icon from '../ui/Icon.svelte'
  import { opening } from '../state/open.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { showsPanel } from '../util/embedding'

  const playing = $derived(run.state?.playing ?? false)
</script>

<header class="top-bar">
  <h1 class="ellipsis">
    <b>{run.protocol?.title ?? 'Ringcast'}</b> <span class="mute">{run.scenario?.name}</span>
  </h1>
  {#if !showsPanel('timeline')}
    <button
      class="icon"
      aria-label={playing ? 'Pause' : 'Play'}
      disabled={!run.live}
      onclick={() => session.toggle()}
    >
      <Icon name={playing ? 'pause' : 'play'} />
    </button>
  {/if}
  <button class="icon" aria-label="Start again" title="Start again" onclick={() => void opening.start()}>
    <Icon name="back" />
  </button>
  {#if showsPanel('inspector')}
    <button
      class="icon"
      aria-label="Events and totals"
      title="Events and totals"
      aria-expanded={ui.drawer !== null}
      onclick={() => (ui.drawer ? (ui.drawer = null) : ui.openDrawer('events'))}
    >
      <Icon name="list" />
    </button>
  {/if}
  <button
    class="icon"
    aria-label="Actions and search"
    title="Actions and search (/)"
    onclick={() => (ui.palette = true)}
  >
    <Icon name="search" />
  </button>
  <Help />
  <a class="link" href={location.pathname + location.hash} target="_blank">Open in Ringcast</a>
</header>

<style>
  header {
    gap: 6px;
    white-space: nowrap;
  }
  @media (max-width: 640px) {
    header {
      gap: 0;
      padding: 0 8px;
    }
    .mute {
      display: none;
    }
  }
  h1 {
    flex: 1;
  }
  b {
    margin-right: 6px;
  }
</style>
