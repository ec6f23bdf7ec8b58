<!-- Shows the header: the three views, the sentence that opens the set-up panel, and the actions on the run. -->
<script lang="ts">
  import { session } from '../run/session.svelte'
  import SetupButton from '../setup/SetupButton.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import { introduction } from '../state/introduction.svelte'
  import { opening } from '../state/open.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { sweepPage } from '../state/sweepPage.svelte'
  import { currentView, showView, VIEWS } from '../state/views'
  import { fitNames } from '../ui/fitNames'
  import Icon from '../ui/Icon.svelte'
  import Popover from '../ui/Popover.svelte'
  import { inPage } from '../wire/connection'
  import RunStatus from './RunStatus.svelte'
  import Share from './Share.svelte'

  const introduces = $derived(introduction.chapter !== null && !sweepPage.sweep)
  /** A lesson's step shows only what it talks about. */
  const isPlain = $derived(ui.parts !== null)
  let isMenuOpen = $state(false)
</script>

<header
  class={['top top-bar', introduces && 'introduces', (!session.owner || opening.watched) && 'in-class']}
  {@attach fitNames}
>
  <h1 class="aloud">Ringcast</h1>
  <div class="brand">
    <svg width="26" height="26" viewBox="0 0 26 26" fill="none" aria-hidden="true">
      <circle cx="13" cy="13" r="9.5" stroke="var(--ink)" stroke-width="2.4" />
      <path d="M17.8 4.8Q10 13 17.8 21.2" stroke="var(--pub)" stroke-width="2.4" />
      <circle cx="17.8" cy="4.8" r="3.4" fill="var(--ink)" />
      <circle cx="17.8" cy="21.2" r="3" fill="var(--panel)" stroke="var(--ink)" stroke-width="2.2" />
    </svg>
    <span class="name">Ringcast</span>
  </div>
  {#if introduces}
    <span class="grow"></span>
    <button class="ghost" onclick={() => showView('Learn')}>Learn</button>
    <button class="ghost" onclick={() => introduction.end()}>Skip introduction</button>
  {:else}
    <div class="menu">
      <Popover label="Menu" bind:open={isMenuOpen} buttonClass="icon" buttonLabel="Menu">
        {#snippet button()}<Icon name="menu" />{/snippet}
        <Lazy part={() => import('./Menu.svelte')} onchosen={() => (isMenuOpen = false)} />
      </Popover>
    </div>
    <!-- They are links, because they lead to other views and leave entries in the browser's history. -->
    <nav class="desk" aria-label="Views">
      {#each VIEWS as view (view)}
        <button role="link" aria-current={view === currentView() && 'page'} onclick={() => showView(view)}>
          {view}
        </button>
      {/each}
    </nav>
    {#if !sweepPage.sweep?.id && (sweepPage.sweep || ui.lesson !== 'all') && (!isPlain || ui.setup)}<SetupButton
      />{/if}
    <span class="grow"></span>
    {#if sweepPage.sweep}
      <button class="ghost" aria-label="Back to the run" onclick={() => sweepPage.leave()}>
        <Icon name="undo" /><span>Back<span class="desk">{' '}to the run</span></span>
      </button>
    {:else if !isPlain || !session.owner || opening.watched}<RunStatus />{/if}
    <!-- A step with the story line is about faults, and a touch screen has no key for the palette. -->
    {#if ui.shows('story')}
      <button
        class="ghost search"
        aria-label="Actions and search"
        aria-haspopup="dialog"
        aria-keyshortcuts="/"
        title="Actions and search (/)"
        onclick={() => (ui.palette = true)}
      >
        <Icon name="search" /><span class="words">Actions and search</span><kbd
          class="words"
          aria-hidden="true"
        >
          /
        </kbd>
      </button>
    {/if}
    {#if !sweepPage.sweep && ui.lesson !== 'all'}
      <button
        class="ghost desk"
        aria-label="Present"
        title="Present: large type, for a projector (T)"
        onclick={() => ui.present(true)}
      >
        <Icon name="present" /><span class="words">Present</span>
      </button>
    {/if}
    {#if inPage && !isPlain}
      <div class="desk">
        <Popover label="About this page" align="right" width={400} buttonClass="outline">
          {#snippet button()}Runs in this page{/snippet}
          <Lazy part={() => import('../stage/PageInfo.svelte')} />
        </Popover>
      </div>
    {:else if !isPlain}
      <button
        class="outline desk"
        aria-label="Sweep on Spark"
        aria-pressed={sweepPage.sweep !== null}
        title="Repeat this run with other settings (W)"
        onclick={() => (sweepPage.sweep && !sweepPage.sweep.id ? sweepPage.leave() : sweepPage.open(null))}
      >
        <Icon name="sweep" /><span>Sweep<span class="spark">{' '}on Spark</span></span>
      </button>
    {/if}
    {#if !sweepPage.sweep}<Share />{/if}
  {/if}
</header>

<style>
  .top {
    gap: var(--s2);
    position: relative;
    z-index: 8;
  }
  /* The panels of the header lie above everything on the stage. */
  .top:has(:global([aria-expanded='true'])) {
    z-index: 25;
  }
  .brand {
    margin-right: var(--s4);
    flex: none;
    display: flex;
    align-items: center;
    gap: 7px;
    font-weight: 700;
    font-size: 16px;
    letter-spacing: -0.015em;
  }
  nav {
    align-self: stretch;
    display: flex;
    margin: 0 var(--s4) -1px 0;
  }
  nav button {
    width: 62px;
    border-radius: 0;
    color: var(--ink-2);
    font-size: 14px;
    font-weight: 500;
    outline-offset: -4px;
  }
  nav button:hover {
    color: var(--ink);
  }
  [aria-current='page'] {
    color: var(--ink);
    font-weight: 650;
    background: linear-gradient(var(--ink) 0 0) bottom / 52px 2px no-repeat;
  }
  .top > :global(:is(.outline, .desk)),
  .desk > :global(.popover > .outline) {
    flex: none;
  }
  .top > :global(.outline),
  .desk > :global(.popover > .outline) {
    height: 34px;
    font-weight: 600;
  }
  [aria-pressed='true'] {
    background: var(--sunk);
  }
  kbd {
    width: 18px;
    margin-left: 2px;
    border: 1px solid var(--line-2);
    border-radius: 4px;
    font: 11px/16px var(--sans);
  }
  .menu {
    display: none;
  }
  /* Secondary text gives way before the sentence wraps: see ui/fitNames.ts. */
  .top:global(:not([data-crowded='0']) .words),
  .top:global(:is([data-crowded='2'], [data-crowded='3'])) :is(.name, .spark) {
    display: none;
  }
  .top:global(:not([data-crowded='0'])) :is(.brand, nav) {
    margin-right: 2px;
  }
  .top:global(:not([data-crowded='0']) > .ghost) {
    padding: 0 9px;
  }
  @media (max-width: 799px) {
    .top {
      gap: 2px;
      padding: 0 2px;
    }
    .introduces {
      padding-left: 12px;
    }
    .menu {
      display: block;
    }
    .desk,
    .name,
    .top :global(.words),
    .top:not(.introduces) .brand {
      display: none;
    }
    .search,
    .menu :global(.icon) {
      flex: none;
      width: 44px;
      height: 44px;
    }
  }
  @media (min-width: 641px) and (max-width: 799px) {
    .top {
      padding-right: 10px;
    }
  }
  /* The buttons that lead to a copy and back need the room. The menu leads to the set-up panel. */
  @media (max-width: 640px) {
    .in-class :global(.pick) {
      display: none;
    }
  }
</style>
