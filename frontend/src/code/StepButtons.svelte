<!-- Step and Continue in both directions, and the node that they stop at. -->
<script lang="ts">
  import { run } from '../run/run.svelte'
  import Icon from '../ui/Icon.svelte'
  import { breakpoints } from './breakpoints.svelte'
  import { stepping } from './stepping.svelte'

  const disabled = $derived(!run.live || run.state === null)
  const ended = $derived(disabled || run.state?.ended)
  const { selected, publication } = $derived(stepping)
</script>

<div class="buttons" role="toolbar" aria-label="Debugger" aria-busy={stepping.busy}>
  <span class="pair">
    <button
      class="outline back"
      aria-label="Step back"
      title="Go to the previous event that runs a rule in this file"
      {disabled}
      onclick={() => void stepping.step(true)}
    >
      <Icon name="chevron" />
    </button>
    <button
      class="outline on"
      title="Go to the next event that runs a rule in this file"
      disabled={ended}
      onclick={() => void stepping.step(false)}
    >
      Step<Icon name="chevron" />
    </button>
  </span>
  <span class="pair">
    <button
      class="outline back"
      aria-label="Continue backwards"
      title="Go back to the previous breakpoint"
      {disabled}
      onclick={() => void stepping.continue(true)}
    >
      <Icon name="chevron" />
    </button>
    <button
      class="outline on"
      title="Go to the next breakpoint. Click a line number, or press F9, to set a breakpoint"
      disabled={ended}
      onclick={() => void stepping.continue(false)}
    >
      Continue<Icon name="chevron" />
    </button>
  </span>
  <label
    class="quiet"
    title="Step and Continue stop at any node, or only at the node that you select on the map"
  >
    <span class="aloud">Stop at</span>
    <select
      value={stepping.onlySelected && selected !== null ? 'selected' : 'any'}
      onchange={(e) => (stepping.onlySelected = e.currentTarget.value === 'selected')}
    >
      <option value="any">Any node</option>
      <option value="selected" disabled={selected === null}>
        {selected === null ? 'Only the selected node' : `Only ${run.name(selected)}`}
      </option>
    </select>
    <Icon name="chevron" small />
  </label>
  {#if publication}
    <button
      class="ghost"
      title="Go to the line that sends the first {publication} of this run"
      disabled={ended}
      onclick={() => void stepping.firstPublication()}
    >
      First {publication}
    </button>
  {/if}
  {#if Object.keys(stepping.stops()).length}
    <button class="ghost clear" onclick={() => breakpoints.clear()}>Clear breakpoints</button>
  {/if}
</div>

<style>
  .buttons {
    flex-wrap: wrap;
    justify-content: start;
    align-items: center;
    gap: 4px 8px;
    padding: 2px 8px 6px 12px;
  }
  .buttons,
  .pair {
    flex: none;
    display: flex;
  }
  .buttons button {
    flex: none;
    padding: 0 6px;
  }
  .back {
    border-radius: var(--r1) 0 0 var(--r1);
  }
  .buttons .on {
    gap: 2px;
    margin-left: -1px;
    padding-left: 10px;
    border-radius: 0 var(--r1) var(--r1) 0;
  }
  .back :global(.ic) {
    rotate: 90deg;
  }
  .on :global(.ic) {
    rotate: -90deg;
  }
  label {
    height: 32px;
    max-width: 160px;
  }
  select {
    field-sizing: content;
  }
  /* On a phone, the code needs the height of a second row. */
  @media (max-width: 640px) {
    .buttons {
      gap: 4px;
      padding-inline: 8px 0;
    }
    .buttons .on {
      padding: 0 8px;
    }
    .on :global(.ic),
    .clear {
      display: none;
    }
  }
</style>
