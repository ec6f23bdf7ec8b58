<!-- Shows the open file in CodeMirror, with its breakpoints and the lines that ran. Only the draft can be edited. -->
<script lang="ts">
  import { isolateHistory } from '@codemirror/commands'
  import { Compartment } from '@codemirror/state'
  import { EditorView } from '@codemirror/view'
  import { untrack } from 'svelte'
  import { breakpointGutter, showBreakpoints } from './breakpointGutter'
  import { breakpoints } from './breakpoints.svelte'
  import { notesByLine } from './calls'
  import { lineKeys, python, readOnly } from './codemirror'
  import { draft } from './edit/draft.svelte'
  import { changesBetween, difference, editing, showMistake } from './edit/extensions'
  import { isExercise } from './edit/origins'
  import { trial } from './edit/trial.svelte'
  import { foldAround, folding, unfold } from './folding'
  import { markLines, scrollToLine, unchangedLines } from './lineMarks'
  import { DRAFT, openFile } from './openFile.svelte'
  import { startLine } from './outline'
  import { reading } from './reading.svelte'
  import { stepping } from './stepping.svelte'

  /** Each file gets a component of its own. */
  let { file, text }: { file: string; text: string } = $props()

  const isDraft = untrack(() => file === DRAFT)
  const key = $derived(openFile.keyOf(file))
  const differenceSlot = new Compartment()
  const showsDifference = $derived(isDraft && draft.showsDifference && draft.changed)
  let view = $state.raw<EditorView>()

  const writing = [
    editing,
    EditorView.contentAttributes.of({ 'aria-describedby': 'editor-keys', tabindex: '0' }),
    EditorView.updateListener.of(({ docChanged, state }) => docChanged && draft.write(state.doc.toString())),
  ]
  const gutter = breakpointGutter({
    changed(now, lines) {
      breakpoints.set(key, now, lines)
      stepping.say('')
    },
    refused: (line) =>
      stepping.say(`Line ${line} is not part of a rule. Set the breakpoint inside a function.`),
  })

  /** Creates the CodeMirror editor inside `parent`, and returns a function that destroys it. */
  function create(parent: HTMLElement): () => void {
    const mode = isDraft ? [python('Your code'), writing] : [python(file), readOnly, lineKeys]
    const made = new EditorView({
      parent,
      doc: text,
      extensions: [mode, folding, gutter, differenceSlot.of([])],
    })
    // An exercise may ask for changes to its declarations.
    foldAround(made, isDraft && isExercise(draft.origin) ? 'declarations' : undefined)
    if (!showsDifference) scrollToLine(made, startLine(text, reading.start?.function), true)
    view = made
    return () => made.destroy()
  }

  /** Runs `update` with the view whenever the value of `watched` changes. */
  function whenChanged<T>(watched: () => T, update: (shown: EditorView, value: T) => void): void {
    const value = $derived.by(watched)
    $effect(() => {
      const [shown, now] = [view, value]
      if (shown) untrack(() => update(shown, now))
    })
  }

  // A reset or another tab has changed the text. Undo takes that back.
  whenChanged(
    () => text,
    (shown) => {
      const changes = changesBetween(shown.state.doc.toString(), text)
      changes.iterChangedRanges((from, to) => unfold(shown, from, to))
      if (!changes.empty) shown.dispatch({ changes, annotations: isolateHistory.of('full') })
    },
  )
  let hadDifference = false
  whenChanged(
    () => showsDifference && draft.original,
    (shown, original) => {
      if (original !== false) unfold(shown)
      shown.dispatch({ effects: differenceSlot.reconfigure(original === false ? [] : difference(original)) })
      if (hadDifference)
        shown.dispatch({
          effects: EditorView.scrollIntoView(shown.state.selection.main.head, { y: 'center' }),
        })
      hadDifference = original !== false
    },
  )
  whenChanged(
    () => openFile.turn,
    (shown, turn) =>
      turn?.file === file && turn.line && scrollToLine(shown, turn.line, !(isDraft && turn.byRun)),
  )
  whenChanged(() => breakpoints.linesIn(key, text), showBreakpoints)
  whenChanged(
    () => [openFile.ofRun?.file, reading.marks, reading.call] as const,
    (shown, [path, marks, call]) => {
      // A line that the draft has changed did not run, so it has no mark.
      const inText = (lines: readonly number[]): number[] =>
        unchangedLines(openFile.ofRun?.text ?? '', text, lines)
      const notes = [...notesByLine(call, path, (id) => reading.track.name(id))]
      markLines(
        shown,
        inText(marks.find((one) => one.file === path)?.lines ?? []),
        new Map(notes.flatMap(([line, note]) => inText([line]).map((moved) => [moved, note] as const))),
      )
    },
  )
  whenChanged(() => trial.draftMistake, goToMistake)

  export function goToMistake(): void {
    if (view && isDraft) showMistake(view, trial.draftMistake, trial.code?.text ?? '')
  }
</script>

<!-- svelte-ignore a11y_no_static_element_interactions (the page's keys do not work in the draft, not even Escape) -->
<div onkeydown={(e) => isDraft && e.stopPropagation()} {@attach (host) => untrack(() => create(host))}></div>

<style>
  div {
    --t0: var(--code-size);
    flex: 1;
    min-height: 44px;
    overflow: hidden;
  }
</style>
