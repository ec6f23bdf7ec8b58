<!-- Lays out the set-up panel: the sections with their values, the open section, and the footer that starts the run. -->
<script lang="ts">
  import { onMount, tick, untrack } from 'svelte'
  import { run } from '../run/run.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { SETUP_TITLES } from '../state/setupTitles'
  import { submit } from '../util/forms'
  import { SECTIONS, type Draft } from './draft.svelte'
  import MobilitySection from './mobility/MobilitySection.svelte'
  import NetworkSection from './network/NetworkSection.svelte'
  import ProtocolSection from './protocol/ProtocolSection.svelte'
  import RadioSection from './radio/RadioSection.svelte'
  import SeedSection from './SeedSection.svelte'
  import SetupFooter from './SetupFooter.svelte'
  import { Starter } from './starter.svelte'
  import { valuesOfSections } from './summary'
  import TrafficSection from './traffic/TrafficSection.svelte'

  let { draft: given, ondiscard }: { draft: Draft; ondiscard: () => void } = $props()

  const draft = untrack(() => given)
  const starter = new Starter(draft)
  draft.network.watch()
  draft.network.watchReach(draft.radio)
  draft.protocol.watch()
  draft.mobility.watch()
  const values = $derived(valuesOfSections(draft))
  let sections = $state.raw<HTMLElement>()

  $effect.pre(() => {
    const asked = ui.askedTimers
    if (!asked) return
    ui.askedTimers = null
    untrack(() => {
      draft.protocol.visit(asked.rival?.protocol ?? run.protocol?.name, asked.rival?.params)
      draft.protocol.timers = asked
    })
    ui.advisedField = `param-${asked.names[0]}`
  })
  onMount(() => sections?.querySelector<HTMLElement>('[aria-pressed=true]')?.focus())
  $effect(() => {
    const id = ui.advisedField
    // The draft may have another protocol than the run that the advice is about.
    if (id?.startsWith('param-'))
      untrack(() => draft.protocol.timers || draft.protocol.visit(run.protocol?.name))
    if (id) void tick().then(() => reveal(id))
  })

  /** Unfolds, shows and focuses the input that a warning or the chart of a repair has named. */
  function reveal(id: string): void {
    ui.advisedField = null
    const input = document.getElementById(id)
    for (let fold = input?.closest('details'); fold; fold = fold.parentElement?.closest('details'))
      fold.open = true
    const group = input?.closest('.timers')
    if (group) group.scrollIntoView({ block: 'start' })
    else input?.scrollIntoView({ block: 'center' })
    input?.focus({ preventScroll: true })
  }
</script>

<form novalidate onsubmit={submit(() => starter.start())}>
  <div class="sections scroll" role="group" aria-label="Sections" bind:this={sections}>
    {#each SECTIONS as section (section)}
      <button type="button" aria-pressed={ui.setup === section} onclick={() => (ui.setup = section)}>
        <span class="title help">
          {SETUP_TITLES[section]}<span class="aloud">:</span>
          {#if draft[section].isChanged}<span class="changed">changed</span>{/if}
        </span>
        <b>{values[section]}</b>
      </button>
    {/each}
  </div>
  {#if ui.setup === 'network'}<NetworkSection {draft} preflight={starter.preflight} />
  {:else if ui.setup === 'protocol'}<ProtocolSection {draft} {starter} />
  {:else if ui.setup === 'radio'}<RadioSection {draft} {starter} />
  {:else if ui.setup === 'traffic'}<TrafficSection {draft} />
  {:else if ui.setup === 'mobility'}<MobilitySection {draft} />
  {:else if ui.setup === 'seed'}<SeedSection {draft} />{/if}
  <SetupFooter {draft} {starter} {ondiscard} />
</form>

<style>
  form {
    height: 100%;
    display: grid;
    grid-template:
      'sections list details' minmax(0, 1fr)
      'footer footer footer' auto / minmax(0, 21fr) minmax(0, 31fr) minmax(0, 48fr);
  }
  .sections {
    grid-area: sections;
    padding: 10px;
    border-right: 1px solid var(--line);
  }
  button {
    position: relative;
    display: block;
    width: 100%;
    padding: 7px 12px;
    text-align: left;
    overflow-wrap: anywhere;
  }
  button:hover,
  [aria-pressed='true'] {
    background: var(--sunk);
  }
  .title {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
  }
  .changed {
    color: var(--sub);
  }
  b {
    font-size: 14px;
    font-weight: 600;
  }
  @media (max-height: 499px) {
    .sections {
      padding: 4px;
    }
    button {
      padding-block: 2px;
    }
  }
  @media (max-width: 640px) {
    form {
      grid-template:
        'sections' auto
        'list' fit-content(30%)
        'details' minmax(0, 1fr)
        'footer' auto / minmax(0, 1fr);
    }
    /* The list leaves room for a warning, and for the count of links, which turns into a warning during typing. */
    form:has(:global(:is(.caution, .direct-links))) {
      grid-template-rows: auto fit-content(96px) minmax(0, 1fr) auto;
    }
    .sections {
      display: grid;
      grid-template-columns: repeat(3, minmax(0, 1fr));
      padding: 6px;
      border-right: 0;
      border-bottom: 1px solid var(--line);
    }
    button {
      display: grid;
      align-content: start;
      padding: 6px;
    }
    b {
      font-size: var(--t1);
      line-height: 1.25;
    }
    .changed {
      font-size: var(--t-1);
      align-self: center;
    }
  }
</style>
