/**
 * Creates and applies patches. Each hunk is located by its context, so it also applies to a text that has changed
 * elsewhere.
 */
import { diff } from '@codemirror/merge'

/** Between `before` and `after`, `added` replaces `removed`. */
export type Hunk = [before: string, removed: string, added: string, after: string]

const linesOf = (text: string): string[] => text.split('\n').map((line) => `${line}\n`)

/** Returns the index of `part` in `text`, or -1 unless it occurs exactly once. */
function onlyPlace(text: string, part: string): number {
  const at = text.indexOf(part)
  return at === text.lastIndexOf(part) ? at : -1
}

/** Whether `text` keeps less than half of the original's lines, as a subclass does. Deleted lines would bury it in a diff. */
export function isRewrite(original: string, text: string): boolean {
  const [lines, kept] = [linesOf(original).filter((line) => line.trim()), new Set(linesOf(text))]
  return 2 * lines.filter((line) => kept.has(line)).length < lines.length
}

export function makePatch(original: string, text: string): Hunk[] {
  const [a, b] = [linesOf(original), linesOf(text)]
  // `diff` compares characters, so each line becomes one.
  const codes = new Map([...new Set([...a, ...b])].map((line, k) => [line, String.fromCharCode(k)]))
  const coded = (lines: string[]): string => lines.map((line) => codes.get(line)).join('')
  const part = (from: number, to: number): string => a.slice(Math.max(0, from), to).join('')
  return diff(coded(a), coded(b), { scanLimit: 5000 }).map(({ fromA, toA, fromB, toB }) => {
    let around = 1
    while (onlyPlace(`${original}\n`, part(fromA - around, toA + around)) < 0) around *= 2
    return [
      part(fromA - around, fromA),
      part(fromA, toA),
      b.slice(fromB, toB).join(''),
      part(toA, toA + around),
    ]
  })
}

/** Returns the patched text, or null unless each hunk matches exactly once, and in order. */
export function applyPatch(original: string, patch: readonly Hunk[]): string | null {
  const a = `${original}\n`
  let [text, done] = ['', 0]
  for (const [before, removed, added, after] of patch) {
    const at = onlyPlace(a, before + removed + after)
    if (at < 0 || at + before.length < done) return null
    text += a.slice(done, at + before.length) + added
    done = at + before.length + removed.length
  }
  return (text + a.slice(done)).slice(0, -1)
}
