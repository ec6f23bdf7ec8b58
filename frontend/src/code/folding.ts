/** Folds everything except the rules, in CodeMirror. The first line of each folded part stays visible. */
import { codeFolding, foldEffect, foldedRanges, unfoldEffect } from '@codemirror/language'
import type { Extension } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { plural } from '../util/format'
import { foldsOf, type Part } from './outline'

export const folding: Extension = [
  codeFolding({
    preparePlaceholder: ({ doc }, { from, to }) => doc.lineAt(to).number - doc.lineAt(from).number,
    placeholderDOM: (_, onclick, lines: number) =>
      Object.assign(document.createElement('span'), {
        className: 'cm-folded',
        textContent: `+ ${plural(lines, 'line')}`,
        title: 'Click to unfold',
        onclick,
      }),
  }),
  EditorView.theme({
    '.cm-folded': {
      display: 'inline-block',
      marginLeft: '1ch',
      padding: '0 6px',
      textIndent: '0',
      borderRadius: '4px',
      background: 'var(--sunk)',
      color: 'var(--ink-2)',
      fontFamily: 'var(--sans)',
      cursor: 'pointer',
    },
  }),
]

/** Folds the docstrings, imports and declarations, apart from the kind of part named by `except`. */
export function foldAround(view: EditorView, except?: Part): void {
  const { doc } = view.state
  const effects = foldsOf(doc.toString())
    .filter(({ part }) => part !== except)
    .map(({ first, last }) => foldEffect.of({ from: doc.line(first).to, to: doc.line(last).to }))
  view.dispatch({ effects })
}

/** Unfolds the folds that touch this range, and returns whether there were any. */
export function unfold(view: EditorView, from = 0, to = view.state.doc.length): boolean {
  const effects: ReturnType<typeof unfoldEffect.of>[] = []
  foldedRanges(view.state).between(from, to, (a, b) => void effects.push(unfoldEffect.of({ from: a, to: b })))
  if (effects.length) view.dispatch({ effects })
  return effects.length > 0
}
