/** Finds the preset that best describes a radio. */
import { presetOf, presetsOf } from '../../run/radios'
import type { RadioPreset } from '../../run/radios'
import type { Radio } from '../../run/scenario'
import { maxBy } from '../../util/lists'
import type { Variant } from '../../wire/schema'
import { radioPhrase } from '../sentence'

/** The kind of a preset, and its settings that are chosen from a list, such as the medium access. */
const choicesOf = ({ radio }: RadioPreset): [string, unknown][] =>
  Object.entries(radio).filter(([, value]) => typeof value === 'string')

/** Returns the preset that equals the radio, or else the most specific preset whose kind and options match it. */
export function nearestPreset(radio: Radio, models: readonly Variant[]): RadioPreset | undefined {
  const related = presetsOf(models).filter((preset) =>
    choicesOf(preset).every(([name, value]) => radio[name] === value),
  )
  // LoRa has more presets than the list offers, and none of them may appear under the title of another.
  const settings = { preset: radio['preset'] }
  const named = { kind: radio.kind, ...settings }
  if (settings.preset && !presetOf(named, models))
    return { title: radioPhrase(named), summary: '', settings, radio: named }
  return presetOf(radio, models) ?? maxBy(related, (preset) => choicesOf(preset).length)
}
