<script lang="ts">
  import { onMount } from 'svelte'
  import { api } from '../wire/api'
  import { inPage } from '../wire/connection'
  import { count } from '../util/format'
  import { generatorsOf } from '../setup/network/generators'
  import { introduction } from '../state/introduction.svelte'
  import { media } from '../util/media.svelte'
  import { opening } from '../state/open.svelte'
  import { showPublishedPsvr } from '../state/demos'
  import { diversion } from '../wire/diversion.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import type { Schema } from '../wire/schema'
  import { sweepPage } from '../state/sweepPage.svelte'
  import { ui } from '../state/openPanels.svelte'
  import type { Setup } from '../state/openPanels.svelte'
  import Conditions from '../setup/Conditions.svelte'
  import { fitNames } from '../ui/fitNames'
  import Help from './Help.svelte'
  import Icon from '../ui/Icon.svelte'
  import PageInfo from '../stage/PageInfo.svelte'
  import Popover from '../ui/Popover.svelte'
  import Share from './Share.svelte'
  import WhenOpen from '../ui/WhenOpen.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'

  /** Describes generators and radios; empty until the server has answered. */
  let schema = $state.raw<Schema>({})
  /** Titles of the built-in networks by name. */
  let titles = $state.raw<Map<string, string>>(new Map())
  onMount(() => {
    api.networks().then(
      (entries) => (titles = new Map(entries.map((entry) => [entry.name, entry.title]))),
      () => undefined, // the picker says it
    )
    api.schema('scenario').then(
      (found) => (schema = found),
      () => undefined,
    )
  })
  const network = $derived.by(() => {
    if (run.scenario?.name?.startsWith('Exercise: ')) return run.scenario.name
    const topology = run.scenario?.topology
    const generated = generatorsOf(schema).find(({ kind }) => kind === topology?.kind)?.title
    return titles.get(topology?.name ?? '') ?? generated ?? run.scenario?.name
  })
  const params = $derived(run.scenario?.protocol.params ?? {})
  /** The first parameter with choices names the variant. Only a rule is named even if it is the default: "corrected rule". */
  const variant = $derived.by(() => {
    const choice = run.protocol?.params.find((p) => p.kind === 'choice')
    if (!choice) return ''
    const value = String(params[choice.name] ?? choice.default)
    if (choice.name === 'rule') return `${value} rule`
    return value === choice.default ? '' : `${choice.title.toLowerCase()}: ${value}`
  })
  const identical = $derived(run.state?.verified === true && !session.diverged)
  const different = $derived(run.state?.verified === false && !session.diverged)
  /** Beside the run itself. */
  const MOST_COMPARED = 3
  const open = (which: Setup) => ({
    get: () => ui.setup === which,
    set: (is: boolean) => (ui.setup = is ? which : ui.setup === which ? null : ui.setup),
  })
  const pick = {
    network: open('network'),
    protocol: open('protocol'),
    compare: open('compare'),
  }
</script>

