/** Fetches the server's exercises, and remembers which of them were solved in this browser. */
import { plural } from '../util/format'
import { json, part } from '../wire/api'
import type { Exercise, ExerciseTitle } from '../wire/messages.gen'
import { keep, solved } from './challenge'

/** The prefix of the origin of an exercise's draft. */
export const EXERCISE = 'exercise:'

export const allExercises = (): Promise<ExerciseTitle[]> => json('/api/exercises')

/** Fetches the exercise that a draft's origin names, or returns null for another origin. Raises ApiError. */
export async function exerciseOf(origin: string): Promise<Exercise | null> {
  return origin.startsWith(EXERCISE) ? json(`/api/exercises/${part(origin.slice(EXERCISE.length))}`) : null
}

class SolvedExercises {
  private changes = $state(0)

  /** Returns the best result in words, such as "12 messages", or '' if the exercise is not solved. */
  best(exercise: ExerciseTitle): string {
    void this.changes
    return solved(exercise)
  }

  /** Records that an exercise was solved with this many messages of the student's own code. */
  note(exercise: ExerciseTitle, messages: number): void {
    keep(exercise, { value: messages, text: plural(messages, 'message') }, true)
    this.changes++
  }
}

export const solvedExercises = new SolvedExercises()
