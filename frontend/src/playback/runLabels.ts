/** Labels the timeline's lanes in a comparison. */
import { headlineOf, headlineText } from '../run/measures/headlineWords'
import type { Lane } from '../run/session.svelte'
import { comparison } from '../state/comparison.svelte'

/** Returns the label of each run's lane, with the symbol of its headline. */
export function runLabels(): Lane[] {
  return comparison.runs.map((one, k) => {
    const { session: id, summary } = one
    const layers = summary?.layers ?? []
    const wrong = layers.reduce((sum, layer) => sum + layer.wrong, 0)
    const stopped = comparison.stopOf(one)
    const facts = stopped && one.facts ? { ...one.facts, stopped } : one.headline?.facts
    const headline = facts && headlineOf(facts)
    return {
      name: id, // titles may be equal
      title: comparison.titles[k] ?? '',
      wrong,
      since: wrong || !summary?.checked ? null : Math.max(...layers.map(({ since }) => since ?? 0)),
      sign: headline?.glyph ?? 'unchecked',
      meaning: headline ? headlineText(headline) : 'Starting',
    }
  })
}
