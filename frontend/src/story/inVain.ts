/** Recognises commands without an effect: a second failure of a node or link, a second stop, or restoring links if none is cut. */
import type { ScenarioEvent } from '../run/scenario'

/**
 * Returns a function that takes the commands of a run in the order of time, and tells whether each had no effect. It
 * knows only the failures that a command names, so in case of doubt a command counts as effective.
 */
export function followFailures(): (event: ScenarioEvent) => boolean {
  const [off, cut] = [new Set<string>(), new Set<string>()]
  /** Also the links that are cut one way, and the commands that cut links without naming them. */
  const mayBeCut = new Set<string>()
  let isHalted = false
  return ({ do: name, node, link, oneway }) => {
    if (name === 'halt' || name === 'go') {
      const wasHalted = isHalted
      isHalted = name === 'halt'
      return wasHalted && isHalted
    }
    const key = JSON.stringify(link?.toSorted())
    const inVain = link
      ? link.some((end) => off.has(end)) || (name === 'fail-link' && cut.has(key))
      : name === 'restore-all'
        ? !mayBeCut.size
        : name === 'fail-node' && off.has(node ?? '')
    if (['fail-link', 'partition', 'plant', 'storm'].includes(name)) mayBeCut.add(link ? key : name)
    if (name === 'restore-link' && !oneway) mayBeCut.delete(key)
    // A fault storm may go on cutting links.
    if (name === 'restore-all') for (const one of mayBeCut) if (one !== 'storm') mayBeCut.delete(one)
    if (name === 'fail-node' && node) off.add(node)
    if (name === 'fail-link' && link && !oneway) cut.add(key)
    if (name === 'restore-link' || name === 'add-link') cut.delete(key)
    if (name === 'restore-all' || name === 'storm') cut.clear()
    if (name === 'restore-node' && node && node !== '*') off.delete(node)
    else if (name === 'restore-node' || name === 'storm') off.clear()
    return inVain
  }
}
