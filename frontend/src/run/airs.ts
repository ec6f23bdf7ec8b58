/** Keeps the frames and the intervals of the latest publications, which the server sends piece by piece. */
import { KEPT_AIRS, type Air, type AirNews, type IntervalNews, type Intervals } from '../wire/messages.gen'

type ListOf<T> = { [K in keyof T]-?: T[K] extends unknown[] ? K : never }[keyof T]

/** Adds a description, or appends its `lists` to those of the description with the same number. */
function joined<T extends { number: number }>(all: readonly T[], news: T, lists: readonly ListOf<T>[]): T[] {
  const old = all.find(({ number }) => number === news.number)
  for (const list of old ? lists : []) news = { ...old, ...news, [list]: [old![list], news[list]].flat() }
  // A view may hold on to an older publication, which it shows until a replay has confirmed its description.
  return [...all.filter((one) => one !== old), news].slice(-2 * KEPT_AIRS)
}

export const withNews = (airs: readonly Air[], { air, is_whole }: AirNews): Air[] =>
  joined(airs, air, is_whole ? [] : ['frames', 'receptions', 'losses', 'waits', 'silences'])

/** Only a whole description has `owners`, so that appending keeps them. */
export const withIntervals = (
  all: readonly Intervals[],
  { intervals, is_whole }: IntervalNews,
): Intervals[] => joined(all, intervals, is_whole ? [] : ['owners', 'copies', 'ends', 'gaps'])