{#snippet psvr(label: string, style: string)}
  <button
    class={style}
    title="PSVR as published: its SUB and PUB messages on the six nodes of the paper's Fig. 5"
    disabled={opening.busy}
    onclick={() => void showPublishedPsvr()}
  >
    {label}
  </button>
{/snippet}

<header class={['top', (!session.owner || opening.watched) && 'in-class']} {@attach fitNames}>
  <h1 class="aloud">Ringcast</h1>
  <div class={['brand', introduction.chapter === 'fault' && 'alone']}>
    <svg width="26" height="26" viewBox="0 0 26 26" fill="none" aria-hidden="true">
      <circle cx="13" cy="13" r="9.5" stroke="var(--ink)" stroke-width="2.4" />
      <path d="M17.8 4.8Q10 13 17.8 21.2" stroke="var(--pub)" stroke-width="2.4" />
      <circle cx="17.8" cy="4.8" r="3.4" fill="var(--ink)" />
      <circle cx="17.8" cy="21.2" r="3" fill="var(--panel)" stroke="var(--ink)" stroke-width="2.2" />
    </svg>
    <span class="name">Ringcast</span>
  </div>
  {#if introduction.chapter && !sweepPage.sweep}
    <span class="grow"></span>
    {@render psvr('See a small example', 'ghost')}
    <button class="ghost" onclick={() => introduction.end()}>Skip introduction</button>
    {#if introduction.shows('healing')}<Help />{/if}
  {:else}
    {#if !sweepPage.sweep?.id}
      <Popover
        label="Choose a network"
        bind:open={pick.network.get, pick.network.set}
        width={440}
        buttonClass="pick"
      >
        {#snippet button()}
          <span class="nm">{network || 'Network'}</span>
          {#if run.world.n && !media.compact}<small>
              {count(run.world.n - (run.world.removed?.size ?? 0))} nodes
            </small>{/if}
          <Icon name="chevron" small />
        {/snippet}
        {#await import('../setup/network/NetworkPicker.svelte') then { default: NetworkPicker }}
          <NetworkPicker onsweep={async (name) => (await import('../sweep/openExample')).openExample(name)} />
        {/await}
      </Popover>
      <Popover
        label="Choose a protocol and its parameters"
        bind:open={pick.protocol.get, pick.protocol.set}
        width={780}
        buttonClass="pick protocol"
      >
        {#snippet button()}
          <span class="nm">{run.protocol?.title ?? 'Protocol'}</span>
          {#if run.edited && run.protocol?.name === diversion.protocols()[0]?.name}<small>your code</small>
          {:else if variant && !media.narrow}<small>{variant}</small>{/if}
          <Icon name="chevron" small />
        {/snippet}
        {#await import('../setup/ProtocolPicker.svelte') then { default: ProtocolPicker }}
          <WhenOpen><ProtocolPicker /></WhenOpen>
        {/await}
      </Popover>
      {#if session.owner && run.welcomed && !sweepPage.sweep && ui.lesson === null && session.compared.length < MOST_COMPARED}
        <Popover
          label="Compare"
          bind:open={pick.compare.get, pick.compare.set}
          width={380}
          buttonClass="pick more"
        >
          {#snippet button()}<Icon name="plus" small />Compare{/snippet}
          {#await import('../compare/ComparePicker.svelte') then { default: ComparePicker }}
            <ComparePicker ondone={() => (ui.setup = null)} />
          {/await}
        </Popover>
      {/if}
      {#if ui.lesson === null || sweepPage.sweep}
        <Conditions {schema} />
      {/if}
    {/if}
    <span class="grow"></span>
    {#if run.welcomed && !session.owner && !sweepPage.sweep}
      {#if session.presenterMap.follows}
        <span class="watching"><Icon name="eye" /><span class="wide">You are watching</span></span>
      {:else}
        <button
          class="ghost"
          aria-label="Follow the presenter"
          title="Show the same part of the map as the presenter"
          onclick={() => session.presenterMap.follow(true)}
        >
          <Icon name="eye" /><span class="wide">Follow the presenter</span>
        </button>
      {/if}
      <button class="outline" disabled={opening.busy} onclick={() => void opening.copyRun()}>
        Make my own copy
      </button>
    {:else if opening.watched && run.welcomed && !sweepPage.sweep}
      {const watched = $derived(opening.watched)}
      <button class="outline" onclick={() => location.assign(watched)}>Back to watching</button>
    {/if}
    {#if identical}
      <span
        class="ok"
        title="The same messages at the same times: digest {session.expected}"
        data-testid="identical"
      >
        <GlyphIcon name="ok" size={14} /><span class="desk">Replayed identically</span>
      </span>
      <span class="sep desk"></span>
    {:else if different}
      <span class="differs" title="Expected digest {session.expected}" data-testid="different">
        <GlyphIcon name="bad" size={14} /><span class="wide">Differs from the shared run</span>
      </span>
    {/if}
    {#if session.compared.length && session.owner && !sweepPage.sweep}
      <button
        class="ghost"
        aria-label="End comparison"
        title="End comparison"
        onclick={() => void session.compare([])}
      >
        <Icon name="close" /><span class="wide">End comparison</span>
      </button>
    {/if}
    {#if sweepPage.sweep}
      <button class="ghost" aria-label="Back to the run" onclick={() => sweepPage.leave()}>
        <Icon name="undo" /><span>Back<span class="desk">{' '}to the run</span></span>
      </button>
    {/if}
    {#if session.owner && !opening.watched && !sweepPage.sweep && ui.lesson === null && !session.compared.length}
      {@render psvr('See PSVR', 'ghost wide')}
    {/if}
    {#if !sweepPage.sweep}<button
        class="ghost desk sweep"
        aria-label="Code"
        aria-pressed={ui.source !== null}
        title="Code: read and change the rules of the protocol (V)"
        onclick={() => ui.toggleSource()}
      >
        <Icon name="code" />{#if !media.narrow && !session.compared.length}Code{/if}
      </button>{/if}
    {#if !sweepPage.sweep}<button
        class="ghost desk sweep"
        aria-pressed={ui.lesson !== null}
        title="Lessons: learn how it works, step by step"
        onclick={() => (ui.lesson = ui.lesson === null ? 'all' : null)}
      >
        <Icon name="book" />Lessons
      </button>{/if}
    {#if inPage}
      <div class="wide">
        <Popover label="About this page" align="right" width={400}>
          {#snippet button()}Runs in this page{/snippet}
          <PageInfo />
        </Popover>
      </div>
    {:else}
      <button
        class="ghost desk sweep"
        aria-pressed={sweepPage.sweep !== null}
        disabled={run.edited && !sweepPage.sweep}
        title={run.edited
          ? 'Edited code runs in this browser only. To sweep it, download it and start the server with --plugin'
          : 'Repeat this run with other settings (W)'}
        onclick={() => (sweepPage.sweep && !sweepPage.sweep.id ? sweepPage.leave() : sweepPage.open(null))}
      >
        <Icon name="sweep" />Sweep
      </button>
    {/if}
    {#if !sweepPage.sweep}<button
        class="icon desk"
        aria-label="Present"
        title="Present: large type, for a projector (T)"
        onclick={() => ui.present(true)}
      >
        <Icon name="present" />
      </button>{/if}
    <Help />
    {#if !sweepPage.sweep}<Share />{/if}
  {/if}
</header>

<style>
  .top {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: 0 var(--s4);
    background: var(--panel);
    border-bottom: 1px solid var(--line);
    position: relative;
    z-index: 8;
  }
  .brand {
    margin-right: var(--s2);
    flex: none;
    display: flex;
    align-items: center;
    gap: 9px;
    font-weight: 700;
    font-size: 16px;
    letter-spacing: -0.015em;
  }
  .top :global(.pick) {
    display: flex;
    align-items: center;
    gap: 7px;
    height: 34px;
    padding: 0 10px;
    font-weight: 600;
    white-space: nowrap;
    max-width: 100%;
  }
  /* Long names give way to the buttons. */
  .top > :global(.popover:has(> .pick .nm)) {
    flex: 0 1 auto;
    min-width: 0;
    max-width: 340px;
  }
  .top > :global(.popover:has(> .pick:is(.protocol, .more) .nm)) {
    min-width: min-content;
  }
  /* Secondary text gives way before a name wraps. */
  .top:global(:not([data-crowded='0'])) .brand:not(.alone) .name,
  .top:global(:not([data-crowded='0']) .pick.more small),
  .top:global([data-crowded='2'] .pick.protocol small) {
    display: none;
  }
  .top :global(.pick small) {
    font-size: var(--t0);
    font-weight: 400;
    color: var(--ink-3);
  }
  .top :global(.pick:hover),
  .top :global(.pick[aria-expanded='true']) {
    background: var(--sunk);
  }
  .top :global(.pick .ic) {
    color: var(--ink-3);
  }
  .top :global(.nm) {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    white-space: normal;
    line-height: 1.15;
    text-align: left;
  }
  .ok,
  .differs,
  .watching {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    font-size: var(--t0);
    font-weight: 500;
    white-space: nowrap;
  }
  .ok {
    color: var(--legit);
  }
  .differs {
    color: var(--wrong-ink);
  }
  .sweep[aria-pressed='true'] {
    background: var(--sunk);
    color: var(--ink);
  }
  .watching {
    color: var(--sub);
  }
  @media (max-width: 1599px) {
    .ok .desk {
      display: none;
    }
  }
  @media (max-width: 1320px), (max-height: 499px) {
    .brand:not(.alone) .name {
      display: none;
    }
  }
  @media (max-width: 1099px), (max-height: 499px) {
    .top {
      gap: 2px;
    }
    .wide,
    .top :global(.pick.more small) {
      display: none;
    }
  }
  @media (max-width: 799px) {
    .desk {
      display: none;
    }
  }
  @media (max-width: 640px), (max-height: 499px) {
    .top {
      padding: 0 6px;
    }
    .brand {
      margin: 0 0 0 8px;
    }
    /* Help needs its room. */
    .name,
    .brand:not(.alone) {
      display: none;
    }
    .desk {
      display: none;
    }
    .top :global(.pick) {
      padding: 0 7px;
    }
    /* Chosen from the last tab. */
    .top :global(.pick.more) {
      display: none;
    }
  }
  /* The way to a copy and back needs the room. The tab More has these choices. */
  @media (max-width: 640px) {
    .in-class :global(.pick) {
      display: none;
    }
    .in-class .outline {
      margin-inline: 8px;
    }
  }
</style>
