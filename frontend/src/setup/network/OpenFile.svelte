<!-- Takes a network or scenario file, and shows how it was read. -->
<script lang="ts">
  import { upload } from '../../state/upload.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import FileDrop from '../../ui/FileDrop.svelte'
  import { api } from '../../wire/api'
  import type { Draft } from '../draft.svelte'
  import type { Preflight } from '../preflight.svelte'
  import HeightField from '../radio/HeightField.svelte'
  import DeviceSettings from './DeviceSettings.svelte'
  import FileFormat from './FileFormat.svelte'
  import NetworkPreview from './NetworkPreview.svelte'

  let { draft, preflight }: { draft: Draft; preflight: Preflight } = $props()

  const outcome = $derived(upload.isQuestion ? ': how should it be read?' : ' cannot be opened')
</script>

{#await api.formats() then formats}
  <FileDrop
    id="file"
    formats={upload.file ? '' : formats.map(({ title }) => title).join(', ')}
    onfile={(file) => void upload.read(file)}
  />
  {#if upload.busy}<p class="mute">Reading {upload.file}…</p>{/if}
  {#if upload.problem || upload.network}
    <h2 class="heading">{upload.file}{upload.problem ? outcome : ''}</h2>
    <ErrorMessage problem={upload.problem} />
  {/if}
  <!-- The height can decide the result, so it is in view without scrolling. -->
  {#if draft.network.file}
    <HeightField {draft} {preflight} />
    <DeviceSettings network={draft.network.file.network} />
  {/if}
  {#if upload.problem || upload.network}
    {#if upload.reading}<FileFormat reading={upload.reading} {formats} />{/if}
    {#if upload.problem}<p class="mute">Your current run continues.</p>{/if}
  {/if}
  {#if draft.network.file}<NetworkPreview {draft} file={draft.network.file} />{/if}
{/await}

<style>
  h2 {
    overflow-wrap: anywhere;
  }
</style>
