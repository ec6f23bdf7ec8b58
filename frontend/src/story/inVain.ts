/** Recognises commands that hit a node or link that is already out of service. */
import type { ScenarioEvent } from '../run/scenario'

/**
 * The returned function gets the commands of a run in the order of time, and tells whether each was in vain. It knows only
 * the failures that a command names, so in case of doubt a command counts as effective.
 */
export function followFailures(): (event: ScenarioEvent) => boolean {
  const [off, cut] = [new Set<string>(), new Set<string>()]
  return ({ do: name, node, link, oneway }) => {
    const key = JSON.stringify(link?.toSorted())
    const inVain = link
      ? link.some((end) => off.has(end)) || (name === 'fail-link' && cut.has(key))
      : name === 'fail-node' && off.has(node ?? '')
    if (name === 'fail-node' && node) off.add(node)
    if (name === 'fail-link' && link && !oneway) cut.add(key)
    if (name === 'restore-link' || name === 'add-link') cut.delete(key)
    if (name === 'restore-all' || name === 'storm') cut.clear()
    if (name === 'restore-node' && node && node !== '*') off.delete(node)
    else if (name === 'restore-node' || name === 'storm') off.clear()
    return inVain
  }
}
