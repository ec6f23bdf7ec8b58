/** Fetches the original code of a draft. Its origin is a protocol's name, a template, or `exercise:NAME`. */
import { EXERCISE, exerciseOf } from '../../state/exercises.svelte'
import { ApiError, json, part } from '../../wire/api'
import type { Code } from '../../wire/messages.gen'
import { changedText, checksum, type Change } from './changeLink'

/** The files that a new protocol begins with, by origin, with their titles. */
export const TEMPLATES = [
  ['template:plain', 'New protocol'],
  ['template', 'New protocol, declared style'],
] as const

export const isExercise = (origin: string): boolean => origin.startsWith(EXERCISE)

/** Fetches the unedited code of a protocol, template or exercise. Raises ApiError. */
export async function originalOf(origin: string): Promise<Code> {
  const exercise = await exerciseOf(origin)
  if (!exercise) return json<Code>(`/api/protocols/${part(origin)}/editable`)
  return { file: `${exercise.name}.py`, text: exercise.start }
}

/** Returns null for an error that means "no such code". Rethrows other errors, because they may be temporary. */
function missing(error: unknown): null {
  if (error instanceof ApiError && error.status >= 400 && error.status < 500 && error.status !== 429)
    return null
  throw error
}

/** Fetches the version of an original that has this checksum, or null if backend/workbench/originals lacks it. */
const keptVersion = (origin: string, crc: number): Promise<string | null> =>
  json<string>(`/api/originals/${part(origin)}/${crc}`).catch(missing)

/**
 * The text that a new link may hold a patch for. null: the link needs the whole file, because later versions
 * will not have this original. That is the case for a server's own plug-ins and exercises, and for built-in code
 * that has changed since the last release.
 */
export const patchBase = (origin: string): Promise<string | null> =>
  originalOf(origin)
    .then(({ text }) => keptVersion(origin, checksum(text)))
    .catch(() => null)

export interface Restored {
  /** The present original; if it no longer exists, the same as `base`. */
  original: string
  /** The text that the change was applied to; empty: there is none. */
  base: string
  /** The changed code; null: the patch does not fit `base`. */
  text: string | null
  /** false: the patch was made for a text that is not known here. */
  isExact: boolean
}

/**
 * Reconstructs the code of a link, by applying its patch to the version that it was made for. Raises ApiError and
 * LinkError.
 */
export async function restore(change: Change): Promise<Restored> {
  const present = (await originalOf(change.origin).catch(missing))?.text
  const isOutdated = 'base' in change && change.base !== checksum(present ?? '')
  const earlier = isOutdated ? await keptVersion(change.origin, change.base) : null
  const base = earlier ?? present ?? ''
  return {
    original: present ?? base,
    base,
    text: changedText(change, base),
    isExact: !isOutdated || earlier !== null,
  }
}
