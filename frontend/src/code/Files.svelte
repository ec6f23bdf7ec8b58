<!-- The files of the protocol, one at a time. It turns to whatever is marked or asked for. -->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte'
  import { capitalise } from '../util/format'
  import { ui } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import Reader from './Reader.svelte'
  import { reading } from './reading.svelte'
  import { baseName, rulesOf } from './rules'

  /** `buttons` end the row above the text. They get the line that was turned to in the protocol's own file, or 0. */
  let { buttons }: { buttons: Snippet<[line: number]> } = $props()

  let place = $state.raw({ file: '', line: 1 })
  const { files, source, marks } = $derived(reading)
  const shown = $derived(files.find(({ file }) => file === place.file) ?? files[0])
  const rules = $derived(rulesOf(shown?.text ?? ''))
  const TOP = { line: 1 }

  function turnTo(file: string, line: number): void {
    if (files.some((one) => one.file === file)) place = { file, line }
  }

  const loaded = $derived(files.length > 0)
  $effect(() => {
    const { file, line } = ui.source ?? {}
    if (loaded && (file || line)) untrack(() => turnTo(file ?? files[0]?.file ?? '', line ?? 1))
  })
  $effect(() => {
    const { entry } = reading
    if (loaded && entry) untrack(() => turnTo(entry.file, entry.line))
  })
</script>

<div class="bar">
  {#if shown}
    <label class="quiet file">
      <span class="aloud">File</span>
      <select value={shown.file} onchange={(e) => (place = { file: e.currentTarget.value, line: 1 })}>
        {#each files as { file, layers }, k (k)}
          <option value={file}>{baseName(file)}{layers.length ? `: ${layers.join(', ')}` : ''}</option>
        {/each}
      </select>
      <Icon name="chevron" small />
    </label>
    <label class="quiet rule">
      <span class="aloud">Go to a rule</span>
      <select
        onchange={(e) => (place = { file: shown.file, line: Number(e.currentTarget.value) })}
        value={shown.file === place.file && rules.some(({ line }) => line === place.line) ? place.line : 1}
      >
        <option value={1}>Go to a rule</option>
        {#each rules as { name, line } (line)}<option value={line}>{name}</option>{/each}
      </select>
      <Icon name="chevron" small />
    </label>
  {/if}
  <span class="grow"></span>
  {@render buttons(shown === files[0] && place.line > 1 ? place.line : 0)}
</div>
{#if typeof source === 'object' && source.note}<p class="note">{capitalise(source.note)}</p>{/if}
{#if shown}
  <Reader
    file={shown.file}
    text={shown.text}
    marked={marks.find(({ file }) => file === shown.file)?.lines ?? []}
    place={shown.file === place.file ? place : TOP}
  />
{:else if typeof source === 'string'}
  <p class="note grow" role="alert">The code cannot be shown: {source}.</p>
{:else}
  <p class="note grow" role="status">{source ? '' : 'Loading the code …'}</p>
{/if}

<style>
  .bar {
    flex: none;
    display: flex;
    align-items: center;
    gap: 4px;
    height: 42px;
    padding: 0 4px 0 8px;
    border-bottom: 1px solid var(--line);
  }
  label {
    height: 32px;
    min-width: 0;
    border-radius: var(--r1);
  }
  label:hover {
    background: var(--sunk);
  }
  select {
    field-sizing: content;
  }
  .file {
    font-weight: 600;
    max-width: 300px;
  }
  .rule {
    flex: none;
    max-width: min(200px, 32%);
    color: var(--ink-2);
  }
  .note {
    padding: 8px 16px;
    color: var(--ink-2);
  }
</style>
