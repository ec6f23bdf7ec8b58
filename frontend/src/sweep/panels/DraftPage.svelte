<!-- Shows the page for a new sweep: the cards of the start page, or a question that is ready to run. -->
<script lang="ts" module>
  /** Whether the form has been shown since the web UI was loaded, so that the draft is newer than the saved draft. */
  let isVisited = false
</script>

<script lang="ts">
  import './start.css'
  import { untrack } from 'svelte'
  import { run } from '../../run/run.svelte'
  import { editor } from '../../state/editor'
  import { opening } from '../../state/open.svelte'
  import { tick } from 'svelte'
  import { sweepPage } from '../../state/sweepPage.svelte'
  import Warning from '../../ui/Warning.svelte'
  import { diversion } from '../../wire/diversion.svelte'
  import type { SweepAvailability } from '../../wire/messages.gen'
  import { sweepsApi } from '../api'
  import { draft } from '../draft.svelte'
  import { EarlierSweeps } from '../earlierSweeps.svelte'
  import { sweepKey } from '../key.svelte'
  import { restoreDraft } from '../savedDraft'
  import DraftQuestion from './DraftQuestion.svelte'
  import PreparedSweeps from './PreparedSweeps.svelte'
  import Questions from './Questions.svelte'
  import ReadyMaps from './ReadyMaps.svelte'
  import SavedSweeps from './SavedSweeps.svelte'

  /** The least width of an earlier sweep's card with its gap, px. */
  const CARD = 240

  const earlier = new EarlierSweeps()
  let availability = $state.raw<SweepAvailability | null>(null)
  let page = $state<HTMLElement>()
  let width = $state(innerWidth)
  const columns = $derived(Math.max(1, Math.min(5, Math.floor((width - 32) / CARD))))
  const refused = $derived(Boolean(availability?.refusal))
  const code = editor.draft
  /** The editor has changes to the code of this run, which the run does not execute. */
  const omitsEdit = $derived(
    code?.changed &&
      (run.edited
        ? diversion.code()?.text !== code.text
        : [code.protocol, code.origin].includes(run.protocol?.name ?? '')),
  )

  $effect(() => {
    if (draft.editing && draft.scenario.ofThisRun) untrack(() => opening.openPostponed())
  })

  void draft.load()
  void earlier.load()
  // Without an answer, the click on a question reports what is wrong.
  sweepsApi.availability().then(
    (answer) => (availability = answer),
    () => null,
  )
  sweepPage.title = 'New sweep'
  // A history entry that was left with the form unfolded shows the form again.
  if (sweepPage.chart === 'form') {
    if (!isVisited) restoreDraft(draft)
    draft.editing = true
  }
  $effect(() => void (isVisited ||= draft.editing))
  // The server would not run the edited code, so the form cannot ask about it.
  $effect.pre(() => {
    if (draft.editing && run.edited && draft.scenario.ofThisRun) draft.editing = false
  })
  $effect(() => {
    if (sweepPage.sweep?.id === null) sweepPage.chart = draft.editing ? 'form' : ''
  })
  // The Sweep button always opens the questions. The draft stays in the folded form.
  $effect(() => () => (draft.editing = false))
  // The button for the way back is gone, so the start page takes the focus.
  let wasEditing = draft.editing
  $effect(() => {
    if (wasEditing && !draft.editing) void tick().then(() => page?.focus())
    wasEditing = draft.editing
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
  <DraftQuestion>{@render keyNotice()}</DraftQuestion>
{:else}
  <div class="sweep-start scroll" tabindex="-1" bind:this={page} bind:offsetWidth={width}>
    <h1 class="aloud">New sweep</h1>
    {#if availability?.refusal ?? availability?.warning}
      <Warning text={availability.refusal ?? availability.warning ?? ''} />
    {/if}
    {@render keyNotice()}
    {#if omitsEdit}
      <Warning
        text="Your latest edit has not run yet, so these sweeps leave it out. To include it, press Run in Code first."
      />
    {/if}
    <ReadyMaps {refused} />
    <Questions {refused} jobs={earlier.jobs} />
    <PreparedSweeps {refused} />
    <SavedSweeps {earlier} {columns} />
  </div>
{/if}

<style>
  .sweep-start {
    --gap: clamp(10px, 1.1vw, 20px);
    position: relative;
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    grid-auto-rows: max-content;
    align-items: start;
    gap: 24px var(--gap);
    padding: 20px max(clamp(12px, 2.2vw, 32px), 50% - 930px);
    background: var(--paper);
    font-size: clamp(13px, 0.95vw, 17px);
    outline: none;
  }
  .sweep-start > :global(*) {
    grid-column: 1 / -1;
  }
  @media (min-width: 901px) {
    .sweep-start > :global(.two-thirds) {
      grid-column: span 2;
    }
    .sweep-start > :global(.third) {
      grid-column: span 1;
    }
  }
  .sweep-start :global(.cards) {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    column-gap: var(--gap);
  }
</style>
