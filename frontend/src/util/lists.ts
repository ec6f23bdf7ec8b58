/** Provides operations on lists that arrays do not offer. */

/** Returns 0, 1, …, n − 1. */
export const range = (n: number): number[] => Array.from({ length: n }, (_, i) => i)

export const sumBy = <T>(items: readonly T[], term: (item: T) => number): number =>
  items.reduce((sum, item) => sum + term(item), 0)

/** Returns a copy sorted by ascending key. Items with equal keys keep their order. */
export const sortBy = <T>(items: readonly T[], key: (item: T) => number): T[] =>
  items.toSorted((a, b) => key(a) - key(b))

/** The first item with the smallest key. */
export const minBy = <T>(items: readonly T[], key: (item: T) => number): T | undefined =>
  items.reduce((best, item) => (key(item) < key(best) ? item : best), items[0]!)

/** The first item with the largest key. */
export const maxBy = <T>(items: readonly T[], key: (item: T) => number): T | undefined =>
  minBy(items, (item) => -key(item))

/** A list with at least one item. */
export type Group<T> = [T, ...T[]]

/** Groups the items by key, in the order in which the keys first occur. */
export function groupsOf<T>(items: readonly T[], key: (item: T) => unknown): Group<T>[] {
  // Map.groupBy would exclude phones with a Safari before 17.4.
  const groups = new Map<unknown, Group<T>>()
  for (const item of items) {
    const group = groups.get(key(item))
    if (group) group.push(item)
    else groups.set(key(item), [item])
  }
  return [...groups.values()]
}
