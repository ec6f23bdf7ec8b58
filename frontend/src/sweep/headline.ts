/** Finds the names of protocols in a headline, so that they can be shown in their colours. */
import { capitalise } from '../util/format'

/** Splits a text at the `names`. `at` is the index of a part's name, or -1 for the text between the names. */
export function splitAtNames(text: string, names: readonly string[]): { text: string; at: number }[] {
  const spellings = [...names, ...names.map(capitalise)]
  // The longest name goes first, because "PSVR 2" begins with "PSVR".
  const patterns = spellings
    .filter(Boolean)
    .toSorted((a, b) => b.length - a.length)
    .map((name) => name.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'))
  if (!patterns.length) return [{ text, at: -1 }]
  return text
    .split(new RegExp(`(?<![\\w-])(${patterns.join('|')})(?![\\w-]|\\.\\d| %)`))
    .map((part, i) => ({ text: part, at: i % 2 ? spellings.indexOf(part) % names.length : -1 }))
    .filter((part) => part.text)
}
