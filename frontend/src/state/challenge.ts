/** Stores the best result of each lesson in the browser. A result counts only under the rules that judged it. */
import { inBrowser, readJson, saveText } from '../util/storage'
import type { LessonTitle, Result } from '../wire/messages.gen'

type Rules = Pick<LessonTitle, 'name' | 'rules'>

const key = ({ name, rules }: Rules): string => `ringcast.challenge.${name}${rules && `.${rules}`}`

/** Returns the text of the user's best result, or '' if the lesson is not solved yet. */
export const solved = (lesson: Rules): string => ownBest(lesson)?.text ?? ''

export function ownBest(lesson: Rules): Pick<Result, 'value' | 'text'> | null {
  const found = readJson(inBrowser, key(lesson))
  return isResult(found) ? found : null
}

function isResult(value: unknown): value is Pick<Result, 'value' | 'text'> {
  if (typeof value !== 'object' || value === null) return false
  const { value: number, text } = value as Record<string, unknown>
  return typeof number === 'number' && typeof text === 'string'
}

/** Stores a result if it is better than the stored result. */
export function keep(
  lesson: Rules,
  { value, text }: Pick<Result, 'value' | 'text'>,
  lessIsBetter: boolean,
): void {
  const before = ownBest(lesson)
  if (before && !isBetter(value, before.value, lessIsBetter)) return
  saveText(inBrowser, key(lesson), JSON.stringify({ value, text }))
}

export const isBetter = (value: number, than: number, lessIsBetter: boolean): boolean =>
  lessIsBetter ? value < than : value > than
