<!-- One file to read. -->
<script lang="ts">
  import { EditorState } from '@codemirror/state'
  import { EditorView } from '@codemirror/view'
  import { python, readOnly } from './codemirror'
  import { markLines, scrollToLine } from './lineMarks'

  interface Props {
    file: string
    text: string
    marked: readonly number[]
    /** The line to scroll to. Each new object scrolls again. */
    place: { line: number }
  }
  let { file, text, marked, place }: Props = $props()

  let host = $state.raw<HTMLElement>()
  let view = $state.raw<EditorView>()

  const content = $derived(EditorState.create({ doc: text, extensions: [python(file), readOnly] }))
  $effect(() => {
    if (!host) return
    const made = new EditorView({ parent: host })
    view = made
    return () => made.destroy()
  })
  $effect(() => view?.setState(content))
  $effect(() => {
    const { lines } = content.doc
    if (view)
      markLines(
        view,
        marked.filter((line) => Number.isInteger(line) && line >= 1 && line <= lines),
      )
  })
  $effect(() => {
    void content
    if (view) scrollToLine(view, place.line)
  })
</script>

<div class="reader" bind:this={host}></div>

<style>
  .reader {
    --t0: var(--code-size);
    flex: 1;
    min-height: 60px;
  }
</style>
