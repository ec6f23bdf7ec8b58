<!-- Shows the page for a new sweep: the ready questions or the full form, and the earlier sweeps. -->
<script lang="ts">
  import { tick } from 'svelte'
  import { sweepPage } from '../../state/sweepPage.svelte'
  import Icon from '../../ui/Icon.svelte'
  import Warning from '../../ui/Warning.svelte'
  import { plural } from '../../util/format'
  import { asProblem } from '../../wire/api'
  import type { SweepAvailability } from '../../wire/messages.gen'
  import { sweepsApi } from '../api'
  import { draft } from '../draft.svelte'
  import { sweepKey } from '../key.svelte'
  import { writeNetwork } from '../writtenNetwork.svelte'
  import DraftForm from './DraftForm.svelte'
  import FieldList from './FieldList.svelte'
  import PreparedSweeps from './PreparedSweeps.svelte'
  import Questions from './Questions.svelte'
  import SavedSweeps from './SavedSweeps.svelte'

  let availability = $state.raw<SweepAvailability | null>(null)
  let switcher = $state<HTMLElement>()

  void draft.load()
  // Without an answer, the click on a question reports what is wrong.
  sweepsApi.availability().then(
    (answer) => (availability = answer),
    () => null,
  )
  sweepPage.title = 'New sweep'
  $effect(() => {
    const { source, lacksNetwork } = draft.scenario
    if (draft.editing && source && lacksNetwork)
      writeNetwork(source).catch((error: unknown) => (draft.problem = asProblem(error)))
  })
  $effect(() => {
    if (draft.editing && draft.document && draft.ready) return draft.requestEstimate(draft.document)
    return undefined
  })
  // A history entry that was left with the form unfolded shows the form again.
  if (sweepPage.chart === 'form') draft.editing = true
  $effect(() => {
    if (sweepPage.sweep?.id === null) sweepPage.chart = draft.editing ? 'form' : ''
  })
  // The Sweep button always opens the questions. The draft stays in the folded form.
  $effect(() => () => (draft.editing = false))
  // The button that opened or folded the form is gone, so the button for the way back takes the focus.
  let wasEditing = draft.editing
  $effect(() => {
    if (draft.editing === wasEditing) return
    wasEditing = draft.editing
    void tick().then(() => switcher?.focus())
  })
</script>

{#snippet keyNotice()}
  {#if availability?.needs_key && !availability.refusal && !sweepKey.known}
    <Warning
      text="Sweeps on this server need a key from its operator. You will be asked for it when you start a sweep."
    />
  {/if}
{/snippet}

{#if draft.editing}
  <div class="zone side scroll"><DraftForm /></div>
  <div class="zone scroll">
    <button class="link back" bind:this={switcher} onclick={() => (draft.editing = false)}>
      Show the ready questions
    </button>
    {@render keyNotice()}
    <FieldList />
  </div>
{:else}
  <div class="zone asking scroll">
    <header>
      <h1 class="page-title">What do you want to know?</h1>
      <p class="lead">
        A sweep simulates many variations of this run and draws a chart. Click a question to start it.
      </p>
    </header>
    {#if availability?.refusal ?? availability?.warning}
      <Warning text={availability.refusal ?? availability.warning ?? ''} />
    {/if}
    {@render keyNotice()}
    <Questions refused={Boolean(availability?.refusal)} />
    <button class="fold" bind:this={switcher} onclick={() => (draft.editing = true)}>
      <Icon name="plus" small />
      <b>Set up your own sweep</b>
      <span class="mute">
        {#if draft.fields.length}{plural(draft.fields.length, 'parameter')} can vary{/if}
      </span>
    </button>
    <PreparedSweeps />
  </div>
{/if}
<div class="zone side scroll"><SavedSweeps /></div>

<style>
  .asking {
    grid-column: span 2;
    padding: clamp(20px, 5vh, 48px) max(20px, calc(50% - 380px)) 24px;
  }
  .fold {
    flex: none;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 10px;
    padding: 12px 16px;
    border: 1px solid var(--line);
    border-radius: var(--r2);
    text-align: left;
  }
  .fold:hover {
    background: var(--sunk);
  }
  .fold b {
    font-weight: 600;
  }
  .back {
    align-self: start;
  }
  @media (max-width: 900px) {
    .asking {
      padding: 16px;
    }
  }
</style>
