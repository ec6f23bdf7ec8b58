<!-- Shows the header of a testbed, whose network and protocol only its operator's command line can choose. -->
<script lang="ts">
  import DocsLink from '../ui/DocsLink.svelte'
  import Icon from '../ui/Icon.svelte'
  import { alive } from '../commands/actions'
  import { plural } from '../util/format'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { ui } from '../state/openPanels.svelte'

  const processes = $derived.by(() => {
    void run.summary // the nodes' flags are not reactive
    return run.world.ids.filter((_, v) => alive(v)).length
  })
</script>

<header class="top-bar">
  <h1 class="ellipsis"><span class="desk">Ringcast testbed:{' '}</span>{run.protocol?.title}</h1>
  <p class="flex-row" data-testid="real-time">
    <b>Real time</b>
    <span>{plural(processes, 'process', 'processes')}<span class="desk">{' '}connected by UDP</span></span>
  </p>
  <span class="grow"></span>
  {#if !session.owner}<span class="mute desk">You are watching</span>{/if}
  <div class="desk"><DocsLink page="real-network.html" label="About testbeds" /></div>
  <button
    class="icon"
    aria-label="Actions and search"
    title="Actions and search (/)"
    onclick={() => (ui.palette = true)}
  >
    <Icon name="search" />
  </button>
  <button
    class="icon desk"
    aria-label="Present"
    title="Present: large type, for a projector (T)"
    onclick={() => ui.present(true)}
  >
    <Icon name="present" />
  </button>
</header>

<style>
  header {
    gap: var(--s4);
    min-width: 0;
    white-space: nowrap;
  }
  h1 {
    font-size: 16px;
    font-weight: 700;
  }
  b {
    padding: 2px 10px;
    border-radius: 999px;
    color: var(--panel);
    background: var(--ink);
  }
  @media (max-width: 799px) {
    .desk {
      display: none;
    }
  }
</style>
