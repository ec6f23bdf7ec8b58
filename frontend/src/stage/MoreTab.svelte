<!-- On phones: the menu of what the top bar has on larger screens. -->
<script lang="ts">
  import RunChoice from '../ui/RunChoice.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { sweepPage } from '../state/sweepPage.svelte'
  import { theme } from '../util/theme.svelte'
  import { inPage } from '../wire/connection'
  import { ui } from '../state/openPanels.svelte'
  import type { Setup } from '../state/openPanels.svelte'
  import { undo, undoes } from '../state/timeActions'
  import { showPublishedPsvr } from '../state/demos'
  import Icon from '../ui/Icon.svelte'
  import MessageCounts from '../inspector/MessageCounts.svelte'
  import Symbols from './Symbols.svelte'

  function learn(): void {
    ui.tab = 'run'
    ui.lesson = 'all'
  }

  function show(setup: Setup): void {
    ui.tab = 'run'
    ui.setup = setup
  }
</script>

<div class="more scroll">
  {#if session.compared.length}
    {#await import('../compare/Figures.svelte') then { default: Figures }}<Figures />{/await}
  {/if}
  <div class="list">
    {#if !run.real}
      <button class="item" onclick={learn}><Icon name="book" />Lessons</button>
      <button class="item" onclick={() => show('network')}><Icon name="net" />Choose a network</button>
      <button class="item" onclick={() => show('protocol')}>
        <Icon name="list" />Protocol and parameters
      </button>
      <button class="item" onclick={() => void showPublishedPsvr()}>
        <Icon name="play" />See PSVR as published
      </button>
      {#if session.owner}<button class="item" onclick={() => show('compare')}>
          <Icon name="plus" />Compare with another protocol
        </button>{/if}
      <button class="item" onclick={() => show('radio')}><Icon name="radio" />Radio</button>
      {#if run.offers('publish')}<button class="item" onclick={() => show('traffic')}>
          <Icon name="traffic" />Automatic traffic
        </button>{/if}
      <button class="item" onclick={() => show('mobility')}><Icon name="move" />Movement of the nodes</button>
      {#if !inPage && !run.edited}
        <button class="item" onclick={() => sweepPage.open(null)}>
          <Icon name="sweep" />Sweep: repeat with other settings
        </button>
      {/if}
      <button class="item" onclick={() => (ui.share = true)}><Icon name="share" />Share this moment</button>
      {#if session.owner}
        <button class="item" disabled={undoes() === null} onclick={() => void undo()}>
          <Icon name="undo" />{undoes() === 'run' ? 'Back to the previous run' : 'Undo the latest action'}
        </button>
      {/if}
    {/if}
    <button class="item" onclick={() => theme.toggle()}>
      <Icon name={theme.name === 'dark' ? 'sun' : 'moon'} />{theme.name === 'dark' ? 'Light' : 'Dark'} theme
    </button>
  </div>
  <RunChoice />
  <MessageCounts />
  <section><Symbols /></section>
</div>

<style>
  .more {
    --around: 12px 16px 0;
    position: absolute;
    inset: 0;
    z-index: 9;
    background: var(--panel);
  }
  .list {
    padding: 8px 16px;
    border-bottom: 1px solid var(--line);
  }
  .item {
    display: flex;
    gap: 14px;
    align-items: center;
    width: 100%;
    height: 46px;
    font-size: var(--t2);
    text-align: left;
  }
  .more :global(section) {
    padding: 12px 16px;
    border-bottom: 1px solid var(--line);
  }
</style>
