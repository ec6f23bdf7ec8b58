<!-- The draft in CodeMirror, with its mistake. -->
<script lang="ts">
  import { isolateHistory } from '@codemirror/commands'
  import { Compartment } from '@codemirror/state'
  import { EditorView } from '@codemirror/view'
  import { untrack } from 'svelte'
  import { comparison } from '../../state/comparison.svelte'
  import { ui } from '../../state/openPanels.svelte'
  import { sandbox } from '../../sandbox/sandbox.svelte'
  import { showBreakpoints } from '../breakpointGutter'
  import { breakpoints, ownKey } from '../breakpoints.svelte'
  import { foldAround, folding, unfold } from '../folding'
  import { scrollToLine } from '../lineMarks'
  import { startLine } from '../outline'
  import { reading } from '../reading.svelte'
  import { stepping } from '../stepping.svelte'
  import { isExercise } from './origins'
  import { python } from '../codemirror'
  import { followMarks } from '../follow.svelte'
  import { draft } from './draft.svelte'
  import { changesBetween, difference, editing, showMistake } from './extensions'
  import { trial } from './trial.svelte'

  let { showsDifference }: { showsDifference: boolean } = $props()

  let view = $state.raw<EditorView>()
  const key = ownKey(draft.origin)
  const differenceSlot = new Compartment()
  const mistake = $derived(trial.isAboutDraft ? trial.mistake : null)

  function create(parent: HTMLElement): () => void {
    const made = new EditorView({
      parent,
      doc: untrack(() => draft.text),
      extensions: [
        python('Your code'),
        EditorView.contentAttributes.of({ 'aria-describedby': 'editor-keys', tabindex: '0' }),
        editing,
        folding,
        stepping.gutter(() => key),
        differenceSlot.of([]),
        EditorView.updateListener.of(
          (update) => update.docChanged && draft.write(update.state.doc.toString()),
        ),
      ],
    })
    // An exercise may ask for changes to its declarations.
    foldAround(made, untrack(() => isExercise(draft.origin)) ? 'declarations' : undefined)
    view = made
    return () => made.destroy()
  }

  // A reset or another tab has changed the text. Undo takes that back.
  $effect(() => {
    const shown = view?.state.doc.toString()
    if (shown === undefined || shown === draft.text) return
    const changes = changesBetween(shown, draft.text)
    untrack(() => {
      changes.iterChangedRanges((from, to) => view && unfold(view, from, to))
      view?.dispatch({ changes, annotations: isolateHistory.of('full') })
    })
  })
  $effect(() => {
    if (!view) return
    if (showsDifference) unfold(view)
    const atCursor = showsDifference
      ? []
      : [EditorView.scrollIntoView(view.state.selection.main.head, { y: 'center' })]
    view.dispatch({
      effects: [differenceSlot.reconfigure(showsDifference ? difference(draft.original) : []), ...atCursor],
    })
  })
  $effect(() => {
    const line = ui.source?.line
    if (!view) return
    untrack(() => showsDifference || goTo(line || startLine(draft.text, reading.start?.function)))
  })
  $effect(() => view && showBreakpoints(view, breakpoints.linesIn(key, view.state.doc.toString())))
  followMarks(
    () => view,
    () => {
      const name = comparison.inspected.protocol?.name
      return name === draft.origin || (name === sandbox.protocol?.name && trial.code?.origin === draft.origin)
    },
  )
  $effect(goToMistake)

  export function goTo(line: number): void {
    if (view) scrollToLine(view, line, true)
  }

  export function goToMistake(): void {
    if (view) showMistake(view, mistake, trial.code?.text ?? '')
  }
</script>

<div class="code" {@attach create}></div>

<style>
  .code {
    --t0: var(--code-size);
    flex: 1;
    min-height: 44px;
    overflow: hidden;
  }
</style>
