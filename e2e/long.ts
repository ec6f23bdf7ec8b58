/** Lets a long test use more data than the same steps use in CI. */
import { test } from './fixtures.ts'

/** Returns these values if the running test or its project has the tag `@long`, and an empty list otherwise. */
export function ifLong<T>(...values: T[]): T[] {
  const { project, tags } = test.info()
  return project.name.includes('@long') || tags.includes('@long') ? values : []
}
