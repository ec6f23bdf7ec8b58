/** Shows in the editor which of its unchanged lines ran. */
import type { EditorView } from '@codemirror/view'
import { run } from '../run/run.svelte'
import { sentByLine } from './calls'
import { markLines, scrollToLine, unchangedLines } from './lineMarks'
import { reading } from './reading.svelte'

/** `isCopy`: whether the editor holds a copy of the protocol that is inspected. */
export function followMarks(editor: () => EditorView | null | undefined, isCopy: () => boolean): void {
  $effect(() => {
    const view = editor()
    if (!view) return
    const [own] = reading.files
    const ran = isCopy() ? reading.marks.find(({ file }) => file === own?.file) : undefined
    const text = view.state.doc.toString()
    const lines = own && ran ? unchangedLines(own.text, text, ran.lines) : []
    const sent = [...sentByLine(reading.call, own?.file, (id) => run.name(id))].flatMap(([at, note]) =>
      unchangedLines(own?.text ?? '', text, [at]).map((moved) => [moved, note] as const),
    )
    markLines(view, lines, new Map(sent))
    // The text does not move away from somebody who types.
    if (!own || !ran || view.hasFocus) return
    const { file, line } = reading.entry ?? {}
    const sends = reading.call?.outputs.find(
      ({ how, place }) => how !== 'deliver' && place?.file === own.file,
    )
    const isSought = reading.sought.sends || reading.sought.lines?.[own.file]?.length
    const from = (!isSought && sends?.place?.line) || (file === own.file && line) || 0
    const later = ran.lines.filter((one) => one >= from)
    const [first = lines[0]] = unchangedLines(own.text, text, later)
    if (first) scrollToLine(view, first)
  })
}
