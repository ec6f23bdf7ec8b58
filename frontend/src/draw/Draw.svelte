<!-- Shows the editor for networks. It covers the web UI, and the current run continues behind it. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { ui } from '../state/openPanels.svelte'
  import { run } from '../run/run.svelte'
  import { inBrowser } from '../util/storage'
  import DocsLink from '../ui/DocsLink.svelte'
  import Icon from '../ui/Icon.svelte'
  import { fromWorld } from './convert'
  import { Editor } from './editor.svelte'
  import { BLANK } from './history'
  import LinksField from './LinksField.svelte'
  import PlayDrawing from './PlayDrawing.svelte'
  import Sheet from './Sheet.svelte'
  import { openModal } from '../ui/modal'
  import Tools from './Tools.svelte'

  const current = ui.drawing === 'current'
  const given = current ? { drawing: fromWorld(run.world), title: run.scenario?.name || BLANK.title } : null
  const editor = new Editor(inBrowser, given)

  let dialog = $state.raw<HTMLDialogElement>()
  let sheet = $state.raw<ReturnType<typeof Sheet>>()
  let isOpen = $state(false)

  onMount(() => {
    if (dialog) openModal(dialog)
    isOpen = true
  })
  $effect(() => void sheet?.focus())

  const close = (): void => dialog?.close()

  /** Handles Escape, undo and redo. No key reaches the run behind the editor, wherever the focus is. */
  function key(e: KeyboardEvent): void {
    e.stopPropagation()
    if (e.defaultPrevented || e.isComposing) return
    const letter = e.ctrlKey || e.metaKey ? e.key.toLowerCase() : ''
    if (e.key === 'Escape' && editor.linking !== null) editor.linking = null
    else if (e.key === 'Escape') close()
    else if ((letter === 'z' || letter === 'y') && !editor.renaming) {
      const onSheet = e.target instanceof SVGElement
      if (letter === 'y' || e.shiftKey) editor.redo()
      else editor.undo()
      if (onSheet) void sheet?.focus()
    } else return
    e.preventDefault()
  }
</script>

<svelte:body onkeydown={key} />

<dialog bind:this={dialog} aria-labelledby="drawing-title" onclose={() => (ui.drawing = null)}>
  <div class="top top-bar">
    <h2 id="drawing-title" class="heading grow">{current ? 'Edit the network' : 'New network'}</h2>
    <button
      class="icon"
      aria-label="Undo"
      title="Undo (Ctrl+Z)"
      aria-disabled={!editor.history.past.length}
      onclick={() => editor.undo()}
    >
      <Icon name="undo" />
    </button>
    <button
      class="icon"
      aria-label="Redo"
      title="Redo (Ctrl+Shift+Z)"
      aria-disabled={!editor.history.future.length}
      onclick={() => editor.redo()}
    >
      <Icon name="redo" />
    </button>
    <button class="ghost" aria-disabled={!editor.text} onclick={() => editor.text && editor.clear()}>
      Clear
    </button>
    <span class="sep"></span>
    <button class="icon" aria-label="Close" title="Close and keep the draft (Esc)" onclick={close}>
      <Icon name="close" />
    </button>
  </div>
  <div class="board">
    <Tools {editor} ondone={() => void sheet?.focus()} />
    <!-- The sheet measures itself when it is mounted. In a closed dialog, it would have no size until the next frame. -->
    {#if isOpen}<Sheet bind:this={sheet} {editor} />{/if}
    <p id="drawing-said" class="said" role="status">{editor.said}</p>
  </div>
  <div class="side scroll">
    <LinksField {editor} />
    <dl id="drawing-keys" class="help">
      <dt>New node</dt>
      <dd>click, or <kbd class="kbd">+</kbd></dd>
      <dt>Link</dt>
      <dd>drag, or <kbd class="kbd">Enter</kbd> on both nodes</dd>
      <dt>Rename</dt>
      <dd>select a node and type</dd>
      <dt>Move</dt>
      <dd><kbd class="kbd">Shift</kbd> and drag, or arrow keys</dd>
      <dt>Select</dt>
      <dd>click, or <kbd class="kbd">Tab</kbd></dd>
      <dt>Delete</dt>
      <dd><kbd class="kbd">Delete</kbd></dd>
    </dl>
    <DocsLink label="Help: the documentation" />
    <PlayDrawing {editor} onplaying={close} />
  </div>
</dialog>

<style>
  dialog {
    width: 100%;
    height: 100dvh;
    max-width: none;
    max-height: none;
    padding: 0;
    border: 0;
    color: inherit;
    background: var(--paper);
    grid-template: 52px minmax(0, 1fr) / minmax(0, 1fr) var(--dock);
  }
  dialog[open] {
    display: grid;
  }
  .top {
    grid-column: 1 / -1;
    gap: 4px;
    padding: 0 10px 0 16px;
  }
  .top [aria-disabled='true'] {
    opacity: 0.45;
    cursor: default;
  }
  .board {
    display: grid;
    grid-template: auto minmax(0, 1fr) 40px / minmax(0, 1fr);
  }
  .said {
    align-self: center;
    max-height: 100%;
    overflow: hidden;
    padding: 0 16px;
    color: var(--ink-2);
  }
  .side {
    display: flex;
    flex-direction: column;
    gap: 16px;
    padding: 14px 16px 0;
    background: var(--panel);
    border-left: 1px solid var(--line);
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 5px 14px;
    margin-bottom: auto;
  }
  dt {
    color: var(--ink-2);
    font-weight: 550;
  }
  @media (max-width: 800px) and (orientation: portrait) {
    dialog {
      grid-template: 52px minmax(0, 1fr) min(38%, 330px) / minmax(0, 1fr);
    }
    .side {
      gap: 10px;
      padding-top: 10px;
      border-left: 0;
      border-top: 1px solid var(--line);
    }
  }
  @media (max-width: 640px), (max-height: 499px) {
    dl {
      display: none;
    }
  }
  @media (pointer: coarse) {
    dialog :global(button:not(.link)) {
      min-width: 44px;
      min-height: 44px;
    }
    /* Phones zoom into fields with smaller type. */
    dialog :global(.input) {
      font-size: 16px;
    }
  }
</style>
