/** Marks the lines that ran, in CodeMirror. A mark moves with its line, and disappears when the line is edited. */
import { diff } from '@codemirror/merge'
import { EditorSelection, StateEffect, StateField, Text } from '@codemirror/state'
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view'
import type { Note, Notes } from './calls'
import { unfold } from './folding'
import { ruleAt, rulesOf } from './rules'

/** Maps line numbers of `before` to line numbers of `after`. Changed and removed lines are left out. */
export function unchangedLines(before: string, after: string, lines: readonly number[]): number[] {
  const [old, present] = [Text.of(before.split('\n')), Text.of(after.split('\n'))]
  const changes = diff(before, after, { scanLimit: 2000 })
  return lines.flatMap((number) => {
    if (!Number.isInteger(number) || number < 1 || number > old.lines) return []
    const { from, to, text } = old.line(number)
    // The middle of the code: an inserted line may begin or end like its neighbour.
    const middle = to - (text.trimStart().length >> 1)
    if (changes.some(({ fromA, toA }) => fromA <= from && to <= toA)) return []
    const last = changes.findLast(({ toA }) => toA <= middle)
    const found = present.lineAt(Math.min(present.length, middle + (last ? last.toB - last.toA : 0)))
    return found.text === text ? [found.number] : []
  })
}

const element = (tag: string, properties: Partial<HTMLElement>): HTMLElement =>
  Object.assign(document.createElement(tag), properties)

/** Shows a note at the end of a line. As a widget it is not part of the document, so it is not copied with the code. */
class Chip extends WidgetType {
  readonly note: Note
  constructor(note: Note) {
    super()
    this.note = note
  }
  override toDOM(): HTMLElement {
    const chip = element('span', { className: 'cm-values', role: 'note' })
    for (const { name, value, detail: title = '' } of this.note)
      chip.append(name && `${name}\u00a0`, element('b', { textContent: value, title }), ' ')
    return chip
  }
  override ignoreEvent = (): boolean => false
}

const ran = Decoration.line({ class: 'cm-ran' })
const pointed = Decoration.line({ class: 'cm-ran cm-pointed' })
const setLines = StateEffect.define<[lines: readonly number[], notes?: Notes | undefined]>()

const marked = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { effects, changes, docChanged, startState, state }) {
    const at = (lines: readonly number[], notes?: Notes): DecorationSet =>
      Decoration.set(
        [
          ...lines.map((line) => (notes?.size === 0 ? pointed : ran).range(state.doc.line(line).from)),
          ...[...(notes ?? [])]
            .filter(([line]) => Number.isInteger(line) && line >= 1 && line <= state.doc.lines)
            .map(([line, note]) =>
              Decoration.widget({ widget: new Chip(note), side: 1 }).range(state.doc.line(line).to),
            ),
        ],
        true,
      )
    for (const effect of effects) if (effect.is(setLines)) return at(...effect.value)
    if (!docChanged) return marks
    const kept: number[] = []
    for (const mark = marks.iter(); mark.value; mark.next()) {
      const line = state.doc.lineAt(changes.mapPos(mark.from, 1))
      if (!mark.value.spec.widget && line.text === startState.doc.lineAt(mark.from).text)
        kept.push(line.number)
    }
    return at(kept)
  },
  provide: (field) => [
    EditorView.decorations.from(field),
    // CodeMirror would scroll the page, too, to bring a line to the top.
    EditorView.scrollHandler.of((view, { from, to }, { y }) => {
      if (y !== 'start') return false
      const { scrollDOM } = view
      const end = view.lineBlockAt(to).bottom + 2 * view.defaultLineHeight
      scrollDOM.scrollTop = Math.max(view.lineBlockAt(from).top, end - scrollDOM.clientHeight)
      return true
    }),
    EditorView.theme({
      '.cm-line.cm-ran': { boxShadow: 'inset 3px 0 var(--pub)' },
      // Without values, as in a lesson, the marked lines need more emphasis.
      '.cm-line.cm-pointed': { backgroundColor: 'var(--ran)' },
      '.cm-values': {
        display: 'inline-block',
        margin: '1px 0 1px 1.5ch',
        padding: '0 0 0 6px',
        borderRadius: 'var(--r1)',
        background: 'var(--sunk)',
        color: 'var(--ink-2)',
        fontSize: '0.9em',
        lineHeight: '1.5',
        textIndent: '0',
        whiteSpace: 'normal',
        userSelect: 'none',
      },
      '.cm-values b': { marginRight: '6px', color: 'var(--ink)' },
    }),
  ],
})

/** Adds the state field for line marks to the editor, unless it is already there. */
function install(view: EditorView): void {
  if (!view.state.field(marked, false)) view.dispatch({ effects: StateEffect.appendConfig.of(marked) })
}

/** Marks these lines and no others. `notes` stand at the ends of their lines until the text is edited. */
export function markLines(view: EditorView, lines: readonly number[], notes?: Notes): void {
  install(view)
  view.dispatch({ effects: setLines.of([lines, notes]) })
}

/** Scrolls the head of a line's rule to the top, or as near to it as leaves the line in sight. */
export function scrollToLine(view: EditorView, wanted: number, movesCursor = false): void {
  install(view)
  const { doc } = view.state
  const line = Math.max(1, Math.min(doc.lines, Math.round(wanted) || 1))
  const head = ruleAt(rulesOf(doc.toString()), line)?.line ?? line
  const range = EditorSelection.range(doc.line(head).from, doc.line(line).from)
  if (line > 1) unfold(view, range.to, range.to)
  if (movesCursor) view.dispatch({ selection: { anchor: range.to } })
  view.dispatch({ effects: EditorView.scrollIntoView(range, { y: 'start' }) })
}
