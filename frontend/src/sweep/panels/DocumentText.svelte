<!-- Edits the sweep as JSON, for settings that the form does not have. -->
<script lang="ts">
  import { draft } from '../draft.svelte'

  const { json } = draft

  async function read(e: Event & { currentTarget: HTMLInputElement }): Promise<void> {
    const file = e.currentTarget.files?.[0]
    if (file) json.text = await file.text()
  }
</script>

<div class="stack">
  <textarea
    class="input mono scroll"
    rows="16"
    spellcheck="false"
    aria-label="Sweep document"
    aria-invalid={json.wrong !== ''}
    bind:value={json.text}></textarea>
  {#if json.wrong}<p class="help warned" role="alert">{json.wrong}</p>{/if}
  <div class="row">
    <label class="link file">
      Open a file<input type="file" class="aloud" accept=".json" onchange={read} />
    </label>
    {#if json.wrong}
      <button type="button" class="link" onclick={() => json.discard()}>
        Back to the last readable document
      </button>
    {/if}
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
