<!-- The verdict on a form's choice, and the button that starts the run or takes the way out. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { opening } from '../state/open.svelte'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import Warning from '../ui/Warning.svelte'
  import type { Preflight, Verdict } from './preflight.svelte'

  interface Props {
    preflight: Preflight
    label: string
    disabled: boolean
    onwayout: (verdict: Verdict) => void
    /** Further buttons beside the first. */
    children?: Snippet
  }
  let { preflight, label, disabled, onwayout, children }: Props = $props()

  const verdict = $derived(preflight.verdict)
  const waiting = $derived(preflight.start.waiting)
</script>

{#if verdict?.reason}
  <p class="reason" role="alert"><b>Unavailable.</b> {verdict.reason}</p>
{:else if verdict?.problem}
  <ErrorMessage problem={verdict.problem} />
{/if}
<div class="remarks" role="status">
  {#each verdict?.warnings ?? [] as text (text)}<Warning {text} />{/each}
  {#if verdict?.notes.length}<p class="help">{verdict.notes.join(' ')}</p>{/if}
</div>
<div class="buttons">
  {#if verdict?.way_out}
    <button type="button" class="solid" disabled={opening.busy} onclick={() => onwayout(verdict)}>
      {verdict.way_out.label}
    </button>
  {/if}
  {#if !verdict?.problem || !verdict.way_out}
    <button
      class={verdict?.way_out ? 'outline' : 'solid'}
      disabled={disabled || opening.busy || Boolean(verdict?.problem)}
      aria-disabled={preflight.pending || waiting || undefined}
    >
      {opening.busy || waiting ? 'Starting…' : verdict?.way_out ? `${label} anyway` : label}
    </button>
  {/if}
  {#if !verdict?.problem}{@render children?.()}{/if}
</div>

<style>
  .reason {
    border-left: 3px solid var(--ink);
    border-radius: 0 var(--r1) var(--r1) 0;
    padding: 7px 11px;
    background: var(--sunk);
  }
  .remarks {
    display: grid;
    gap: 6px;
  }
  .remarks:not(:has(*)) {
    position: absolute;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
  .solid {
    flex: 1 1 auto;
    height: auto;
    min-height: 34px;
    white-space: normal;
  }
</style>
