/**
 * Stores the best result of each lesson and exercise in the browser. A result counts only under the rules that judged it.
 * Results under other rules stay stored and are shown, but they are never compared, because their measure may differ.
 */
import { inBrowser, readJson, saveText, storedKeys } from '../util/storage'
import type { LessonTitle } from '../wire/messages.gen'

type Rules = Pick<LessonTitle, 'name' | 'rules'>
type Score = { value: number; text: string }

const key = ({ name, rules }: Rules): string => `ringcast.challenge.${name}${rules && `.${rules}`}`
/** Matches a key and captures the lesson's name, which has no dot. A lesson of format 1 has no hash of its rules. */
const KEY = /^ringcast\.challenge\.([\w-]+)(?:\.\w+)?$/

/** Returns the text of the user's best result, or '' if the lesson is not solved yet. */
export const solved = (lesson: Rules): string => ownBest(lesson)?.text ?? ''

export function ownBest(lesson: Rules): Score | null {
  adoptShortKey(lesson)
  return read(key(lesson))
}

/**
 * Up to version 3.0.0, the rules lacked their part after `_`, which covers the steps from which a goal takes a number.
 * A result under that short key moves to the rules that this browser sees first, so only later edits outdate it.
 */
function adoptShortKey(lesson: Rules): void {
  const short = key({ name: lesson.name, rules: lesson.rules.replace(/_.*/, '') })
  const result = short === key(lesson) || read(key(lesson)) ? null : read(short)
  if (!result) return
  saveText(inBrowser, key(lesson), JSON.stringify(result))
  if (read(key(lesson))) saveText(inBrowser, short, null)
}

/** Returns a sentence with the user's results under all other rules of the lesson, or '' if there is no such result. */
export function solvedEarlier(lesson: Rules): string {
  adoptShortKey(lesson)
  const texts = storedKeys(inBrowser)
    .filter((stored) => KEY.exec(stored)?.[1] === lesson.name && stored !== key(lesson))
    .flatMap((stored) => read(stored)?.text ?? [])
  if (!texts.length) return ''
  const versions = texts.length > 1 ? 'earlier versions' : 'an earlier version'
  return `You solved ${versions} with ${[...new Set(texts)].toSorted().join(' and ')}.`
}

/** Returns the result under a key, or null if it is missing or damaged. */
function read(stored: string): Score | null {
  const { value, text } = (readJson(inBrowser, stored) ?? {}) as Record<string, unknown>
  const isValid =
    typeof value === 'number' && Number.isFinite(value) && typeof text === 'string' && text !== ''
  return isValid ? { value, text } : null
}

/** Stores a result if it is better than the stored result. */
export function keep(lesson: Rules, { value, text }: Score, lessIsBetter: boolean): void {
  const before = ownBest(lesson)
  if (before && !isBetter(value, before.value, lessIsBetter)) return
  saveText(inBrowser, key(lesson), JSON.stringify({ value, text }))
}

export const isBetter = (value: number, than: number, lessIsBetter: boolean): boolean =>
  lessIsBetter ? value < than : value > than
