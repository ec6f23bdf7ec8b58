<!-- Lists the values of an axis with check boxes. At least one value stays ticked. -->
<script lang="ts">
  interface Props {
    choices: readonly { label: string; on: boolean; note?: string }[]
    /** By label: why a value cannot be simulated. */
    problems?: Record<string, string | null | undefined>
    /** Receives whether each value is ticked. */
    onchange: (ticked: boolean[]) => void
  }
  let { choices, problems = {}, onchange }: Props = $props()
  const last = $derived(choices.filter(({ on }) => on).length === 1)
</script>

<div class="options">
  {#each choices as { label, note, on }, at (at)}
    <div class="option">
      <label class="check" title={on && last ? 'At least one value is needed' : undefined}>
        <input
          type="checkbox"
          checked={on}
          disabled={on && last}
          onchange={() => onchange(choices.map((c, i) => c.on !== (i === at)))}
        />
        <span>{label}</span>
        {#if problems[label]}<span class="help note problem ellipsis" title={problems[label]}>
            {problems[label]}
          </span>
        {:else if note}<span class="help note">{note}</span>{/if}
      </label>
      <button
        type="button"
        class="link help"
        aria-label="Only {label}"
        onclick={() => onchange(choices.map((_, i) => i === at))}
      >
        only
      </button>
    </div>
  {/each}
</div>

<style>
  .options {
    padding: 2px 4px 4px 10px;
  }
  .option {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 12px;
    min-height: 24px;
  }
  .note {
    margin-left: auto;
    white-space: nowrap;
  }
  .problem {
    max-width: 55%;
  }
</style>
