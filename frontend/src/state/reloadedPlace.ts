/**
 * Chromium forgets the state of a history entry if its address changes while the page is being reloaded. The address of a
 * run changes by itself, so the page leaves its place in the tab's storage too.
 */
import { inTab, readJson, saveText } from '../util/storage'
import type { Place } from './places'

const KEY = 'ringcast.left'

/** The link may be too long for the storage, and visitedRuns.ts has it. */
export function leavePlace(place: Place): void {
  saveText(inTab, KEY, JSON.stringify({ at: Date.now(), place: { ...place, link: '' } }))
}

/** The place that was left for this very reload; null: the page was loaded in another way. */
export function reloadedPlace(): Place | null {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  const left = readJson(inTab, KEY) as { at: number; place: Place } | null
  return navigation?.type === 'reload' && left && left.at + 1 > performance.timeOrigin ? left.place : null
}
