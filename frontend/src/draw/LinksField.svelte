<!-- Shows the drawing as editable text, with its first error. -->
<script lang="ts">
  import type { Editor } from './editor.svelte'

  let { editor }: { editor: Editor } = $props()

  let field = $state.raw<HTMLTextAreaElement>()
  /** Where the caret is while somebody types. */
  let caret = $state<number | null>(null)
  /** Whether to show the error as a warning. An unfinished `a-` at the caret gets only a hint. */
  const wrong = $derived(editor.mistake !== null && editor.mistake.to !== caret)

  /** Focuses the field, and selects the text of the error. */
  function show(): void {
    field?.focus()
    if (editor.mistake) field?.setSelectionRange(editor.mistake.from, editor.mistake.to)
  }
</script>

<div class="field">
  <label for="drawing-text">Links as text</label>
  <textarea
    bind:this={field}
    id="drawing-text"
    class="input mono scroll"
    placeholder="a-b b-c"
    autocapitalize="off"
    autocomplete="off"
    spellcheck="false"
    aria-invalid={wrong}
    aria-describedby="drawing-text-help"
    value={editor.text}
    oninput={({ currentTarget }) => {
      caret = currentTarget.selectionEnd
      editor.type(currentTarget.value)
    }}
    onblur={() => {
      caret = null
      editor.endStep()
    }}></textarea>
  <p id="drawing-text-help" class={['help', wrong && 'amber']} aria-live={wrong ? 'polite' : 'off'}>
    {#if editor.mistake}
      {editor.mistake.message}
      {#if wrong}<button class="link" onclick={show}>Show where</button>{/if}
    {:else}
      Write a chain as <code>a-b-c</code>, a single node as <code>d</code>. Quote names such as
      <code>"n-1"</code>.
    {/if}
  </p>
</div>

<style>
  textarea {
    height: 56px;
    resize: vertical;
  }
  @media (min-width: 801px) and (min-height: 700px) {
    textarea {
      height: 18dvh;
    }
  }
  .help {
    min-height: 2lh;
    overflow-wrap: anywhere;
  }
  code {
    font-family: var(--mono);
    white-space: nowrap;
  }
</style>
