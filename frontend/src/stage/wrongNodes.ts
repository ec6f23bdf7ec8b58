/** Describes the wrong nodes for a screen reader, divided as the map and its legend divide them. */
import type { Summary } from '../run/measures/summary'
import { count, plural } from '../util/format'

export function wrongNodesText({ wrong, lost }: Pick<Summary, 'wrong' | 'lost'>): string {
  const upper = wrong > lost ? `, ${count(wrong - lost)} of them only in an upper layer` : ''
  return `${plural(wrong, 'node')} with wrong state${upper}`
}
