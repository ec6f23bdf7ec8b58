<!--
  Shows the server's verdict on the next run, the option to repeat commands, and the buttons that start the run or a
  suggested alternative, or discard the changes.
-->
<script lang="ts">
  import { fits } from '../run/commands'
  import { run } from '../run/run.svelte'
  import { opening } from '../state/open.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { SETUP_TITLES } from '../state/setupTitles'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import Warning from '../ui/Warning.svelte'
  import { plural } from '../util/format'
  import type { Draft } from './draft.svelte'
  import { hasEdits, isOfEarlierRun } from './keptDraft.svelte'
  import type { Starter } from './starter.svelte'

  let { draft, starter, ondiscard }: { draft: Draft; starter: Starter; ondiscard: () => void } = $props()

  const { preflight, refusal } = $derived(starter)
  const verdict = $derived(refusal?.verdict ?? preflight.verdict)
  const isStarting = $derived(opening.busy || preflight.start.waiting || starter.adding !== '')
  const protocol = $derived(draft.protocol.chosen)
  const keepsNetwork = $derived(!draft.fresh && !draft.network.isChanged)
  const repeatable = $derived(keepsNetwork ? run.events.filter((event) => fits(event, protocol)).length : 0)
  const leftOut = $derived(run.events.length - repeatable)
</script>

<div class="footer">
  <div class="remarks scroll">
    {#if verdict?.reason}
      <p class="reason" role="alert">
        <b>{refusal ? `${refusal.rival.title} cannot be compared here.` : 'Unavailable.'}</b>
        {verdict.reason}
      </p>
    {:else if verdict?.problem}
      <ErrorMessage problem={verdict.problem} />
    {/if}
    {#if starter.problem}
      <ErrorMessage problem={starter.problem} />
      <p class="mute">Your current run continues.</p>
    {/if}
    <div role="status">
      {#if hasEdits(draft) && isOfEarlierRun()}
        <p data-testid="earlier-changes">These changes are left over from an earlier run.</p>
      {/if}
      {#each verdict?.warning_details ?? [] as { text }, k (k)}<Warning {text} />{/each}
      {#if verdict?.notes.length}<p class="help">{verdict.notes.join(' ')}</p>{/if}
      {#if draft.incomplete && draft.incomplete !== ui.setup}
        {const section = $derived(draft.incomplete)}
        <p>
          {draft[section].lack} under
          <button type="button" class="link" onclick={() => (ui.setup = section)}>
            {SETUP_TITLES[section]}
          </button>.
        </p>
      {/if}
    </div>
  </div>
  <div class="end buttons">
    <div class="repeat">
      {#if repeatable && !verdict?.problem}
        <label class="check">
          <input type="checkbox" bind:checked={draft.repeats} />
          Repeat the same {protocol.services.length ? 'faults, subscriptions and publications' : 'faults'}
        </label>
      {/if}
      {#if leftOut && keepsNetwork}
        <p class="help">Left out: {plural(leftOut, 'action')} that {protocol.title} does not support.</p>
      {:else if leftOut}
        <p class="help">
          Another network starts without the faults, subscriptions and publications of this run.
        </p>
      {/if}
    </div>
    {#if refusal}
      <button type="button" class="outline" onclick={() => (starter.refusal = null)}>Do not compare</button>
    {:else if hasEdits(draft)}
      <button type="button" class="ghost" onclick={ondiscard}>Discard changes</button>
    {/if}
    {#if verdict?.way_out}
      <button
        type="button"
        class="solid"
        disabled={opening.busy}
        onclick={() => void starter.takeWayOut(verdict)}
      >
        {verdict.way_out.label}{refusal ? ', and compare' : ''}
      </button>
    {/if}
    {#if !refusal && !(verdict?.problem && verdict.way_out)}
      <button
        class={verdict?.way_out ? 'outline' : 'solid'}
        disabled={!draft.choice || opening.busy || Boolean(verdict?.problem)}
        aria-disabled={preflight.pending || isStarting || undefined}
      >
        {isStarting ? 'Starting…' : verdict?.way_out ? 'Start a new run anyway' : 'Start a new run'}
      </button>
    {/if}
  </div>
</div>

<style>
  .footer {
    grid-area: footer;
    padding: 13px 14px 13px 22px;
    border-top: 1px solid var(--line);
  }
  .remarks {
    max-height: 30dvh;
  }
  .remarks :global(:is([role='alert'], [role='status'] > *)),
  .remarks > .mute {
    margin-bottom: 8px;
  }
  .reason {
    border-left: 3px solid var(--ink);
    border-radius: 0 var(--r1) var(--r1) 0;
    padding: 7px 11px;
    background: var(--sunk);
  }
  .end {
    align-items: end;
    justify-content: end;
  }
  .repeat {
    flex: 1 1 260px;
    align-self: center;
  }
  .check {
    align-items: center;
  }
  input {
    flex: none;
    width: 16px;
    height: 16px;
    accent-color: var(--ink);
  }
  .end > button {
    height: auto;
    min-height: 36px;
    min-width: 128px;
    white-space: normal;
  }
  @media (max-width: 640px), (max-height: 499px) {
    .footer {
      padding: 8px 12px;
    }
  }
  @media (max-width: 640px) {
    .end > button {
      flex: 1 1 auto;
      min-height: 44px;
    }
    .repeat {
      flex-basis: 100%;
    }
  }
</style>
