<!-- Edits the sweep as JSON, for settings that the form does not have. -->
<script lang="ts">
  import { readSweep } from '../document'
  import { draft } from '../draft.svelte'

  let { onclose }: { onclose: () => void } = $props()
  let text = $derived(JSON.stringify(draft.document, null, 1))
  let wrong = $state('')

  function apply(): void {
    try {
      draft.copyDocument(readSweep(text), 'From a JSON document')
      onclose()
    } catch (error) {
      wrong = error instanceof Error ? error.message : 'it cannot be read'
    }
  }

  async function read(e: Event & { currentTarget: HTMLInputElement }): Promise<void> {
    const file = e.currentTarget.files?.[0]
    if (file) text = await file.text()
  }
</script>

<div class="stack">
  <textarea
    class="input mono scroll"
    rows="16"
    spellcheck="false"
    aria-label="Sweep document"
    bind:value={text}></textarea>
  {#if wrong}<p class="help warned" role="alert">{wrong}</p>{/if}
  <div class="row">
    <button type="button" class="outline" onclick={apply}>Use this</button>
    <label class="link file">
      Open a file<input type="file" class="aloud" accept=".json" onchange={read} />
    </label>
    <button type="button" class="link" onclick={onclose}>Close</button>
  </div>
</div>

<style>
  textarea {
    height: auto;
    resize: vertical;
    white-space: pre;
    font-size: 12px;
    line-height: 1.45;
  }
  .file {
    cursor: pointer;
  }
  .row {
    font-size: var(--t0);
  }
</style>
