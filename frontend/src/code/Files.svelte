<!-- The files of the protocol, one at a time. It turns to whatever is marked or asked for. -->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte'
  import { capitalise } from '../util/format'
  import { ui } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import Reader from './Reader.svelte'
  import { reading } from './reading.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { sentByLine } from './calls'
  import { startLine } from './outline'
  import RuleChoice from './RuleChoice.svelte'
  import { baseName } from './rules'
  import { stepping } from './stepping.svelte'

  /** `buttons` end the row above the text. They get the line that was turned to in the protocol's own file, or 0. */
  let { buttons }: { buttons: Snippet<[line: number]> } = $props()

  let chosen = $state.raw({ file: '', line: 1 })
  const { files, source, marks } = $derived(reading)
  const place = $derived(files.some(({ file }) => file === chosen.file) ? chosen : (reading.start ?? chosen))
  const shown = $derived(files.find(({ file }) => file === place.file) ?? files[0])
  const TOP = { line: 1 }

  function turnTo(file: string, line: number): void {
    if (files.some((one) => one.file === file)) chosen = { file, line }
  }

  function open(file: string): void {
    const text = files.find((one) => one.file === file)?.text ?? ''
    turnTo(file, startLine(text, reading.start?.function))
  }

  $effect(() => {
    stepping.openFile = shown?.file ?? ''
  })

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
      <select value={shown.file} onchange={(e) => open(e.currentTarget.value)}>
        {#each files as { file, layers }, k (k)}
          <option value={file}>{baseName(file)}{layers.length ? `: ${layers.join(', ')}` : ''}</option>
        {/each}
      </select>
      <Icon name="chevron" small />
    </label>
    <RuleChoice text={shown.text} onchoose={(line) => (chosen = { file: shown.file, line })} />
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
    sent={sentByLine(reading.call, shown.file, (id) => comparison.inspected.name(id))}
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
  .note {
    padding: 8px 16px;
    color: var(--ink-2);
  }
</style>
