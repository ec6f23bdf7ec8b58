<!-- Shows the field in which a node is renamed. It lies over the node. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import type { Point } from '../canvas/types'
  import type { Editor } from './editor.svelte'

  interface Props {
    editor: Editor
    at: Point
    /** The width of the sheet, px. */
    width: number
    ondone: () => void
  }
  let { editor, at, width, ondone }: Props = $props()

  const HALF = 64
  let field = $state.raw<HTMLInputElement>()
  let refused = $state(false)

  onMount(() => {
    field?.focus()
    const { name = '', typed = false } = editor.renaming ?? {}
    field?.setSelectionRange(typed ? name.length : 0, name.length)
  })

  /** Confirms the new name on Enter, and cancels on Escape. */
  function key(e: KeyboardEvent): void {
    if (e.isComposing || (e.key !== 'Enter' && e.key !== 'Escape')) return
    e.preventDefault()
    if (e.key === 'Escape') editor.renaming = null
    refused = !editor.finishRenaming()
    if (!refused) ondone()
  }
</script>

<input
  bind:this={field}
  class="input"
  style="left: {Math.max(0, Math.min(width - 2 * HALF, at.x - HALF))}px; top: {Math.max(
    0,
    at.y - 19,
  )}px; width: {2 * HALF}px"
  aria-label="Name of the node"
  aria-invalid={refused}
  aria-describedby="drawing-said"
  autocapitalize="off"
  autocomplete="off"
  spellcheck="false"
  enterkeyhint="done"
  value={editor.renaming?.name}
  oninput={(e) => editor.renaming && (editor.renaming.name = e.currentTarget.value)}
  onkeydown={key}
  onblur={() => queueMicrotask(() => editor.finishRenaming() || (editor.renaming = null))}
/>

<style>
  input {
    position: absolute;
    height: 38px;
    font-size: 16px;
    font-weight: 650;
    text-align: center;
    background: var(--panel);
    box-shadow: var(--shadow);
  }
</style>
