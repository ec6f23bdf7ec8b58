/** Tells whether radios sleep, and words what limits their figures. */
import { radioOf, sleeps, type Radio, type Scenario } from '../run/scenario'
import { called, secondsText } from '../util/format'
import { tintText } from '../run/tints'
import type { RadioUse, SleepingRadios } from '../wire/messages.gen'

export const OVERLOADED = 'Not validated: the channel is overloaded.'
export const IDLE = 'Too favourable: it includes time without traffic.'

/** Returns whether the radios sleep in the scenario's run, or in a run that is compared with it. */
export const anySleeps = (scenario: Scenario | null): boolean =>
  [radioOf(scenario), ...(scenario?.compare ?? []).map(({ radio }) => radio)].some(
    (radio) => radio && sleeps(radio as Radio),
  )

/** Says from when the figures count; '' without a warm-up. */
export const periodText = (sleep: SleepingRadios | null | undefined): string =>
  sleep?.warmup_s ? `Counted from ${secondsText(sleep.warmup_s)}, the end of the warm-up.` : ''

export const offText = (name: string): string => `${called(name)} is off, and the value is from its time on`

/** Returns the possible labels of the node that empties first or sleeps least, the longest first. */
export function markTexts(
  { sleep, first_empty }: Pick<RadioUse, 'sleep' | 'first_empty'>,
  name: string,
  isOn: boolean,
): string[] {
  const node = called(name)
  const share = tintText('radio_on_share', (first_empty ?? sleep?.most_awake)?.radio_on_share ?? 0)
  const doubt = sleep?.is_overloaded
    ? ', not validated'
    : sleep?.has_traffic_gap
      ? ', partly without traffic'
      : ''
  if (!isOn)
    return [
      `${node} is off; ${first_empty ? 'drained fastest' : 'slept least'} while on`,
      `${node} is off; ${share} while on`,
    ]
  const lead = `${node} ${first_empty ? 'empties first' : 'sleeps least'}`
  return [`${lead}: radio on ${share}${doubt}`, lead, node]
}
