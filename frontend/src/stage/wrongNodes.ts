/** The wrong nodes for a screen reader, divided as the map and its legend divide them. */
import type { Summary } from '../run/measures/summary'
import { count, plural } from '../util/format'

export function wrongNodesText({ wrong, lost }: Pick<Summary, 'wrong' | 'lost'>): string {
  const waiting = wrong > lost ? `, ${count(wrong - lost)} waiting for an update` : ''
  return `${plural(lost, 'node')} with wrong state${waiting}`
}
