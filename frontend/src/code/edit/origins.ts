/** What a draft is made from: a protocol's name, the template, or `exercise:NAME`. */
import { json, part } from '../../wire/api'
import type { Code } from '../../wire/messages.gen'

export const TEMPLATE = 'template'
const EXERCISE = 'exercise:'

export const isExercise = (origin: string): boolean => origin.startsWith(EXERCISE)

/** The code that a student starts from. Raises ApiError. */
export async function originalOf(origin: string): Promise<Code> {
  if (!isExercise(origin)) return json<Code>(`/api/protocols/${part(origin)}/editable`)
  const name = origin.slice(EXERCISE.length)
  return { file: `${name}.py`, text: (await json<{ start: string }>(`/api/exercises/${part(name)}`)).start }
}
