<!--
  Chooses what the row below the pictures shows: the most urgent hint, notice or question, the sheet of the selection, or
  else its children.
-->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { untrack } from 'svelte'
  import { comparison } from '../state/comparison.svelte'
  import { embedding } from '../util/embedding'
  import { introduction } from '../state/introduction.svelte'
  import { notices } from '../state/notices.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { isCounterexample } from '../run/counterexample'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import Icon from '../ui/Icon.svelte'
  import Introduction from './Introduction.svelte'
  import NobodyListens from './NobodyListens.svelte'
  import SharedMoment from '../share/SharedMoment.svelte'

  /** `sheet`: the selection, if it is shown here. */
  let { sheet, children }: { sheet: Snippet | null; children: Snippet } = $props()

  /** Notices up to this id are older than the selection, and wait until its sheet is closed. */
  const beforeSelection = $derived(
    sheet && comparison.inspected.selection ? untrack(() => notices.list.at(-1)?.id ?? 0) : 0,
  )
  const notice = $derived(notices.list.findLast(({ id }) => id > beforeSelection))
</script>

<div class="advice" role="status" aria-live="polite">
  {#if ui.placing}
    <p class="message dark">
      <span>
        {#if ui.placing.do === 'attach'}
          Click the new router of <b>{run.world.names[ui.placing.node ?? -1]}</b>.
        {:else if ui.placing.do === 'add-link'}
          Click the node to link with <b>{run.world.names[ui.placing.node ?? -1]}</b>.
        {:else if ui.placing.node !== null}
          Click where <b>{run.world.names[ui.placing.node]}</b> should go.
        {:else}
          Click where the new node should be. It is linked to
          {run.world.z ? 'all nodes in range' : 'the three nodes nearest to it'}.
        {/if}
      </span>
      <button class="link" onclick={() => (ui.placing = null)}>Cancel</button>
    </p>
  {:else if notice}
    <div class={['message', notice.describes && 'whole']} data-testid="notice">
      <div class="text">
        <b>{notice.title}{notice.text && !/[.!?…:]$/.test(notice.title) ? '.' : ''}</b>
        {notice.text}
        {#if notice.problem}<ErrorMessage problem={notice.problem} />{/if}
      </div>
      {#if notice.action}
        {const { label, run } = $derived(notice.action)}
        <button
          class="outline"
          onclick={() => {
            // Once the notice is dismissed, `run` can no longer be derived from it.
            const act = run
            notices.dismiss(notice.id)
            act()
          }}
        >
          {label}
        </button>
      {/if}
      <button class="icon" aria-label="Dismiss" onclick={() => notices.dismiss(notice.id)}>
        <Icon name="close" small />
      </button>
    </div>
  {/if}
</div>
{#if !ui.placing && !notice}
  {#if introduction.chapter}<Introduction />
  {:else if sheet}{@render sheet()}
  {:else if session.moment && !isCounterexample(run.scenario) && (!embedding || session.moment.question)}<SharedMoment
    />
  {:else}
    {#if ui.lesson === null}<NobodyListens />{/if}
    {@render children()}
  {/if}
{/if}

<style>
  .advice {
    display: contents;
  }
</style>
