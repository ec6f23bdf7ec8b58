/** Recognises the warnings that a sweep causes on purpose if every node fails in turn. */

const OF_FAILURES = ['out-of-reach', 'ignored-requests']

type Warning = { kind?: string | null }

/** Whether a warning only repeats the question. */
export const isIntended = ({ kind }: Warning): boolean => OF_FAILURES.includes(kind ?? '')

/** Returns the warnings of a run of the map. They are one text without kinds, so the sweep's warnings decide. */
export const runWarnings = (text: string | null, ofSweep: readonly Warning[]): string | null =>
  ofSweep.length > 0 && ofSweep.every(isIntended) ? null : text
