/** The exercises of the server, and which of them this browser has solved. */
import { plural } from '../util/format'
import { json, part } from '../wire/api'
import type { Exercise, ExerciseTitle } from '../wire/messages.gen'
import { keep, solved } from './challenge'

/** Begins the origin of an exercise's draft. */
export const EXERCISE = 'exercise:'

export const allExercises = (): Promise<ExerciseTitle[]> => json('/api/exercises')

/** The exercise that a draft belongs to; null: none. Raises ApiError. */
export async function exerciseOf(origin: string): Promise<Exercise | null> {
  return origin.startsWith(EXERCISE) ? json(`/api/exercises/${part(origin.slice(EXERCISE.length))}`) : null
}

class SolvedExercises {
  private changes = $state(0)

  /** The fewest messages that have solved it, in words; empty: it is not solved. */
  best(exercise: ExerciseTitle): string {
    void this.changes
    return solved(exercise)
  }

  note(exercise: ExerciseTitle, messages: number): void {
    keep(exercise, { value: messages, text: plural(messages, 'message') }, true)
    this.changes++
  }
}

export const solvedExercises = new SolvedExercises()
