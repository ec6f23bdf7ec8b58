<!-- Shows a question that has not run yet: its sentence, the offer to run it, and the full form or the JSON document. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { sweepPage } from '../../state/sweepPage.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { draft } from '../draft.svelte'
  import { saveDraft } from '../savedDraft'
  import DocumentText from './DocumentText.svelte'
  import DraftForm from './DraftForm.svelte'
  import DraftGoal from './DraftGoal.svelte'
  import FieldList from './FieldList.svelte'
  import RunOffer from './RunOffer.svelte'
  import Sentence from './Sentence.svelte'
  import UntunedNote from './UntunedNote.svelte'

  let { children }: { children?: Snippet } = $props()
  // A draft without an axis begins with the list of what can vary.
  if (!draft.axes.length) draft.unfolded ??= 'form'

  $effect(() => saveDraft(draft))

  async function run(): Promise<void> {
    const job = await draft.start()
    if (job) sweepPage.open(job.id, draft.fragment)
  }

  /** Characters that would hide or reorder the title of a copied sweep. */
  const CONTROLS = /(?!\s)\p{Cc}|[\u202a-\u202e\u2066-\u2069]/gu
</script>

{#snippet fold(pane: 'form' | 'json', title: string)}
  {const isOpen = $derived(draft.unfolded === pane)}
  <button class="ghost" aria-expanded={isOpen} onclick={() => (draft.unfolded = isOpen ? null : pane)}>
    <Icon name={isOpen ? 'minus' : 'plus'} small />{title}
  </button>
{/snippet}

<div class="zone draft scroll">
  <p class="mute">
    <!-- The button that opened this page is gone, so the way back takes the focus. -->
    <button class="link" {@attach (button) => button.focus()} onclick={() => (draft.editing = false)}>
      Show the ready questions
    </button>
    ·
    {#if draft.scenario.ofThisRun}New sweep from this run{:else}{draft.origin} ·
      <button class="link" onclick={() => draft.reset()}>start from this run instead</button>{/if}
  </p>
  <h1 class="aloud">New sweep</h1>
  <textarea
    class="page-title"
    rows="1"
    maxlength="200"
    aria-label="Title of the sweep"
    placeholder={draft.defaultTitle}
    bind:value={() => draft.name.replace(CONTROLS, '\ufffd'), (text) => (draft.name = text)}></textarea>
  <Sentence
    {draft}
    metric={draft.measured[0] ?? 'all_transmissions'}
    onmeasure={(name) => draft.lead(name)}
  />
  <DraftGoal {draft} />
  {#if draft.notes}<p class="help">{draft.notes}</p>{/if}
  {#if draft.metricNote}<p class="help">{draft.metricNote}</p>{/if}
  <UntunedNote document={draft.document} />
  {@render children?.()}
  <RunOffer {draft} onrun={() => void run()} />
  <div class="buttons folds">
    {@render fold('form', 'All settings')}
    {@render fold('json', 'Edit as JSON')}
  </div>
  {#if draft.unfolded === 'json'}
    <DocumentText />
  {:else if draft.unfolded === 'form'}
    <div class="form">
      <DraftForm {draft} onsubmit={() => void run()} />
      <FieldList {draft} />
    </div>
  {/if}
</div>

<style>
  .draft {
    position: relative;
    padding: clamp(20px, 5vh, 48px) max(24px, calc(50% - 500px)) 24px;
  }
  textarea {
    flex: none;
    margin: 0 -6px;
    padding: 2px 5px;
    border: 1px solid transparent;
    border-radius: var(--r1);
    background: none;
    resize: none;
    field-sizing: content;
  }
  textarea::placeholder {
    color: var(--ink);
    opacity: 1;
  }
  textarea:hover,
  textarea:focus {
    border-color: var(--line-2);
  }
  .folds {
    padding-top: 12px;
    border-top: 1px solid var(--line);
  }
  .form {
    display: grid;
    grid-template-columns: 300px minmax(0, 1fr);
    align-items: start;
    gap: 24px 48px;
  }
  @media (max-width: 800px) {
    .draft {
      padding: 16px;
    }
    .form {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
