/** Formats numbers, times and lists. */

/**
 * Formats a time as 01:24.620, with hours only if needed. It rounds down, so that a past time is never ahead of the
 * clock.
 */
export function clock(t: number, decimals = 3): string {
  const unit = 10 ** decimals
  const all = Math.max(0, Math.floor((Math.round(t * 1000) * unit) / 1000))
  const seconds = Math.floor(all / unit)
  const two = (x: number): string => String(x).padStart(2, '0')
  const hours = Math.floor(seconds / 3600)
  const fraction = decimals ? `.${String(all % unit).padStart(decimals, '0')}` : ''
  return `${hours ? `${hours}:` : ''}${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}${fraction}`
}

/** Formats a time as 33.5 s, from ten minutes on as 10:00.0, and from one hour on as 1:00:00. It never rounds up. */
export function secondsText(t: number, decimals = 1): string {
  const unit = 10 ** decimals
  const shown = Math.max(0, Math.floor((Math.round(t * 1000) * unit) / 1000)) / unit
  return shown < 600 ? `${shown.toFixed(decimals)} s` : clock(t, shown < 3600 || decimals > 1 ? decimals : 0)
}

/** Formats a time like the clock of a run, but in whole seconds: 84 s, or 12:04. */
export const momentText = (t: number): string => secondsText(t, 0)

/** Formats a duration as 3.4 s, 85 s, 12 min or 3.1 h. */
export function durationText(s: number): string {
  if (s < 10) return `${s.toFixed(1)} s`
  if (s < 600) return `${Math.round(s)} s`
  if (s < 7200) return `${Math.round(s / 60)} min`
  return `${(s / 3600).toFixed(1)} h`
}

/** Formats a lower bound of a duration. It is rounded down, so that it stays true. */
export function lowerBoundText(s: number): string {
  const step = s < 10 ? 0.1 : s < 600 ? 1 : s < 7200 ? 60 : 360
  return durationText(Math.floor(s / step + 1e-9) * step)
}

const grouped = new Intl.NumberFormat('en-GB')

/** Rounds a number and groups its digits, as in 12,345. */
export const count = (n: number): string => grouped.format(Math.round(n))

/** Makes the first letter a capital. */
export const capitalise = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

/** Formats a share as 97 % or 99.6 %, and as 100 % only when nothing is missing. */
export function percentOf(part: number, all: number): string {
  const percent = (100 * part) / all
  return part === all ? '100 %' : `${Math.min(99.9, percent).toFixed(percent < 99 ? 0 : 1)} %`
}

/** Formats a count with its noun: "1 node", "12 nodes". */
export const plural = (n: number, one: string, more = `${one}s`): string =>
  `${count(n)} ${n === 1 ? one : more}`

/** Formats a factor as 0.1×, 1× or 100×. */
export const times = (x: number): string => `${x < 1 ? x.toFixed(1) : Math.round(x * 10) / 10}×`

/** Joins names as "a, b and c". */
export const andList = (names: readonly string[]): string =>
  names.length > 1 ? `${names.slice(0, -1).join(', ')} and ${names.at(-1)}` : (names[0] ?? '')

/** Whether a node's name would be read as a count or as the pronoun. The server's `in_sentences` has the same rule. */
export const isAmbiguous = (name: string): boolean => /^(\d+|I)$/.test(name)

/** Names nodes in a sentence: "a", "node 11", or "nodes 3 and 11". */
export const called = (...names: readonly string[]): string =>
  (names.some(isAmbiguous) ? (names.length > 1 ? 'nodes ' : 'node ') : '') + andList(names)

/** Names a node, or the link between two nodes: "a–b", or "link 2–3", which would otherwise be read as a range. */
export const placeCalled = (names: readonly string[], dash = '–'): string =>
  (names.some(isAmbiguous) ? (names.length > 1 ? 'link ' : 'node ') : '') + names.join(dash)

/** Joins names, and shortens a long list to "a, b and 3 more". */
export function nameList(names: readonly string[], most = 2): string {
  if (names.length <= most + 1) return andList(names)
  return `${names.slice(0, most).join(', ')} and ${names.length - most} more`
}

/** Formats an ordinal number: "2nd", "11th", "23rd". */
export const ordinal = (k: number): string =>
  `${k}${(Math.floor(k / 10) % 10 !== 1 && ['', 'st', 'nd', 'rd'][k % 10]) || 'th'}`
