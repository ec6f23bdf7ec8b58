/** Lets a long test use more data and steps than in CI. The tag `@more` repeats a test among the long tests. */
import { test } from './fixtures.ts'

/** Returns whether the running test or its project has the tag `@long`. */
export function isLong(): boolean {
  const { project, tags } = test.info()
  return project.name.includes('@long') || tags.includes('@long')
}

/** Returns these values in a long test, and an empty list otherwise. */
export const ifLong = <T>(...values: T[]): T[] => (isLong() ? values : [])

/** Runs a step only in a long test. It must repeat a mechanism that CI tests, and no later step may depend on it. */
export async function longStep(title: string, body: () => Promise<void>): Promise<void> {
  if (isLong()) await test.step(title, body)
}
