<!-- One file to read. Long lines wrap below their own indentation. -->
<script lang="ts">
  import { EditorState } from '@codemirror/state'
  import { Decoration, EditorView } from '@codemirror/view'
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

  const hanging = EditorView.decorations.compute(['doc'], ({ doc }) =>
    Decoration.set(
      Array.from({ length: doc.lines }, (_, k) => {
        const line = doc.line(k + 1)
        const indent = Math.min(line.text.length - line.text.trimStart().length, 20) + 2
        const style = `padding-left: calc(${indent}ch + 8px); text-indent: -${indent}ch`
        return Decoration.line({ attributes: { style } }).range(line.from)
      }),
    ),
  )

  let host = $state.raw<HTMLElement>()
  let view = $state.raw<EditorView>()

  const content = $derived(
    EditorState.create({ doc: text, extensions: [python(file), readOnly, EditorView.lineWrapping, hanging] }),
  )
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
