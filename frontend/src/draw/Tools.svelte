<!-- Shows buttons for everything that gestures and keys do to a drawing. -->
<script lang="ts">
  import Icon from '../ui/Icon.svelte'
  import type { Editor } from './editor.svelte'

  let { editor, ondone }: { editor: Editor; ondone: () => void } = $props()

  const item = $derived(editor.selected)
  const node = $derived(typeof item === 'string' ? item : null)

  /** Returns a click handler that runs the action and then calls `ondone`. */
  function then(action: () => void): () => void {
    return () => {
      action()
      ondone()
    }
  }
</script>

<div class="tools">
  <button class="ghost" aria-label="Add a node" onclick={then(() => editor.add())}>
    <Icon name="plus" small />Node
  </button>
  <button class="ghost" disabled={node === null} onclick={then(() => node !== null && editor.linkAt(node))}>
    Link
  </button>
  <button class="ghost" disabled={node === null} onclick={() => node !== null && editor.startRenaming(node)}>
    Rename
  </button>
  <button class="ghost" disabled={item === null} onclick={then(() => item !== null && editor.remove(item))}>
    Delete
  </button>
  <span class="grow"></span>
  <button
    class="outline"
    aria-pressed={editor.moving}
    title="A drag moves a node instead of linking it"
    onclick={() => {
      editor.moving = !editor.moving
      editor.said = editor.moving ? 'Drag a node to move it.' : 'Drag from a node to add a link.'
    }}
  >
    <Icon name="move" />Move
  </button>
</div>

<style>
  .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    padding: 8px 12px 4px 6px;
  }
  .ghost {
    padding: 0 10px;
  }
  .ghost:enabled {
    color: var(--ink);
  }
  .ghost:disabled {
    opacity: 0.6;
  }
  .outline[aria-pressed='true'],
  .outline[aria-pressed='true']:hover {
    background: var(--ink);
    color: var(--paper);
  }
</style>
