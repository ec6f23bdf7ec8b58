/** What a draft is made from: a protocol's name, the template, or `exercise:NAME`. */
import { EXERCISE, exerciseOf } from '../../lessons/exercises.svelte'
import { json, part } from '../../wire/api'
import type { Code } from '../../wire/messages.gen'

export const TEMPLATE = 'template'

export const isExercise = (origin: string): boolean => origin.startsWith(EXERCISE)

/** The code that a student starts from. Raises ApiError. */
export async function originalOf(origin: string): Promise<Code> {
  const exercise = await exerciseOf(origin)
  if (!exercise) return json<Code>(`/api/protocols/${part(origin)}/editable`)
  return { file: `${exercise.name}.py`, text: exercise.start }
}
