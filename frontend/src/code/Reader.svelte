<!-- One file to read. -->
<script lang="ts">
  import { EditorState } from '@codemirror/state'
  import { cursorLineDown, cursorLineUp } from '@codemirror/commands'
  import { EditorView, highlightActiveLine, keymap } from '@codemirror/view'
  import { showBreakpoints } from './breakpointGutter'
  import { breakpoints } from './breakpoints.svelte'
  import { foldAround, folding, unfold } from './folding'
  import { stepping } from './stepping.svelte'
  import { python, readOnly } from './codemirror'
  import { markLines, scrollToLine } from './lineMarks'

  interface Props {
    file: string
    text: string
    marked: readonly number[]
    /** What each line has sent. */
    sent: ReadonlyMap<number, string>
    /** The line to scroll to. Each new object scrolls again. */
    place: { line: number }
  }
  let { file, text, marked, sent, place }: Props = $props()

  let host = $state.raw<HTMLElement>()
  let view = $state.raw<EditorView>()

  /** The arrow keys choose a line, for a breakpoint or to unfold it. */
  const lineKeys = [
    highlightActiveLine(),
    EditorView.theme({
      '.cm-activeLine:not(.cm-ran)': { backgroundColor: 'transparent' },
      '.cm-content:focus-visible .cm-activeLine': {
        outline: '1px solid var(--focus)',
        outlineOffset: '-1px',
      },
    }),
    keymap.of([
      { key: 'ArrowDown', run: cursorLineDown },
      { key: 'ArrowUp', run: cursorLineUp },
      { key: 'Enter', run: unfoldAtCursor },
    ]),
  ]
  function unfoldAtCursor(shown: EditorView): boolean {
    const { from, to } = shown.state.doc.lineAt(shown.state.selection.main.head)
    return unfold(shown, from, to)
  }

  const key = $derived(stepping.keyOf(file))
  const name = $derived(file)
  const doc = $derived(text)
  const content = $derived(
    EditorState.create({
      doc,
      extensions: [python(name), readOnly, folding, lineKeys, stepping.gutter(() => key)],
    }),
  )
  $effect(() => {
    if (!host) return
    const made = new EditorView({ parent: host })
    view = made
    return () => made.destroy()
  })
  $effect(() => {
    view?.setState(content)
    if (view) foldAround(view)
  })
  $effect(() => view && showBreakpoints(view, breakpoints.linesIn(key, content.doc.toString())))
  $effect(() => {
    const { lines } = content.doc
    if (view)
      markLines(
        view,
        marked.filter((line) => Number.isInteger(line) && line >= 1 && line <= lines),
        sent,
      )
  })
  $effect(() => {
    void content
    if (view) scrollToLine(view, place.line, true)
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
