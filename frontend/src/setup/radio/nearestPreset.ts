/** Finds the preset that best describes a radio. */
import { presetOf, presetsOf } from '../../run/radios'
import type { RadioPreset } from '../../run/radios'
import type { Radio } from '../../run/scenario'
import { maxBy } from '../../util/lists'
import type { Variant } from '../../wire/schema'

/** The kind of a preset, and its settings that are chosen from a list, such as the medium access. */
const choicesOf = ({ radio }: RadioPreset): [string, unknown][] =>
  Object.entries(radio).filter(([, value]) => typeof value === 'string')

/** Returns the preset that equals the radio, or else the most specific preset whose kind and options match it. */
export function nearestPreset(radio: Radio, models: readonly Variant[]): RadioPreset | undefined {
  const related = presetsOf(models).filter((preset) =>
    choicesOf(preset).every(([name, value]) => radio[name] === value),
  )
  return presetOf(radio, models) ?? maxBy(related, (preset) => choicesOf(preset).length)
}
