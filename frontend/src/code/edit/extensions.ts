/** Provides the CodeMirror extensions for editing: key bindings, an error shown at its line, and the difference view. */
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands'
import { bracketMatching, foldKeymap, indentOnInput } from '@codemirror/language'
import { diff, unifiedMergeView } from '@codemirror/merge'
import { search, searchKeymap } from '@codemirror/search'
import { ChangeSet, StateEffect, StateField, type Extension } from '@codemirror/state'
import { Decoration, EditorView, WidgetType, keymap, type DecorationSet } from '@codemirror/view'
import { unfold } from '../folding'
import { capitalise } from '../../util/format'
import type { Mistake } from '../../wire/messages.gen'

/** Returns small changes that turn text `a` into text `b`, so that positions can be mapped from `a` to `b`. */
export function changesBetween(a: string, b: string): ChangeSet {
  const parts = diff(a, b, { scanLimit: 500 })
  return ChangeSet.of(
    parts.map(({ fromA, toA, fromB, toB }) => ({ from: fromA, to: toA, insert: b.slice(fromB, toB) })),
    a.length,
  )
}

const element = (tag: string, ...children: (Node | string)[]): HTMLElement => {
  const made = document.createElement(tag)
  made.append(...children)
  return made
}

/** Converts a message to the DOM nodes of a sentence, with the words between backticks as code elements. */
const withCode = (text: string): (Node | string)[] =>
  text
    .replace(/[^.!?…]$/, '$&.')
    .split(/`([^`]+)`/)
    .map((part, k) => (k % 2 ? Object.assign(element('code', part), { className: 'mono' }) : part))

/** Returns a function that fills an element with an error's message and remedy. */
export const advice =
  ({ message, remedy, begins_with_name }: Mistake) =>
  (host: HTMLElement): void =>
    host.replaceChildren(
      element('b', ...withCode(begins_with_name ? message : capitalise(message))),
      ' ',
      ...withCode(remedy),
    )

class MistakeNote extends WidgetType {
  constructor(private readonly mistake: Mistake) {
    super()
  }

  toDOM(): HTMLElement {
    const note = Object.assign(element('div'), { className: 'cm-mistake' })
    note.dataset.testid = 'mistake'
    advice(this.mistake)(note)
    note.append(element('small', this.mistake.detail))
    return note
  }
}

const setMistake = StateEffect.define<DecorationSet>()
const mistakeField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (marks, { changes, effects }) => effects.find((e) => e.is(setMistake))?.value ?? marks.map(changes),
  provide: (field) => EditorView.decorations.from(field),
})

/** Shows an error below its line, and scrolls there. `text` is the code that failed, which may have been edited since. */
export function showMistake(view: EditorView, mistake: Mistake | null, text: string): void {
  if (!mistake?.line) return view.dispatch({ effects: setMistake.of(Decoration.none) })
  const { doc } = view.state
  const end = text.split('\n').slice(0, mistake.line).join('\n').length
  const line = doc.lineAt(changesBetween(text, doc.toString()).mapPos(end))
  unfold(view, line.from, line.to)
  const marks = Decoration.set([
    Decoration.line({ class: 'cm-mistakeLine' }).range(line.from),
    Decoration.widget({ widget: new MistakeNote(mistake), block: true, side: 1 }).range(line.to),
  ])
  view.dispatch({ effects: [setMistake.of(marks), EditorView.scrollIntoView(line.to, { y: 'center' })] })
}

/** Makes Tab move the focus instead of indenting, until another key is pressed. */
const releaseTab = (view: EditorView): void => view.setTabFocusMode(Number.MAX_SAFE_INTEGER)

/** Tab indents only after a click or another key, so that the editor never traps a user who tabs through the web UI. */
const tabKey = EditorView.domEventObservers({
  focus: (_, view) => releaseTab(view),
  click: (_, view) => view.setTabFocusMode(false),
  keyup: (event, view) => void (event.key === 'Escape' && releaseTab(view)),
})

const editingLook = EditorView.theme({
  '.cm-line.cm-mistakeLine': { backgroundColor: 'var(--wrong-soft)' },
  '.cm-mistake': {
    padding: '6px 10px',
    borderLeft: '3px solid var(--wrong)',
    backgroundColor: 'var(--wrong-soft)',
    font: 'var(--t1) / 1.42 var(--sans)',
    whiteSpace: 'normal',
    overflowWrap: 'anywhere',
  },
  '.cm-mistake b': { display: 'block' },
  '.cm-mistake code': { padding: '1px 4px', borderRadius: '4px', backgroundColor: 'var(--panel)' },
  '.cm-mistake small': { display: 'block', color: 'var(--ink-2)', fontFamily: 'var(--mono)' },
  '.cm-panels': {
    backgroundColor: 'var(--sunk)',
    color: 'var(--ink)',
    borderColor: 'var(--line)',
    zIndex: 1,
  },
  '.cm-textfield, .cm-button': {
    background: 'var(--panel)',
    border: '1px solid var(--line-2)',
    fontSize: '100%',
  },
  '.cm-searchMatch': { backgroundColor: 'var(--wrong-soft)' },
  '.cm-searchMatch-selected': { outline: '1px solid var(--wrong-ink)' },
})

export const editing: Extension = [
  history(),
  indentOnInput(),
  bracketMatching(),
  search({ top: true }),
  mistakeField,
  tabKey,
  editingLook,
  // Mod-Enter runs the code.
  keymap.of([
    ...defaultKeymap.filter(({ key }) => key !== 'Mod-Enter'),
    ...historyKeymap,
    ...searchKeymap,
    ...foldKeymap,
    indentWithTab,
  ]),
]

/** Returns the CSS that draws a plus or minus sign in the margin of a line. */
const sign = (content: string): Record<string, string> => ({
  content: `"${content}"`,
  position: 'absolute',
  left: '4px',
  textIndent: '0',
  fontWeight: '700',
})

const differenceLook = EditorView.theme({
  '&.cm-merge-b': { '--margin': '18px' },
  '&.cm-merge-b .cm-collapsedLines::before, &.cm-merge-b .cm-collapsedLines::after': { content: 'none' },
  '&.cm-merge-b .cm-line, &.cm-merge-b .cm-deletedLine': { position: 'relative', paddingLeft: '18px' },
  '&.cm-merge-b .cm-changedLine': { backgroundColor: 'var(--legit-soft)' },
  '&.cm-merge-b .cm-changedLine::before': sign('+'),
  '&.cm-merge-b .cm-deletedChunk': { backgroundColor: 'var(--pub-soft)', paddingLeft: '0' },
  '&.cm-merge-b .cm-deletedLine::before': sign('−'),
  '&.cm-merge-b .cm-changedText, &.cm-merge-b .cm-deletedChunk .cm-deletedText': {
    background: 'linear-gradient(var(--ink-2), var(--ink-2)) bottom / 100% 1px no-repeat',
  },
  '&.cm-merge-b .cm-collapsedLines': {
    background: 'var(--sunk)',
    color: 'var(--ink-2)',
    fontFamily: 'var(--sans)',
  },
})

/** Shows removed lines, marks added ones, and folds the others away. */
export const difference = (original: string): Extension => [
  unifiedMergeView({ original, mergeControls: false, gutter: false, collapseUnchanged: { margin: 3 } }),
  differenceLook,
]
