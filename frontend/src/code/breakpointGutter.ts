/** Adds breakpoints to CodeMirror. A click on a line number or F9 toggles a breakpoint, which moves with its line. */
import {
  RangeSet,
  StateEffect,
  StateField,
  type EditorState,
  type Extension,
  type RangeValue,
} from '@codemirror/state'
import { Decoration, EditorView, GutterMarker, gutterLineClass, keymap, lineNumbers } from '@codemirror/view'
import { stopLines } from './outline'

const MARKER = new (class extends GutterMarker {
  override elementClass = 'cm-breakpoint'
})()

const LINE = Decoration.line({ class: 'cm-stopLine' })

const setLines = StateEffect.define<readonly number[]>()

const field = StateField.define<readonly number[]>({
  create: () => [],
  update(lines, { effects, changes, docChanged, startState, state }) {
    for (const effect of effects) if (effect.is(setLines)) return effect.value
    if (!docChanged) return lines
    const moved = lines.flatMap((number) => {
      const { from, to, text } = startState.doc.line(number)
      if (changes.touchesRange(from, to) === 'cover') return []
      return state.doc.lineAt(changes.mapPos(to - text.trimStart().length, 1)).number
    })
    return [...new Set(moved)]
  },
})

/** Returns a function that puts `mark` at the start of each line with a breakpoint. */
const atBreakpoints =
  <T extends RangeValue>(mark: T) =>
  (state: EditorState): RangeSet<T> =>
    RangeSet.of(
      state.field(field).map((line) => mark.range(state.doc.line(line).from)),
      true,
    )

const look = EditorView.theme({
  '.cm-ran.cm-stopLine': { backgroundColor: 'var(--ran)' },
  '.cm-lineNumbers .cm-gutterElement': { padding: '0 10px 0 14px', cursor: 'pointer' },
  '.cm-lineNumbers .cm-gutterElement:is(:hover, .cm-breakpoint)': {
    clipPath: 'polygon(6px 0.1lh, calc(100% - 8px) 0.1lh, 100% 0.5lh, calc(100% - 8px) 0.9lh, 6px 0.9lh)',
    background: 'var(--pub-soft)',
    color: 'var(--ink)',
  },
  '.cm-lineNumbers .cm-gutterElement.cm-breakpoint': { background: 'var(--pub)', color: 'var(--panel)' },
})

export interface BreakpointListener {
  changed(text: string, lines: readonly number[]): void
  /** No rule can execute this line, so it gets no breakpoint. */
  refused(line: number): void
}

export function breakpointGutter({ changed, refused }: BreakpointListener): Extension {
  function toggle(view: EditorView, at: number): boolean {
    const { doc } = view.state
    const [line, lines] = [doc.lineAt(at).number, view.state.field(field)]
    const isSet = lines.includes(line)
    if (!isSet && !stopLines(doc.toString(), line).length) {
      refused(line)
      return true
    }
    const next = isSet ? lines.filter((other) => other !== line) : [...lines, line]
    const said = EditorView.announce.of(`Breakpoint ${isSet ? 'removed from' : 'set on'} line ${line}`)
    view.dispatch({ effects: [setLines.of(next), said] })
    changed(doc.toString(), next)
    return true
  }
  return [
    field,
    look,
    gutterLineClass.compute([field, 'doc'], atBreakpoints<GutterMarker>(MARKER)),
    EditorView.decorations.compute([field, 'doc'], atBreakpoints(LINE)),
    lineNumbers({ domEventHandlers: { click: (view, { from }) => toggle(view, from) } }),
    keymap.of([{ key: 'F9', run: (view) => toggle(view, view.state.selection.main.head) }]),
    EditorView.updateListener.of(
      ({ docChanged, state }) => docChanged && changed(state.doc.toString(), state.field(field)),
    ),
  ]
}

export function showBreakpoints(view: EditorView, lines: readonly number[]): void {
  view.dispatch({ effects: setLines.of(lines.filter((line) => line <= view.state.doc.lines)) })
}
