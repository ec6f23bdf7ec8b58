/** Keeps a student's predictions in the tab's storage, so that they and their grades survive a reload. */
import { embedding } from '../util/embedding'
import { inTab, readJson, saveText, type Store } from '../util/storage'
import type { Lesson } from '../wire/messages.gen'

export interface Progress {
  /** The index of the chosen option, by the index of the step. */
  choices: Record<number, number>
  /** The index of the step that was shown, if it had run to its end. */
  finished: number | null
}

const store: Store = () => (embedding ? null : inTab())
const key = ({ name }: Lesson): string => `ringcast.progress.${name}`

/** Choices are stored as texts, because the lecturer may edit the options between two visits. */
export function saveProgress(lesson: Lesson, { choices, finished }: Progress): void {
  const answers = lesson.steps.map(({ prediction }, at) => prediction?.options[choices[at] ?? -1])
  saveText(store, key(lesson), JSON.stringify({ answers, finished }))
}

/** Returns the stored progress, without what is damaged or no longer fits the lesson. */
export function readProgress(lesson: Lesson): Progress {
  const { answers, finished } = (readJson(store, key(lesson)) ?? {}) as Record<string, unknown>
  const choices: Progress['choices'] = {}
  for (const [at, { prediction }] of lesson.steps.entries()) {
    const option = Array.isArray(answers) ? (prediction?.options.indexOf(answers[at] as string) ?? -1) : -1
    if (option >= 0) choices[at] = option
  }
  return { choices, finished: typeof finished === 'number' ? finished : null }
}
