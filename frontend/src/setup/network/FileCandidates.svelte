<!-- Offers the possible interpretations of an ambiguous file, each with its size and its first links or nodes. -->
<script lang="ts">
  import { capitalise } from '../../util/format'
  import type { FileReading } from '../../state/fileReading.svelte'
  import type { FileCandidate, NetworkFormat } from '../../wire/messages.gen'

  let { reading, formats }: { reading: FileReading; formats: NetworkFormat[] } = $props()

  const titleOf = (name: string): string => formats.find((format) => format.name === name)?.title ?? name

  function choose({ format, columns, sheet, header }: FileCandidate): void {
    void reading.read({ format, columns, sheet, header })
  }
</script>

<div class="candidates" role="group" aria-label="Ways to read this file">
  {#each reading.candidates as candidate, k (k)}
    <button
      type="button"
      class="outline"
      aria-pressed={reading.isChosen(candidate)}
      onclick={() => choose(candidate)}
    >
      <b>{candidate.size}</b>
      <span class="sample">{candidate.sample}</span>
      <span class="help">{capitalise(candidate.read_as || `read as ${titleOf(candidate.format)}`)}</span>
    </button>
  {/each}
</div>

<style>
  .candidates {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
  }
  button {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    justify-items: start;
    gap: 2px;
    height: auto;
    padding: 8px 11px;
    font-weight: 400;
    white-space: normal;
    text-align: left;
    overflow-wrap: anywhere;
  }
  button[aria-pressed='true'] {
    color: var(--ink);
    background: var(--sunk);
    outline: 2px solid var(--ink-2);
    outline-offset: -2px;
  }
  .sample {
    font: var(--t0) / 1.5 var(--mono);
  }
</style>
